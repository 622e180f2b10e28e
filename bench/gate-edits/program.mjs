// @ts-check
// Broadcasts over UDP in two zones: directly within its own, and through one relay in the other.
import dgram from "node:dgram";

/** @param {import("../../src/index.ts").ProgramHost} host */
export default function (host) {
  const half = host.nodes / 2;
  const others = Array.from({ length: host.nodes }, (_, index) => index + 1).filter((id) => id !== host.id);
  const near = others.filter((id) => id <= half === host.id <= half);
  const relay = host.id <= half ? host.id + half : host.id - half;
  const socket = dgram.createSocket("udp4");
  /** @param {readonly number[]} peers @param {string} text */
  const send = (peers, text) => {
    for (const id of peers) socket.send(text, 7000, host.addressOf(id));
  };
  socket.on("message", (data) => {
    const [flag, value = ""] = String(data).split("|");
    host.deliver(value);
    if (flag === "R") send(near, `D|${value}`);
  });
  socket.bind(7000, host.address);
  return {
    /** @param {string} _key @param {string} value */
    publish(_key, value) {
      send(near, `D|${value}`);
      send([relay], `R|${value}`);
    },
  };
}
