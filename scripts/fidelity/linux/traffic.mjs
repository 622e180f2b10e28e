// @ts-check
// The program of both the real and the simulated hosts. Node 1 sends, node 2 receives, and both note the times.
// A group of options.flows has `count` flows, each on a port of its own. A message is `writes` writes of `size` bytes.
// Flow k begins at start + k * stagger ms, and with `every` repeats after 0.5 to 1.5 times that, up to `until`.
import dgram from "node:dgram";
import net from "node:net";

/**
 * @typedef {{ start?: number, stagger?: number, every?: number, until?: number }} Timing
 * @typedef {{ udp?: boolean, nagle?: boolean, dial?: boolean, reply?: number }} Transport
 * @typedef {{ name: string, size: number, count?: number, writes?: number } & Timing & Transport} Flow
 * @typedef {(flow: Flow, k: number, port: number, times: number[]) => unknown} Role
 */

/** @param {{ id: number, address: string, addressOf(id: number): string, options: { flows: string, zero?: number } }} host */
export default function (host) {
  const { flows, zero = Date.UTC(2025, 0, 1) } = host.options;
  const now = () => performance.timeOrigin - zero + performance.now();
  /** @type {(time: number, action: () => void) => unknown} */
  const at = (time, action) => setTimeout(action, Math.max(0, time - now()));
  let nextPort = 2000;

  /** @type {(timing: Timing, k: number, port: number, send: () => void) => void} */
  function schedule({ start = 5000, stagger = 0, every, until = 0 }, k, port, send) {
    let state = (port * 2654435761) % 2147483647;
    const random = () => {
      state = (state * 48271) % 2147483647;
      return state / 2147483647;
    };
    let due = start + k * stagger + (every ? every * random() : 0);
    at(due, function next() {
      send();
      if (!every) return;
      due += every * (0.5 + random());
      if (due < until) at(due, next);
    });
  }

  /** @type {Role} */
  function sender(flow, k, port, times) {
    const { udp, size, writes = 1, nagle = false, dial } = flow;
    const to = host.addressOf(2);
    if (udp) {
      const socket = dgram.createSocket("udp4");
      return schedule(flow, k, port, () => {
        for (let n = 0; n < writes; n++) {
          const bytes = Buffer.alloc(size);
          bytes.writeUInt32BE(times.push(now()) - 1);
          socket.send(bytes, port, to);
        }
      });
    }
    /** @type {net.Socket} */
    let socket;
    const connect = () =>
      (socket = net
        .connect({ port, host: to, noDelay: !nagle })
        .on("error", () => {})
        .resume());
    if (!dial) at(500 + 5 * k, connect);
    schedule(flow, k, port, () => {
      const bytes = Buffer.alloc(size);
      times.push(now());
      if (dial) connect();
      for (let n = 0; n < writes; n++) socket.write(bytes);
      if (dial) socket.end();
    });
  }

  /** @type {Role} */
  function receiver({ udp, size, writes = 1, reply, nagle = false }, _, port, times) {
    if (udp)
      return dgram.createSocket("udp4", (bytes) => (times[bytes.readUInt32BE()] = now())).bind(port, host.address);
    return net
      .createServer({ noDelay: !nagle }, (socket) => {
        let have = 0;
        socket
          .on("error", () => {})
          .on("data", ({ length }) => {
            for (have += length; have >= size * writes; have -= size * writes) {
              times.push(now());
              if (reply) socket.write(Buffer.alloc(reply));
            }
          });
      })
      .listen(port, host.address);
  }

  const all = /** @type {Flow[]} */ (JSON.parse(flows)).map((flow) =>
    Array.from({ length: flow.count ?? 1 }, (_, k) => {
      /** @type {number[]} */
      const times = [];
      (host.id === 1 ? sender : receiver)(flow, k, nextPort++, times);
      return times;
    }),
  );
  return { results: () => all };
}
