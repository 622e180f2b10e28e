import { expect, test } from "vitest";
import { unpackColumns } from "../../../src/measure/recording/columns.ts";
import { columnNames } from "../../../src/measure/recording/recording.ts";
import { recorder } from "../../running.ts";
import { clusterOf, connect, dialled, message, ms, partition, plain, relayed, start, version } from "../rig.ts";

function recorded(fields: object, act: (probe) => void) {
  const probe = recorder(clusterOf(3, fields), 7);
  start(probe, [1, 2, 3]);
  act(probe);
  probe.ended(ms);
  const { header, columns } = unpackColumns(probe.recording([{ time: 5, mean: 2600 }]));
  return { header, columns: plain(columns) };
}

test("a recording has the nodes' sites, groups, releases, states and faults", () => {
  const groups = [
    { name: "x", nodes: 1, site: "b", protocol: { preset: "cockroach-25.4" } },
    { name: "y", nodes: 2, site: "a" },
  ];
  const upgrade = { kind: "upgrade", nodes: [3], to: "cockroach-25.4" };
  const { header, columns } = recorded(
    { cluster: { groups }, network: { sites: { names: ["a", "b"], latency: "9 ms", within: "1 ns" } } },
    (probe) => {
      probe.paused(1, 2);
      probe.resumed(2, 2);
      probe.nodeDown(3, 3);
      probe.fault(3, upgrade, true);
      probe.fault(4, upgrade, false);
      probe.fault(5, partition([1], [2]), true);
    },
  );
  expect(Object.keys(columns).sort()).toEqual(columnNames.toSorted());
  expect(header).not.toHaveProperty("kinds");
  expect(header).toMatchObject({
    seed: 7,
    endTime: ms,
    groups: ["x", "y"],
    releases: ["cockroach-25.4", "cockroach-2.1"],
    faults: [
      { from: 3, to: 4, cuts: [] },
      { from: 5, to: null, cuts: [[[1], [2]]] },
    ],
    thinned: { versions: 1, keys: 1, links: 0, knowledge: 0 },
  });
  expect(columns).toMatchObject({
    nodeSite: [1, 0, 0],
    nodeGroup: [0, 1, 1],
    siteX: [0, 10_000],
    lifeTime: [0, 0, 0, 1, 2, 3],
    lifeNode: [1, 2, 3, 2, 2, 3],
    lifeState: [1, 1, 1, 2, 1, 0],
    releaseTime: [0, 0, 0, 3],
    releaseNode: [1, 2, 3, 3],
    releaseIndex: [0, 1, 1, 0],
    ageTime: [5],
    ageMeanUs: [3],
  });
});

const descriptor = version("node:1", 1, 1, { ttlStamp: 50 });

test("it has connections, messages, arrivals and whom each node knows", () => {
  const { columns } = recorded({}, (probe) => {
    connect(probe, 1, 2, 1);
    probe.connection(1, 3, dialled(2));
    probe.stored(1, 1, descriptor);
    probe.messageSent(2, 1, message(30), 2);
    probe.stored(3, 2, relayed(descriptor, 1, 4));
    probe.nodeDown(5, 2);
    probe.connection(9, 1, { type: "left", peerId: 2 });
  });
  expect(columns).toMatchObject({
    linkOpened: [1, 0],
    linkEnded: [9, 5],
    sentBytes: [30, 0, 0, 0, 0, 0],
    hopCount: [1, 0],
    hopSum: [4, 0],
    arrivalNode: [1, 2],
    knownTime: [1, 3, 5, 50],
    knownCount: [1, 1, 0, 0],
  });
});

test.for([
  ["memberlist-lan", "viewChanged"],
  ["gossipsim", "memberChanged"],
])("with %s, a node knows the peers that it sees alive or suspect", ([preset, event]) => {
  const { header, columns } = recorded({ protocol: { preset } }, (probe) => {
    if (preset === "gossipsim") probe.stored(0, 1, descriptor);
    for (const [time, state] of ["alive", "suspect", "dead"].entries()) probe[event](time, 1, 2, state);
  });
  expect(columns).toMatchObject({ knownTime: [0, 2], knownCount: [1, 0] });
  expect("kinds" in header).toBe(preset !== "gossipsim");
});

test.for([
  [{ nodes: 3, descriptors: false }, false],
  [{ nodes: 1024 }, true],
  [{ nodes: 1025 }, false],
])("membership of %j is recorded: %s", ([cluster, isRecorded]) => {
  const { header, columns } = recorded({ cluster }, (probe) => {
    probe.stored(1, 1, version("node:1", 1, 1));
    probe.viewChanged(1, 1, 2, "alive");
    probe.nodeDown(2, 1);
  });
  expect([header.hasMembership, columns.knownCount]).toEqual([isRecorded, isRecorded ? [2, 0] : []]);
});
