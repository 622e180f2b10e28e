import { second } from "./probes.mjs";

/** Joining is over by then, and three seconds are enough to see. */
const [from, to] = [3 * second, 6 * second];

/** Follows what crosses each stream: a pair of nodes has at most one stream, and its direction shows in the kind of the message. */
function crossings() {
  /** By stream and direction: how often each version of an info crossed. */
  const streams = new Map();
  let received = 0;
  let sent = 0;
  let versions = 0;
  let most = 0;
  return {
    messageReceived(time, node, message, peer) {
      if (time < from || time >= to || message.delta.length === 0) return;
      const isResponse = message.kind.startsWith("response");
      if (isResponse) received += message.delta.length;
      else sent += message.delta.length;
      const name = `${peer} ${node} ${isResponse}`;
      if (!streams.has(name)) streams.set(name, new Map());
      const counts = streams.get(name);
      for (const { key, originStamp } of message.delta) {
        const version = `${key} ${originStamp}`;
        const count = (counts.get(version) ?? 0) + 1;
        counts.set(version, count);
        if (count === 1) versions++;
        most = Math.max(most, count);
      }
    },
    metrics: () => ({ mean: (received + sent) / versions, most, ratio: received / sent }),
  };
}

export const resending = {
  number: 3,
  settings: [
    { name: "ratchet", file: "e03-ratchet.yaml" },
    { name: "replace", file: "e03-replace.yaml" },
    { name: "version 2.0", file: "e03-version-2.0.yaml" },
  ],
  watch() {
    const crossed = crossings();
    return { probes: [crossed], metrics: () => crossed.metrics() };
  },
};
