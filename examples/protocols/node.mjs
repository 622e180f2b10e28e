// @ts-check
// A program that floods lines of text over TCP. Replace it with the library that you want to measure.
import net from "node:net";
import { createInterface } from "node:readline";

const port = 7000;

/** @type {import("gossipsim").Program} */
export default async function start(host) {
  /** @type {Set<net.Socket>} */
  const peers = new Set();
  const seen = new Set();

  /** @type {(value: string, from?: net.Socket) => void} */
  const flood = (value, from) => {
    if (seen.has(value)) return;
    seen.add(value);
    host.deliver(value);
    for (const peer of peers) if (peer !== from) peer.write(`${value}\n`);
  };

  /** @param {net.Socket} socket */
  const add = (socket) => {
    peers.add(socket);
    socket.on("error", () => {}).on("close", () => peers.delete(socket));
    // A read may hold half a value, or several.
    createInterface({ input: socket })
      .on("error", () => {})
      .on("line", (line) => flood(line, socket));
  };

  /** @param {string} address */
  const dial = (address) => {
    add(net.connect(port, address).on("close", () => setTimeout(dial, Number(host.options.retryMs), address)));
  };

  net.createServer(add).listen(port, host.address);
  for (const seed of host.seeds) dial(seed);
  return { publish: (_key, value) => flood(value) };
}
