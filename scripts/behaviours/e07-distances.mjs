import { holdings, overlay, second, timesOf } from "./probes.mjs";

export const distances = {
  number: 7,
  settings: [
    { name: "with markers", file: "e07-markers.yaml" },
    { name: "without", file: "e07-no-markers.yaml" },
  ],
  watch() {
    const graph = overlay();
    const infos = holdings((key) => key === "rare" || key === "often" || key.startsWith("node:"));
    const tightened = timesOf("dialled", ({ cause }) => cause === "tighten");
    return {
      probes: [graph, infos, tightened],
      metrics() {
        const errors = (subjects, keyOf) =>
          subjects.flatMap((subject) => {
            const hops = graph.distances(subject);
            const others = infos.nodes().filter((holder) => holder !== subject);
            return others.map((holder) => infos.of(holder, keyOf(subject)).hops - hops.get(holder));
          });
        const tooFar = (subjects, keyOf) => {
          const all = errors(subjects, keyOf);
          return all.filter((error) => error > 0).length / all.length;
        };
        return {
          node: tooFar(infos.nodes(), (id) => `node:${id}`),
          rare: tooFar([1], () => "rare"),
          often: tooFar([1], () => "often"),
          tightened: tightened.count(),
          late: tightened.count(10 * second),
        };
      },
    };
  },
};
