import { second, timesOf } from "./probes.mjs";

/** Every sentinel has expired by the first, and every stall timer has run. */
const [from, to] = [9 * second, 15 * second];

export const stalled = {
  number: 11,
  settings: [{ name: "version 2.1", file: "e11-stalled.yaml" }],
  watch(scenario) {
    const nodes = scenario.cluster.nodes.length;
    const dialled = timesOf("dialled", ({ cause }) => cause === "bootstrap");
    const duplicate = timesOf("duplicate");
    const refused = timesOf("refused");
    const rate = (times) => (times.count(from, to) * second) / (to - from) / nodes;
    return {
      probes: [dialled, duplicate, refused],
      metrics: () => ({
        before: dialled.count(2 * second, 5 * second),
        dialled: rate(dialled),
        duplicate: rate(duplicate),
        refused: rate(refused),
      }),
    };
  },
};
