import { holdings, overlay, timesOf } from "./probes.mjs";

export const tree = {
  number: 6,
  settings: [
    { name: "no limit", file: "e06-tree.yaml" },
    { name: "five hops", file: "e06-five-hops.yaml" },
  ],
  watch(scenario) {
    const count = scenario.cluster.nodes.length;
    const graph = overlay();
    const descriptors = holdings((key) => key.startsWith("node:"));
    const opened = timesOf("accepted");
    return {
      probes: [graph, descriptors, opened],
      metrics: ({ connections: { tightened, overlay: found } }) => ({
        surplus: found.edges.length - (count - 1),
        edges: found.edges.length,
        byFirst: graph.edges().filter(({ client }) => client === 1).length,
        tightened,
        late: opened.count((scenario.duration * 2) / 3),
        diameter: found.diameter ?? Number.POSITIVE_INFINITY,
        hops: Math.max(
          ...descriptors
            .nodes()
            .flatMap((holder) =>
              descriptors.nodes().map((subject) => descriptors.of(holder, `node:${subject}`)?.hops ?? 0),
            ),
        ),
      }),
    };
  },
};
