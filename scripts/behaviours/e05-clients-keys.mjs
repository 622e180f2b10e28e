import { second } from "./probes.mjs";

/** Joining is over by then. */
const settled = 2 * second;

const isTree = ["protocol.maxHops=100"];

export const clientsKeys = {
  number: 5,
  settings: [
    { name: "on", file: "e05-clients-on.yaml" },
    { name: "off", file: "e05-clients-off.yaml" },
    { name: "on, tree", file: "e05-clients-on.yaml", set: isTree },
    { name: "off, tree", file: "e05-clients-off.yaml", set: isTree },
  ],
  watch() {
    const sent = { clients: 0, all: 0 };
    const probe = {
      messageSent(time, _, { delta }) {
        if (time < settled) return;
        sent.all += delta.length;
        sent.clients += delta.filter(({ key }) => key.startsWith("gossip-clients:")).length;
      },
    };
    return {
      probes: [probe],
      metrics: ({ bytes: { steady } }) => ({
        bytes: steady.bytesPerSecondPerNode,
        messages: steady.messagesPerSecond,
        infos: sent.clients / sent.all,
      }),
    };
  },
};
