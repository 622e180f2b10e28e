import { describe, expect, test } from "vitest";
import { FirstRange } from "../../src/cockroach/range/first-range.ts";
import { nowhere, spreadReplicas } from "../../src/cockroach/range/placement.ts";
import { defineScenario } from "../../src/index.ts";
import { type Recorder, record, second } from "../simulation/support.ts";

describe("replicas", () => {
  const spread = (localities: string[], count: number, sites: string[] = []) =>
    spreadReplicas(
      localities.map((_, index) => index + 1),
      count,
      (node) => ({ locality: [...localities[node - 1]!], site: [...(sites[node - 1] ?? "")] }),
    );

  test("go to other regions first, and then to other zones", () => {
    expect(spread(["a1", "a1", "a2", "a3", "b1", "b1", "b2", "c1"], 5)).toEqual([1, 5, 8, 3, 7]);
  });

  test("follow sites only where localities do not decide", () => {
    expect(spread(["", "", "", ""], 3, ["x", "x", "y", "z"])).toEqual([1, 3, 4]);
    expect(spread(["a", "a", "b"], 2, ["x", "y", "x"])).toEqual([1, 3]);
  });

  test("count a missing tier as a difference", () => {
    expect(spread(["a1", "a1", "a", ""], 3)).toEqual([1, 4, 3]);
  });
});

/** Nodes without a position, of which only replicas inherit the lease. */
const unplaced = { positionOf: () => nowhere, anyNodeInherits: false };

test.for([
  ["a", 1],
  ["aa", 1],
  ["ab", undefined],
  ["aab", 1],
  ["abb", 2],
  ["abc", undefined],
  ["aaab-", 1],
  ["aabb-", undefined],
  ["abbb-", 2],
  ["aaabb", 1],
  ["aabbb", 3],
  ["aabbc", undefined],
] as const)("with replicas on the sides %s (- never started), the lease goes to %s", ([sides, holder]) => {
  const members = [...sides].map((_, index) => index + 1);
  const scheduler = { now: 0 };
  const hasStarted = (node: number) => sides[node - 1] !== "-";
  const range = new FirstRange(
    {
      scheduler,
      reaches: (from, to) => sides[from - 1] === sides[to - 1],
      silentSince: (node) => (hasStarted(node) ? null : 0),
      hasStarted,
      leaseDuration: () => 6,
    },
    { ...unplaced, members, initial: members, wantedReplicas: 5, isOneSite: false },
  );
  const holdersAt = (now: number) => {
    scheduler.now = now;
    return members.filter((node) => range.holdsLease(node));
  };
  expect([holdersAt(5), holdersAt(6)]).toEqual([[1], holder === undefined ? [] : [holder]]);
});

/** Nodes 1–3, 4–6 and 7–9 are the regions, so the replicas are 1, 4, 7, 2 and 5. A lease lasts 6 s. */
const regions = {
  name: "regions",
  duration: "30 s",
  protocol: { preset: "25.4" },
  cluster: { nodes: 9, join: { nodes: [1, 4, 7] }, locality: "region={site}" },
  network: { sites: { names: ["eu", "us", "ap"], latency: "10 ms", within: "1 ms" } },
};
const oneSite = { network: { sites: { latency: "1 ms" } } };
const runWith = (fields: object) => record(defineScenario({ ...regions, ...fields }));

/** Who published a key between two times in seconds. */
function publishers({ infos }: Recorder, key: string, from: number, to = Number.POSITIVE_INFINITY): number[] {
  const own = infos.filter(({ info }) => info.key === key && info.hops === 0);
  const nodes = own.filter(({ time }) => time >= from * second && time < to * second).map(({ node }) => node);
  return [...new Set(nodes)].sort((a, b) => a - b);
}

const at = "8 s";
const withoutEu = { at, partition: [["eu"], ["us", "ap"]] };
const threeSides = { at, partition: [["eu"], ["us"], ["ap"]] };
const group = (site: string, nodes: number, startDelay = "0 s") => ({
  name: `${site}${nodes}`,
  site,
  nodes,
  startDelay,
});

describe.each([
  ["background traffic", {}],
  ["the automatic sentinel", { workload: [] }],
])("the lease of %s", { tags: "slow" }, (_, workload) => {
  test.each<[string, object, number[], object?]>([
    ["a partition", withoutEu, [4]],
    ["a partition without localities", withoutEu, [4], { cluster: { nodes: 9 } }],
    ["a partition that heals", { ...withoutEu, for: "10 s" }, [4]],
    ["a partition shorter than a lease", { ...withoutEu, for: "5 s" }, [1]],
    ["a partition in one site", { at, partition: [[1, 2, "6-9"], ["3-5"]] }, [3], oneSite],
    ["three sides", threeSides, []],
    ["a cut that leaves the holder a majority", { at, partition: [["eu"], ["us"]] }, [1]],
    ["a one-way cut", { at, partition: { from: ["us", "ap"], to: "eu" } }, [4]],
    ["the holder's link going down", { at, linkDown: { between: [1, "2-9"] } }, [4]],
    ["total loss", { at, degrade: { between: [1, "2-9"], loss: "100 %" } }, [4]],
    ["a lost region", { at, powerOff: "eu" }, [4]],
    ["two lost regions", { at, crash: ["us", "ap"] }, []],
    ["a long pause", { at, pause: 1 }, [4]],
  ])("after %s", (_, fault, holders, fields) => {
    const run = runWith({ ...workload, ...fields, faults: [fault] });
    expect(publishers(run, "sentinel", 0, 14)).toEqual([1]);
    expect(publishers(run, "sentinel", 14, 15.6)).toEqual(holders);
    expect(publishers(run, "sentinel", 15.6)).toEqual(holders);
  });

  test("returns with the majority", () => {
    const run = runWith({ ...workload, faults: [{ ...threeSides, for: "12 s" }] });
    expect([publishers(run, "sentinel", 14, 20), publishers(run, "sentinel", 20, 22)]).toEqual([[], [1]]);
  });

  test("lets a node join on the side of the majority only", () => {
    const groups = [group("eu", 3), group("us", 3), group("ap", 3), group("eu", 1, "16 s"), group("us", 1, "16 s")];
    const cluster = { groups, join: { lists: { all: [1], 11: [4] } } };
    const run = runWith({ ...workload, cluster, faults: [withoutEu] });
    expect([publishers(run, "node:10", 0), publishers(run, "node:11", 0)]).toEqual([[], [11]]);
  });
});

describe("the first range", { tags: "slow" }, () => {
  test("renews the liveness records of the majority's side only", () => {
    const run = runWith({ faults: [withoutEu] });
    expect(publishers(run, "liveness:2", 8.1, 14)).toEqual([]);
    // The new holder first publishes all records once.
    expect([publishers(run, "liveness:2", 18), publishers(run, "liveness:9", 18)]).toEqual([[], [4]]);
  });

  test("starts where the scenario says", () => {
    const run = runWith({ cluster: { nodes: 9, start: { ids: "at-start", replicas: [8, 3, 5, 6, 9] } } });
    expect([publishers(run, "sentinel", 0), publishers(run, "cluster-id", 0)]).toEqual([[8], [3, 5, 6, 8, 9]]);
  });

  test("spreads to regions that join later", () => {
    const run = runWith({ cluster: { groups: [group("eu", 5), group("us", 2, "12 s"), group("ap", 2, "12 s")] } });
    expect(publishers(run, "cluster-id", 0, 12)).toEqual([1, 2, 3, 4, 5]);
    expect(publishers(run, "cluster-id", 25)).toEqual([1, 2, 6, 7, 8]);
  });

  test.each([
    [290, []],
    [340, [1]],
  ])("replaces dead replicas after five minutes: a third dies at %i s", (time, holders) => {
    const faults = [
      { at, crash: [4, 5] },
      { at: `${time} s`, crash: 7 },
    ];
    expect(publishers(runWith({ duration: "360 s", workload: [], faults }), "sentinel", time + 6)).toEqual(holders);
  });
});

/** Of four nodes, 1 to 3 are the replicas, and a lease lasts 6 s. Returns the range as it is at a time. */
function rangeWith(silent: Record<number, number>, isOneSite: boolean) {
  const scheduler = { now: 0 };
  const silentSince = (node: number) => silent[node] ?? null;
  const range = new FirstRange(
    {
      scheduler,
      reaches: (from, to) => silentSince(from) === null && silentSince(to) === null,
      silentSince,
      hasStarted: () => true,
      leaseDuration: () => 6 * second,
    },
    { ...unplaced, members: [1, 2, 3, 4], initial: [1, 2, 3], wantedReplicas: 3, isOneSite },
  );
  return (now: number) => {
    scheduler.now = now;
    range.update();
    return range;
  };
}

test("in one site, the last replica writes as soon as all before it have been silent for a lease", () => {
  const rangeAt = rangeWith({ 1: 0, 2: second }, true);
  expect([7 * second - 1, 7 * second].map((time) => rangeAt(time).writer())).toEqual([undefined, 3]);
});

test.for([
  [310 * second - 1, [1, 2, 3]],
  [310 * second, [1, 2, 4]],
])("a replica that is missed at 10 s is dead five minutes later: at %i ns, the replicas are %j", ([time, replicas]) => {
  const rangeAt = rangeWith({ 3: 0 }, false);
  for (const earlier of [10, 20]) rangeAt(earlier * second);
  expect(rangeAt(time).replicas).toEqual(replicas);
});
