import { describe, expect, test } from "vitest";
import { reportOf } from "../support.ts";

/** 1 Mbit/s. */
const rate = 125_000;
/** The other direction carries acknowledgements, and the protocol's own messages. */
const bothWays = 1.05 * rate;
const pair = { version: 2, duration: "30 s", cluster: { nodes: 2, overlay: "line" } };
const large = { key: "e:{seq}", from: 1, every: "100 ms", size: "20 KiB" };
const small = { key: "e:{seq}", from: 1, every: "5 ms", size: "1000 B" };

describe.for([
  ["cockroach-25.4", large],
  ["gossipsim", large],
  [{ module: "./flood.mjs" }, small],
])("an overload of %j", ([protocol, item]) => {
  const overloaded = (network: object) => reportOf({ ...pair, protocol, network, workload: [item] }).metrics;

  test.for(["unlimited", "64 kB"])("fills a link between sites, and no more, with a buffer of %s", (buffer) => {
    const links = [{ between: ["a", "b"], rate: "1 Mbit/s" }];
    const metrics = overloaded({ sites: { names: ["a", "b"], latency: "10 ms" }, links, buffer });
    expect(metrics["steady.crossSiteWirePerSecond"]).toBeGreaterThan(0.98 * rate);
    expect(metrics["steady.crossSiteWirePerSecond"]).toBeLessThan(bothWays);
  });

  test.for(["unlimited", "64 kB"])("fills a host's link, and no more, with a buffer of %s", (buffer) => {
    const metrics = overloaded({ latency: "10 ms", host: "1 Mbit/s", buffer });
    expect(metrics["steady.wirePerSecond"]).toBeLessThan(bothWays);
    for (const name of ["steady.busiestNodeWirePerSecond", "bytes.wirePerSecondPerNode.max"])
      expect(metrics[name] / rate, name).toBeCloseTo(1, 2);
  });
});

test("the sender of one large update is the busiest node, at the rate of its link", () => {
  const { metrics } = reportOf({
    version: 2,
    duration: "20 s",
    cluster: { nodes: 3, overlay: "line" },
    network: { latency: "5 ms", host: "1 Mbit/s" },
    workload: [
      { key: "load:{node}", every: "1 s", size: "64 B" },
      { key: "image", from: 1, size: "3 MiB" },
    ],
  });
  expect(metrics["steady.busiestNode"]).toBe(1);
  expect(metrics["steady.busiestNodeWirePerSecond"] / rate).toBeCloseTo(1, 2);
});

test.for(["1 s", "20 s"])("busy shares leave out a warm-up of %s", (warmup) => {
  const busy = { ...pair, duration: "40 s", warmup, workload: [{ ...large, size: "11 KiB" }] };
  const { metrics, measurements } = reportOf({ ...busy, network: { latency: "5 ms", host: "1 Mbit/s" } });
  const uplink = measurements.saturated.find(({ kind }) => kind === "uplink");
  expect(uplink.busyShare).toBeCloseTo(metrics["bytes.wirePerSecondPerNode.max"] / rate, 2);

  // The receiver works for 90 ms on each of ten messages a second.
  const slow = reportOf({ ...busy, protocol: { module: "./flood.mjs" }, host: { processing: { message: "90 ms" } } });
  expect(slow.metrics["processor.busy.max"]).toBeCloseTo(0.9, 2);
  expect(slow.measurements.saturated).toMatchObject([{ kind: "processor", busyShare: expect.closeTo(0.9, 2) }]);
});
