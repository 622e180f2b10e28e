// Flooding over compressed WebSockets.
import { WebSocket, WebSocketServer } from "ws";

/** @type {import("gossipsim").Program} */
export default function start(host) {
  const [peers, seen] = [new Set(), new Set()];
  /** @type {(value: string, from?: WebSocket) => void} */
  const flood = (value, from) => {
    if (seen.has(value)) return;
    seen.add(value);
    host.deliver(value);
    for (const peer of peers) if (peer !== from) peer.send(value);
  };
  /** @param {WebSocket} peer */
  const add = (peer) => peers.add(peer.on("message", (data) => flood(String(data), peer)).on("error", () => {}));
  /** @param {number} id */
  const dial = (id) => {
    const peer = new WebSocket(`ws://${host.addressOf(id)}:8080/`);
    peer.on("open", () => add(peer)).on("error", () => setTimeout(dial, 1000, id));
  };
  new WebSocketServer({ host: host.address, port: 8080, perMessageDeflate: true }).on("connection", add);
  for (const id of new Set([host.id - 1, host.id >> 1])) if (id > 0) setTimeout(dial, 2000, id);
  return { publish: (_key, value) => flood(value) };
}
