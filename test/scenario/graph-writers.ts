export type WeightedEdge = readonly [from: string, to: string, weight: number];

type Writer = (nodes: readonly string[], edges: readonly WeightedEdge[]) => string;

const lines = <Item>(items: readonly Item[], line: (item: Item, index: number) => string) =>
  `${items.map(line).join("\n")}\n`;
const json = JSON.stringify;
const around = (node: string, edges: readonly WeightedEdge[]) =>
  edges.flatMap(([a, b, weight]): [string, number][] => (a === node ? [[b, weight]] : b === node ? [[a, weight]] : []));
const row = (node: string, nodes: readonly string[], edges: readonly WeightedEdge[], none: number | string = 0) =>
  nodes.map((other) => new Map(around(node, edges)).get(other) ?? none);
const ascending = (nodes: readonly string[]) => nodes.toSorted((a, b) => Number(a) - Number(b));

/** Each keeps the order of the nodes and edges that it is given. */
export const weightedWriters = {
  csv: (_, edges) => `source,target,latency_ms\n${lines(edges, (edge) => edge.join())}`,
  "spreadsheet CSV": (_, edges) =>
    `Weight;To;From\r\n${lines(edges, ([a, b, weight]) => `${`${weight}`.replace(".", ",")};${b};${a}\r`)}`,
  "round trips in µs": (_, edges) =>
    `u\tv\trtt_us\n${lines(edges, ([a, b, weight]) => `${a}\t${b}\t${weight * 2000}`)}`,
  "plain edge list": (_, edges) => lines(edges, (edge) => edge.join(" ")),
  "networkx edge list": (_, edges) => lines(edges, ([a, b, weight]) => `${a} ${b} {'weight': ${weight}}`),
  "multiline adjacency list": (nodes, edges) =>
    lines(
      nodes,
      (node) =>
        `${node} ${around(node, edges).length}\n${lines(around(node, edges), ([other, weight]) => `${other} {'weight': ${weight}}`)}`,
    ),
  matrix: (nodes, edges) =>
    `ms,${nodes}\n${lines(nodes.toReversed(), (node) => `${node},${row(node, nodes, edges, "")}`)}`,
  "node-link JSON": (nodes, edges) =>
    json({
      nodes: nodes.map((id) => ({ id })),
      links: edges.map(([source, target, latency]) => ({ source, target, latency })),
    }),
  "adjacency JSON": (nodes, edges) =>
    json({
      nodes: nodes.map((id) => ({ id })),
      adjacency: nodes.map((node) => around(node, edges).map(([id, weight]) => ({ id, weight }))),
    }),
  "JSON map": (nodes, edges) =>
    json(Object.fromEntries(nodes.map((node) => [node, Object.fromEntries(around(node, edges))]))),
  "JSON records": (nodes, edges) =>
    json(nodes.map((name) => ({ name, peers: Object.fromEntries(around(name, edges)) }))),
  "JSON triples": (_, edges) => json(edges),
  "pandas JSON": (_, edges) =>
    json(
      Object.fromEntries(
        ["source", "target", "weight"].map((name, at) => [name, { ...edges.map((edge) => edge[at]) }]),
      ),
    ),
  DOT: (_, edges) => `graph {\n${lines(edges, ([a, b, weight]) => `"${a}" -- "${b}" [label="${weight} ms"]`)}}`,
  GML: (nodes, edges) =>
    `graph [\n${lines(nodes, (node, id) => `node [ id ${id} label "${node}" ]`)}${lines(edges, ([a, b, weight]) => `edge [ source ${nodes.indexOf(a)} target ${nodes.indexOf(b)} delay ${weight} ]`)}]`,
  GraphML: (nodes, edges) =>
    `<graphml><key id="w" for="edge" attr.name="weight"/><graph edgedefault="undirected">${lines(nodes, (node) => `<node id="${node}"/>`)}${lines(edges, ([a, b, weight]) => `<edge source="${a}" target="${b}"><data key="w">${weight}</data></edge>`)}</graph></graphml>`,
} satisfies Record<string, Writer>;

/** These can only call their nodes 1 to N. */
export const numberedWriters = {
  "Matrix Market": ({ length }, edges) =>
    `%%MatrixMarket matrix coordinate real symmetric\n${length} ${length} ${edges.length}\n${lines(edges, (edge) => edge.join(" "))}`,
  "bare matrix": (nodes, edges) => lines(ascending(nodes), (node) => row(node, ascending(nodes), edges).join(" ")),
  "JSON matrix": (nodes, edges) => json(ascending(nodes).map((node) => row(node, ascending(nodes), edges))),
} satisfies Record<string, Writer>;

export const unweightedWriters = {
  "adjacency list": (nodes, edges) =>
    lines(
      nodes,
      (node) =>
        `${node}: ${around(node, edges)
          .map(([other]) => other)
          .join(" ")}`,
    ),
  Maelstrom: (nodes, edges) =>
    json({ topology: Object.fromEntries(nodes.map((node) => [node, around(node, edges).map(([other]) => other)])) }),
} satisfies Record<string, Writer>;
