import { run } from "../../built-simulator.mjs";

/**
 * Who dials, accepts and refuses whom in a cluster whose nodes start at the moments of a recorded one: `[milliseconds, event, node, peer]`, and with a
 * refusal the node to which it forwards.
 */
export function joinRun(load, { starts, until }, seed) {
  const groups = starts.map((time, index) => `{ name: n${index + 1}, nodes: 1, startDelay: ${time} ms }`);
  const scenario = load(["cluster.nodes=null", "cluster.start.within=0 ms", `cluster.groups=[${groups.join(", ")}]`]);
  const events = [];
  const probe = {
    connection(time, node, event) {
      const at = time / 1e6;
      if (event.type === "dialled") events.push([at, "dial", node, Number(/\d+/.exec(event.address)[0])]);
      if (event.type === "accepted") events.push([at, "accept", node, event.peerId]);
      if (event.type === "refused") events.push([at, "refuse", node, event.peerId, event.alternateId]);
    },
  };
  run({ ...scenario, duration: until * 1e6 }, { seed, probes: [probe] });
  return events;
}

/** How many events at the beginning are the same, whatever their times. */
export function sameEvents(recorded, simulated) {
  const text = (event) => event?.slice(1).join(" ");
  const place = recorded.findIndex((event, index) => text(event) !== text(simulated[index]));
  return place < 0 ? recorded.length : place;
}
