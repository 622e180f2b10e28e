/** How to recognize a format of graphs. */
export interface GraphFileFormat {
  readonly name: string;
  /** Matches the text after its leading comments. */
  readonly begins?: RegExp;
  readonly extension?: RegExp;
  /** The call that reads it in networkx. */
  readonly networkx?: string;
}

export const dotFormat = {
  name: "a Graphviz (DOT) file",
  begins: /^(?:strict\s+)?(?:di)?graph\b\s*(?:(?:"[^"]*"|[^\s"{[]+)\s*)?\{(?!['}])/i,
  networkx: "nx.nx_pydot.read_dot(file)",
} satisfies GraphFileFormat;

/** Neither sites nor overlays are read from these. Most would pass for a table. */
export const unsupportedGraphFormats: readonly GraphFileFormat[] = [
  { name: "a GEXF file", begins: /<gexf\b/i, networkx: "nx.read_gexf(file)" },
  { name: "a Pajek file", begins: /^\*(?:vertices|network)\b/i, networkx: "nx.read_pajek(file)" },
  { name: "a DIMACS file", begins: /^p[ \t]+[a-z]+[ \t]+\d+[ \t]+\d+\s+[acen]\s/ },
  { name: "a LEDA file", begins: /^LEDA\.GRAPH/ },
  { name: "a UCINET DL file", begins: /^dl[\s,]+n\s*=/i },
  { name: "a BRITE topology", begins: /^topology:?\s*\(/i },
  { name: "a GDF file", begins: /^nodedef>/i },
  { name: "a Tulip file", begins: /^\(tlp\b/ },
  { name: "a Mermaid diagram", begins: /^(?:graph|flowchart) (?:TD|TB|BT|LR|RL)\b(?!\s*\{)/ },
  { name: "a graph6 or sparse6 file", begins: /^>>(?:graph|sparse|digraph)6<</, extension: /\.[gsd]6$/i },
  { name: "a Trivial Graph Format (TGF) file", extension: /\.tgf$/i },
  { name: "an LGL file", extension: /\.lgl$/i },
  { name: "a Cytoscape SIF file", extension: /\.sif$/i },
  { name: "a YAML file", extension: /\.ya?ml$/i },
  { name: "a binary NumPy or pickle file", extension: /\.(?:np[yz]|g?pickle|pkl)$/i },
];

/** The beginning of a file, by which its format is recognized. */
export function afterComments(text: string): string {
  const comment = /\s+|(?:#|\/\/|%|c ).*|\/\*[\s\S]*?\*\//y;
  let at = 0;
  while (comment.test(text)) at = comment.lastIndex;
  return text.slice(at, at + 2000);
}
