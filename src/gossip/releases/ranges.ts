/** The least and the most of each whole-number option, in a scenario and on a real node. */
export const optionRanges = {
  minPeers: [1, 1000],
  peersRoot: [1, 10],
  maxHops: [1, 100],
  incomingSlack: [0, 1000],
} as const;
