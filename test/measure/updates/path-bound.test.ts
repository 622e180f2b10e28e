import { expect, test } from "vitest";
import { boundProbe, pathBound } from "../../../src/measure/updates/bound.ts";
import { clusterOf, ids } from "../rig.ts";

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
  [
    {
      connections: [
        [1, 3],
        [1, 2],
        [2, 3],
      ],
    },
    [0, 10, 30, 11, 0, 20, 25, 21, 0],
  ],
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
  const nodes = [
    [0, 1],
    [0, 5],
    [1, 2],
  ].map(([site, group]) => ({ site, group }));
  const groupHosts = [1, 2, 5].map((group) => ({ group, processing: { message: 100 * group, info: group } }));
  expect(pathBound(scenarioWith({ nodes }, { groupHosts }))(2, 3)).toBe(101 + 10 + 202);
});

test("the bound follows an overlay until a node sends past its neighbours", () => {
  const probe = boundProbe(
    scenarioWith({
      overlay: {
        connections: [
          [1, 3],
          [3, 2],
        ],
      },
    }),
  );
  for (const to of ids(3)) probe.messageSent(0, 3, null, to);
  expect([probe.hasLeftOverlay(), probe.bound(1, 2)]).toEqual([false, 111]);
  probe.messageSent(0, 1, null, 2);
  expect([probe.hasLeftOverlay(), probe.bound(1, 2)]).toEqual([true, 10]);
});
