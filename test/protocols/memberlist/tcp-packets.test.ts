import { expect, test } from "vitest";
import { TcpPackets } from "../../../src/protocols/memberlist/tcp-packets.ts";

test("a dial times out even if another of the same round has connected", () => {
  const [dials, timers, aborted] = [[], new Set<() => void>(), []];
  const packets = new TcpPackets({
    codec: { addressOf: () => "a" },
    options: { maxConcurrentWrites: 3 },
    host: { now: () => 0, after: (_, fire) => timers.add(fire) && { cancel: () => timers.delete(fire) } },
    peers: {
      connect: (to, listener) => dials.push(listener) && { send() {}, close() {}, abort: () => aborted.push(to) },
    },
  });
  for (const to of [2, 3]) packets.send(to, {}, { bytes: 1, compressed: 1 });
  dials[0].opened();
  expect(aborted).not.toContain(3);
  for (const fire of timers) fire();
  expect(aborted).toContain(3);
});
