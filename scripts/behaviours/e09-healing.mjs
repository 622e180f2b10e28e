import { nodesOn, second } from "./probes.mjs";

export const healing = {
  number: 9,
  settings: [
    { name: "version 2.1", file: "e09-new-timers.yaml" },
    { name: "old stall interval", file: "e09-old-stall.yaml" },
    { name: "old timers", file: "e09-old-timers.yaml" },
  ],
  watch(scenario) {
    const [cut] = scenario.faults;
    const healed = cut.at + cut.for;
    const waiting = new Set(nodesOn(scenario, "east"));
    let seen = Number.POSITIVE_INFINITY;
    const probe = {
      stored(time, node, { key, value }) {
        if (key === "beat" && value.time >= healed && waiting.delete(node) && waiting.size === 0) seen = time - healed;
      },
    };
    return { probes: [probe], metrics: () => ({ seen: seen / second }) };
  },
};
