import { expect, test } from "vitest";
import { between } from "../../src/network/rules/link-selector.ts";
import { RoundTripEstimate } from "../../src/network/tcp/round-trip-estimate.ts";
import { udpHeadersOf } from "../../src/network/udp/headers.ts";
import { receiveBuffer, socketMemoryOf } from "../../src/network/udp/receive-buffer.ts";
import { connectedWorld, millisecond, NetworkWorld, second } from "./support.ts";

// On Linux 7.3, three such small writes arrived, and the others 3.5 s after the first.
test.each([
  ["the first timeout", 100, 3],
  ["its window is full", 6000, 2],
])("without acknowledgements, a sender goes on until %s, and resumes after the heal", (_, bytes, count) => {
  const { world, near, far } = connectedWorld({ isQuiet: true });
  const rule = world.network.rules.add(between([2], [1], true), { drop: true });
  rule.begin();
  for (let index = 0; index < 20; index++) {
    near.stream.send(index, bytes);
    world.pass(100 * millisecond);
  }
  expect(far.words).toHaveLength(count);
  rule.end();
  world.pass(5 * second);
  expect(far.words).toEqual([...new Array(20).keys()].map(String));
  // The fifth retry comes after 16 timeouts of 233.75 ms.
  expect(far.at("19")).toBe((2000 + 3740 + 10) * millisecond);
});

test.each([
  [true, ["opened"]],
  [false, []],
])("the kernel of a paused process completes TCP's handshake, but not gRPC's (plain: %s)", (isPlain, words) => {
  const world = new NetworkWorld({ transport: "grpc", isPlain });
  world.hosts[1]!.pause();
  const near = world.dialAndWait(1, 2);
  expect([near.words, world.accepted]).toEqual([words, []]);
  world.hosts[1]!.resume();
  world.pass(second);
  near.stream.send("hello", 1);
  world.pass(second);
  expect(world.accepted[0]!.words).toEqual(["hello"]);
});

// Counted on Linux 7.3, on loopback with an MTU of 1,500.
test.each([
  [20, 256],
  [190, 256],
  [200, 166],
  [600, 166],
  [700, 92],
  [1472, 92],
  [3000, 39],
  [8000, 16],
  [60_000, 2],
])("a socket that is not read holds, of datagrams of %i bytes, %i", (bytes, count) => {
  expect(Math.floor(receiveBuffer / socketMemoryOf(bytes + udpHeadersOf(bytes)))).toBe(count);
});

test("a timeout starts at three round trips, settles at one and 200 ms, and grows with a late acknowledgement", () => {
  const roundTrip = 300 * millisecond;
  const estimate = new RoundTripEstimate(roundTrip);
  expect(estimate.margin).toBe(2 * roundTrip);
  for (let round = 0; round < 100; round++) estimate.measure(round * second, roundTrip, 0);
  expect(estimate.margin).toBe(200 * millisecond);
  estimate.measure(100 * second, roundTrip, 400 * millisecond);
  expect(estimate.margin).toBe((400 / 8 + 400) * millisecond);
});
