import { timesOf } from "./probes.mjs";

export const ownAddress = {
  number: 8,
  settings: [
    { name: "with a sentinel", file: "e08-own-address.yaml" },
    { name: "without", file: "e08-no-sentinel.yaml" },
  ],
  watch() {
    const loopbacks = timesOf("hung-up", ({ reason }) => reason === "loopback");
    return {
      probes: [loopbacks],
      metrics: () => ({ loopbacks: loopbacks.count(), last: loopbacks.last() }),
    };
  },
};
