const isTree = ["protocol.maxHops=100"];

export const stamps = {
  number: 4,
  settings: [
    { name: "full", file: "e04-full.yaml" },
    { name: "delta", file: "e04-delta.yaml" },
    { name: "full, tree", file: "e04-full.yaml", set: isTree },
    { name: "delta, tree", file: "e04-delta.yaml", set: isTree },
  ],
  watch: () => ({
    probes: [],
    metrics: ({ bytes: { steady, byComponent, total, messages } }) => ({
      bytes: steady.bytesPerSecondPerNode,
      message: total / messages,
      stamps: byComponent.stamps / total,
    }),
  }),
};
