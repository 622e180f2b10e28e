import { expect, test } from "vitest";
import { boundProbe, pathBound } from "../../../src/measure/updates/bound.ts";
import fc from "../../property.ts";
import { isRelease } from "../../tier.ts";
import { clusterOf, ids, ms, pairsOf } from "../rig.ts";
import { reportOf, scenarioOf } from "../support.ts";

/** What a node spends on a message with one info, by default. */
const work = 64e3;

test("the shortest path goes over nodes that relay, and pays for processing at both ends of each hop", () => {
  const between = (sites: string[]) =>
    pathBound(
      scenarioOf({
        duration: "1 s",
        cluster: { groups: sites.map((site, index) => ({ name: `g${index}`, nodes: 1, site })) },
        network: { sites: { table: "ms,a,b,c\na,2,20,200\nb,20,2,20\nc,200,20,2" } },
      }),
    )(1, 2);
  expect(between(["a", "c", "b"])).toBe(20 * ms + 4 * work);
  expect(between(["a", "c"])).toBe(100 * ms + 2 * work);
  expect(between(["a", "a"])).toBe(1 * ms + 2 * work);
});

test("two nodes that do nothing else meet the time bound exactly", () => {
  const { metrics } = reportOf({
    duration: "5 s",
    cluster: { nodes: 2 },
    network: { sites: { latency: "1 us" } },
    protocol: { preset: "cockroach-2.1", clientsInterval: "off" },
    workload: [{ key: "x", from: 1, at: "4.5 s", size: "64 B" }],
    measure: { from: "4 s" },
  });
  expect([metrics["bound.time"], metrics["bound.stretch.max"]]).toEqual([1e3 + 2 * work, 1]);
});

test("versions that are overtaken before they are sent add nothing to the byte bound", () => {
  const { metrics } = reportOf({
    duration: "4 s",
    cluster: { nodes: 5 },
    network: { sites: { latency: "10 ms" } },
    protocol: { preset: "cockroach-25.4" },
    workload: [{ use: "cockroach-25.4" }, { key: "x", from: 1, at: "3 s", every: "1 ms", size: "1 KiB" }],
  });
  expect(metrics["dissemination.overtaken"]).toBeGreaterThan(800);
  expect(metrics["bound.overhead"]).toBeGreaterThanOrEqual(1);
  expect(metrics["bound.overhead"]).toBeLessThan(3);
});

test("no ratio to a bound is below 1 without jitter", { tags: "slow" }, async () => {
  const fault = fc.constantFrom<object[]>(
    [],
    [{ crash: [2], at: "3.001 s" }],
    [{ crash: [1], at: "3.001 s", restart: "1 s" }],
    [{ partition: [[1], [2]], at: "3 s" }],
    [{ pause: [2], at: "3 s", for: "1 s" }],
  );
  const world = fc.record({
    seed: fc.nat(1000),
    nodes: fc.integer({ min: 2, max: 6 }),
    preset: fc.constantFrom("cockroach-1.0", "cockroach-2.1", "cockroach-25.4"),
    latency: fc.constantFrom("1 us", "3 ms", "80 ms"),
    within: fc.constantFrom("1 us", "10 ms"),
    cores: fc.constantFrom(1, 4),
    writers: fc.constantFrom(1, "all"),
    key: fc.constantFrom("x", "x:{node}"),
    every: fc.constantFrom("20 ms", "700 ms"),
    size: fc.constantFrom("1 B", "20 KiB"),
    measure: fc.constantFrom({}, { from: "3 s", to: "3.1 s" }, { from: "4 s" }),
    overlay: fc.constantFrom({}, {}, { overlay: "line" }),
    faults: fault,
  });
  await fc.assert(
    fc.property(
      world,
      ({ seed, nodes, preset, latency, within, cores, writers, key, every, size, measure, overlay, faults }) => {
        const { bound } = reportOf({
          seed,
          duration: "5 s",
          cluster: { nodes, ...overlay },
          network: { sites: { names: ["a", "b", "c"], latency, within } },
          host: { cores },
          protocol: { preset },
          workload: [{ use: preset }, { key, from: writers, at: "3 s", every, size }],
          measure,
          faults,
        }).measurements;
        expect(bound.stretch.min ?? 1).toBeGreaterThanOrEqual(1);
        expect(bound.overhead ?? 1).toBeGreaterThanOrEqual(1);
      },
    ),
    { numRuns: isRelease ? 400 : 25 },
  );
});

const base = clusterOf(3, {
  protocol: { preset: "memberlist-lan" },
  network: { sites: { names: [..."abc"], latency: "1 ms" } },
});
/** From a to c the way over b is shorter, but not back. */
const network = { ...base.network, latency: [1, 10, 90, 11, 1, 20, 25, 21, 1] };
const scenarioWith = (cluster = {}, more = {}) => ({
  ...base,
  network,
  cluster: { ...base.cluster, ...cluster },
  ...more,
});
const boundsOf = (bound) => ids(3).flatMap((from) => ids(3).map((to) => bound(from, to)));

test.for([
  [undefined, [0, 10, 30, 11, 0, 20, 25, 21, 0]],
  [{ connections: pairsOf("1-3 1-2 2-3") }, [0, 10, 30, 11, 0, 20, 25, 21, 0]],
  [{ connections: [[1, 3]] }, [0, 0, 90, 0, 0, 0, 25, 0, 0]],
])("the bounds in the overlay %j are the shortest paths in each direction", ([overlay, bounds]) => {
  expect(boundsOf(pathBound(scenarioWith({ overlay })))).toEqual(bounds);
});

test("a link whose latency changes counts with its lowest", () => {
  const latencyChanges = [
    { from: 1, to: 2, latency: 5 },
    { from: 1, to: 2, latency: 8 },
    { from: 0, to: 1, latency: 99 },
  ];
  expect(pathBound(scenarioWith({}, { network: { ...network, latencyChanges } }))(1, 3)).toBe(15);
});

test("each end of a hop takes the processing of its site's fastest node", () => {
  const nodes = pairsOf("0-1 0-5 1-2").map(([site, group]) => ({ site, group }));
  const groupHosts = [1, 2, 5].map((group) => ({ group, processing: { message: 100 * group, info: group } }));
  expect(pathBound(scenarioWith({ nodes }, { groupHosts }))(2, 3)).toBe(101 + 10 + 202);
});

test("the bound follows an overlay until a node sends past its neighbours", () => {
  const probe = boundProbe(scenarioWith({ overlay: { connections: pairsOf("1-3 3-2") } }));
  for (const to of ids(3)) probe.messageSent(0, 3, null, to);
  expect([probe.hasLeftOverlay(), probe.bound(1, 2)]).toEqual([false, 111]);
  probe.messageSent(0, 1, null, 2);
  expect([probe.hasLeftOverlay(), probe.bound(1, 2)]).toEqual([true, 10]);
});
