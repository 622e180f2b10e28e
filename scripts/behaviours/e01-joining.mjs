import { second, timesOf } from "./probes.mjs";

export const joining = {
  number: 1,
  settings: [{ name: "version 2.1", file: "e01-joining.yaml" }],
  watch(scenario) {
    const refused = timesOf("refused");
    return {
      probes: [refused],
      metrics: ({ connections, membership }) => ({
        refused: refused.count(),
        forwarded: connections.forwarded,
        last: refused.last(),
        late: refused.count((scenario.duration * 2) / 3),
        membership: membership.time === null ? Number.POSITIVE_INFINITY : membership.time / second,
      }),
    };
  },
};
