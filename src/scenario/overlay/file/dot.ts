import { type ASTNode, type EdgeASTNode, parse } from "@ts-graphviz/ast";
import { maxConnections } from "../shapes.ts";
import { expandShorthands } from "./dot-shorthands.ts";
import { type Attributes, NamedGraph, refuseGraph } from "./named-graph.ts";

const groupHint = "a subgraph in an edge may only list nodes, as in a -- { b c }";

/** Reads Graphviz's DOT language. Subgraphs are flattened, and ports are ignored. Throws `ScenarioError`. */
export function readDot(file: string, text: string): NamedGraph {
  const graph = new NamedGraph("DOT");
  /** `usual` holds what `edge [...]` has set so far in the enclosing graphs. */
  const visit = (statement: ASTNode, usual: Map<string, string>): void => {
    if (statement.type === "Graph") graph.isDirected = statement.directed;
    if (statement.type === "Edge") addChain(file, graph, statement, new Map([...usual, ...attributesOf(statement)]));
    else if (statement.type === "Node") {
      const [index, label] = [graph.node(statement.id.value), attributesOf(statement).get("label")];
      if (label !== undefined) graph.labels.set(index, label);
    } else if (statement.type === "AttributeList" && statement.kind === "Edge") {
      for (const [name, value] of attributesOf(statement)) usual.set(name, value);
    } else {
      const inner = new Map(usual);
      for (const child of statement.children) visit(child, inner);
    }
  };
  visit(parsed(file, text), new Map());
  return graph;
}

function attributesOf({ children }: { readonly children: readonly ASTNode[] }): Map<string, string> {
  return new Map(
    children.flatMap((child) => (child.type === "Attribute" ? [[child.key.value, child.value.value]] : [])),
  );
}

/** A statement such as `a -- b -- { c d }`. */
function addChain(file: string, graph: NamedGraph, { targets, location }: EdgeASTNode, attributes: Attributes): void {
  let before: number[] = [];
  for (const target of targets) {
    // The parser takes this keyword for a name.
    if (target.type === "NodeRef" && target.id.value === "subgraph" && !target.id.quoted)
      refuseGraph(file, `cannot read this DOT: ${groupHint}`, location?.start.line);
    const nodes = (target.type === "NodeRef" ? [target] : target.children).map(({ id }) => graph.node(id.value));
    if (graph.edges.length + before.length * nodes.length > 2 * maxConnections)
      refuseGraph(file, "the graph has too many edges", location?.start.line);
    for (const a of before) for (const b of nodes) graph.link(a, b, attributes, location?.start.line);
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
