// Large messages from one host, against Linux and the arithmetic of slow start.
import { expect, test } from "vitest";
import { simulate } from "../../src/index.ts";
import { scenarioOf } from "../measure/support.ts";

/** Node 1 writes each update to all its neighbours at once, over one connection each. */
const fan = {
  name: "fan",
  start(host) {
    const links = [];
    const dial = (peer: number) => host.connect(peer, { receive() {}, closed() {} });
    if (host.id === 1) host.after(1e9, () => links.push(...host.neighbours.map(dial)));
    return {
      publish(item) {
        for (const link of links) link.send(item, { bytes: item.bytes, items: [item] });
      },
      accept: (stream) => ({ receive: (item) => host.deliver(item, stream.peer), closed() {} }),
    };
  },
};

/** The delays of five updates, three seconds apart. */
function delays(peers: number, size: string, network: object) {
  const workload = [{ key: "m:{seq}", size, from: 1, at: "5 s", every: "3 s" }];
  const cluster = { nodes: peers + 1, overlay: "star" };
  const scenario = scenarioOf({ version: 2, duration: "20 s", cluster, network, workload });
  return simulate(scenario, { protocol: fan }).measurements.dissemination.arrival;
}

const uplink = { sites: { latency: "50 us" }, host: { up: "50 Mbit/s" } };

// Mean delays on Linux 7.3 with CUBIC, a token bucket of 50 Mbit/s and no added delay, measured twice each.
test.each([
  ["200 kB", 265],
  ["1 MB", 1240],
])("eight copies of %s share the uplink, within a tenth of Linux's %i ms", (size, linux) => {
  expect(Math.abs(delays(8, size, uplink).mean / 1e6 / linux - 1)).toBeLessThan(0.1);
});

test("copies share the uplink with kept windows too, and leave in turn only when imitating Shadow", () => {
  const oneCopy = ((200_000 * 8) / 50e6) * (1500 / 1448) * 1e9;
  expect(delays(8, "200 kB", { ...uplink, slowStartAfterIdle: false }).mean / (8 * oneCopy)).toBeCloseTo(1, 1);
  expect(delays(8, "200 kB", { ...uplink, congestionWindow: "none" }).mean / (4.5 * oneCopy)).toBeCloseTo(1, 1);
});

// 56 segments leave in flights of 10, 20 and 26: two round trips and one way. A kept window takes them at once.
test.each([
  [undefined, 5],
  [true, 5],
  [false, 1],
])("with slowStartAfterIdle %s, 80 kB take 5 latencies at first, and %i after a pause", (slowStartAfterIdle, later) => {
  const { max, p50 } = delays(1, "80 kB", { sites: { latency: "100 ms" }, slowStartAfterIdle });
  expect([max / 100e6, p50 / 100e6]).toEqual([expect.closeTo(5, 1), expect.closeTo(later, 1)]);
});
