import { timesOf } from "./probes.mjs";

/** The scenario language has no word for it: a surplus is what the original was rid of by design. */
const oneSlotFewer = (scenario) => ({ ...scenario, protocol: { ...scenario.protocol, incomingSlack: -1 } });

export const bouncing = {
  number: 2,
  settings: [
    { name: "one incoming slot fewer", file: "e02-slots-equal.yaml", adjust: oneSlotFewer },
    { name: "as many", file: "e02-slots-equal.yaml" },
    { name: "two more", file: "e02-slots-spare.yaml" },
    { name: "root 4", file: "e02-root-4.yaml" },
    { name: "root 3", file: "e02-root-3.yaml" },
  ],
  watch(scenario) {
    const refused = timesOf("refused");
    return {
      probes: [refused],
      metrics: ({ connections }) => ({
        refused: refused.count(),
        late: refused.count((scenario.duration * 2) / 3),
        last: refused.last(),
        tightened: connections.tightened,
      }),
    };
  },
};
