import { nodesOn, second } from "./probes.mjs";

export const halves = {
  number: 12,
  settings: [
    { name: "one sentinel", file: "e12-one-sentinel.yaml" },
    { name: "two sentinels", file: "e12-two-sentinels.yaml" },
    { name: "two sentinels, expired", file: "e12-two-sentinels-expired.yaml" },
  ],
  watch(scenario) {
    const [cut] = scenario.faults;
    const healed = cut.at + cut.for;
    const east = new Set(nodesOn(scenario, "east"));
    let across = Number.POSITIVE_INFINITY;
    const probe = {
      connection(time, node, event) {
        if (event.type !== "accepted" || time < healed || east.has(node) === east.has(event.peerId)) return;
        across = Math.min(across, time - healed);
      },
    };
    return { probes: [probe], metrics: () => ({ across: across / second }) };
  },
};
