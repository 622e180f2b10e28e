import { type ASTNode, type EdgeASTNode, parse } from "@ts-graphviz/ast";
import { maxConnections } from "../shapes.ts";
import { expandShorthands } from "./dot-shorthands.ts";
import { NamedGraph, refuseGraph } from "./named-graph.ts";

const groupHint = "a subgraph in an edge may only list nodes, as in a -- { b c }";

/** Reads Graphviz's DOT language. Subgraphs are flattened, and ports are ignored. Throws `ScenarioError`. */
export function readDot(file: string, text: string): NamedGraph {
  const graph = new NamedGraph("DOT");
  const visit = (statement: ASTNode): void => {
    if (statement.type === "Edge") addChain(file, graph, statement);
    else if (statement.type === "Node") {
      const index = graph.node(statement.id.value);
      for (const child of statement.children)
        if (child.type === "Attribute" && child.key.value === "label") graph.labels.set(index, child.value.value);
    } else for (const child of statement.children) visit(child);
  };
  visit(parsed(file, text));
  return graph;
}

/** A statement such as `a -- b -- { c d }`. */
function addChain(file: string, graph: NamedGraph, { targets, location }: EdgeASTNode): void {
  let before: number[] = [];
  for (const target of targets) {
    // The parser takes this keyword for a name.
    if (target.type === "NodeRef" && target.id.value === "subgraph" && !target.id.quoted)
      refuseGraph(file, `cannot read this DOT: ${groupHint}`, location?.start.line);
    const nodes = (target.type === "NodeRef" ? [target] : target.children).map(({ id }) => graph.node(id.value));
    if (graph.edges.length + before.length * nodes.length > 2 * maxConnections)
      refuseGraph(file, "the graph has too many edges", location?.start.line);
    for (const a of before) for (const b of nodes) graph.edges.push([a, b]);
    before = nodes;
  }
}

function parsed(file: string, text: string): ASTNode {
  try {
    // The default allows only some 20,000 edges. The parser's limit on the length of the text still holds.
    return parse(expandShorthands(text), { maxASTNodes: 0 });
  } catch (error) {
    const { message, cause } = error as Error;
    const { line, column } = Object(cause).location?.start ?? {};
    const found = /^Expected .* but (.*) found\.$/s.exec(message)?.[1];
    const hint = /-[->]\s*(?:\{|subgraph)|\}\s*-[->]/.test(text.split("\n")[line - 1] ?? "") ? `; ${groupHint}` : "";
    const problem = found === undefined ? message : `unexpected ${found}${hint}`;
    return refuseGraph(file, `cannot read this DOT: ${problem}`, line, column);
  }
}
