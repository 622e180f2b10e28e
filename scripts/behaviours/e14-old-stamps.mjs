import { nodesOn, second } from "./probes.mjs";

export const oldStamps = {
  number: 14,
  settings: [
    { name: "keys for ever", file: "e14-keys-for-ever.yaml" },
    { name: "keys with a ttl", file: "e14-keys-with-ttl.yaml" },
  ],
  watch(scenario) {
    const gone = nodesOn(scenario, "gone").length;
    const from = scenario.duration - 300 * second;
    let messages = 0;
    let entries = 0;
    const probe = {
      messageSent(time, _, { kind, stamps }) {
        if (time < from || kind === "response-forward") return;
        messages++;
        entries += stamps.count;
      },
    };
    return {
      probes: [probe],
      metrics: () => ({ live: scenario.cluster.nodes.length - gone, stamps: entries / messages }),
    };
  },
};
