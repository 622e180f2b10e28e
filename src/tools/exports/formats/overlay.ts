import type { Time } from "../../../kernel/time.ts";
import { openConnections } from "../../../measure/members/open-connections.ts";
import { followLiveness } from "../../../measure/world/liveness.ts";
import type { ContentOptions, Exporter } from "./export.ts";

/** The connections at one moment. */
interface Overlay {
  /** Nodes that are up, ascending. */
  readonly nodes: readonly { readonly id: number; readonly site: string; readonly group: string }[];
  readonly edges: readonly { readonly client: number; readonly server: number; readonly since: Time }[];
}

/**
 * Both formats have the same content: nodes with their site and group, and an edge from the client to the server of
 * each connection.
 */
export function overlayExporter(format: "graphml" | "dot", { scenario, to, write }: ContentOptions): Exporter {
  const up = new Set<number>();
  const connections = openConnections();
  /** Before anything that happens at `to` or later. */
  const before =
    <Event extends readonly unknown[]>(action: (time: Time, ...event: Event) => void) =>
    (time: Time, ...event: Event) => {
      if (time < to) action(time, ...event);
    };
  const liveness = followLiveness(
    before((_, node: number, isLive: boolean) => (isLive ? up.add(node) : up.delete(node))),
    before(connections.nodeDown),
  );
  const describe = (id: number) => {
    const place = scenario.cluster.nodes[id - 1];
    return { id, site: scenario.network.sites[place?.site ?? 0] ?? "", group: place?.group ?? "" };
  };
  return {
    ...liveness,
    borrowsMessages: true,
    nodeUp: before((...event: Parameters<typeof connections.nodeUp>) => {
      liveness.nodeUp(event[0], event[1]);
      connections.nodeUp(...event);
    }),
    messageReceived: before(connections.messageReceived),
    connection: before(connections.connection),
    finish() {
      const overlay = { nodes: [...up].sort((a, b) => a - b).map(describe), edges: connections.all() };
      write(format === "graphml" ? graphml(overlay) : dot(overlay));
    },
  };
}

function graphml({ nodes, edges }: Overlay): string {
  return [
    '<?xml version="1.0" encoding="UTF-8"?>',
    '<graphml xmlns="http://graphml.graphdrawing.org/xmlns">',
    '  <key id="site" for="node" attr.name="site" attr.type="string"/>',
    '  <key id="group" for="node" attr.name="group" attr.type="string"/>',
    '  <key id="since" for="edge" attr.name="since_seconds" attr.type="double"/>',
    '  <graph id="overlay" edgedefault="directed">',
    ...nodes.map(
      ({ id, site, group }) =>
        `    <node id="n${id}"><data key="site">${xml(site)}</data><data key="group">${xml(group)}</data></node>`,
    ),
    ...edges.map(
      ({ client, server, since }) =>
        `    <edge source="n${client}" target="n${server}"><data key="since">${since / 1e9}</data></edge>`,
    ),
    "  </graph>",
    "</graphml>",
    "",
  ].join("\n");
}

/** XML cannot express control characters at all. */
function xml(text: string): string {
  return text
    .replace(/[^\t\n\r -\uD7FF\uE000-\uFFFD\u{10000}-\u{10FFFF}]/gu, "\uFFFD")
    .replace(/[&<>"]/g, (character) => `&#${character.charCodeAt(0)};`);
}

/** Sites are clusters, which Graphviz draws with a frame. */
function dot({ nodes, edges }: Overlay): string {
  const sites = Map.groupBy(nodes, ({ site }) => site);
  return [
    "digraph overlay {",
    ...[...sites].flatMap(([site, members], index) => [
      `  subgraph cluster_${index} {`,
      `    label = "${site.replace(/["\\]/g, "\\$&")}";`,
      ...members.map(({ id }) => `    n${id} [label = "${id}"];`),
      "  }",
    ]),
    ...edges.map(({ client, server }) => `  n${client} -> n${server};`),
    "}",
    "",
  ].join("\n");
}
