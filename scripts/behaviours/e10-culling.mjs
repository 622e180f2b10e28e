import { overlay, second } from "./probes.mjs";

/** Which culls took the only way between two nodes, how many nodes the smaller part had, and how long it took to find another way. */
function bridges() {
  const graph = overlay();
  const counts = { culled: 0, cut: 0, largest: 0, longest: 0 };
  /** Pairs that have been parted, and since when. */
  let parted = [];
  return {
    connection(time, node, event) {
      if (event.type === "culled") {
        counts.culled++;
        const edge = { client: node, server: event.peerId };
        const reached = graph.distances(node, edge);
        // One that has not been answered yet is no way to anybody (M4).
        if (event.peerId !== 0 && !reached.has(event.peerId)) {
          counts.cut++;
          const smaller = Math.min(reached.size, graph.distances(event.peerId, edge).size);
          counts.largest = Math.max(counts.largest, smaller);
          parted.push({ ...edge, since: time });
        }
      }
      graph.connection(time, node, event);
      if (event.type !== "accepted") return;
      parted = parted.filter(({ client, server, since }) => {
        if (!graph.distances(client).has(server)) return true;
        counts.longest = Math.max(counts.longest, time - since);
        return false;
      });
    },
    ended(time) {
      for (const { since } of parted) counts.longest = Math.max(counts.longest, time - since);
    },
    metrics: () => ({ ...counts, longest: counts.cut === 0 ? null : counts.longest / second }),
  };
}

export const culling = {
  number: 10,
  settings: [
    { name: "two slots", file: "e10-two-slots.yaml" },
    { name: "usual slots", file: "e10-usual-slots.yaml" },
  ],
  watch() {
    const watched = bridges();
    return { probes: [watched], metrics: () => watched.metrics() };
  },
};
