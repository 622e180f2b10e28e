import { expect, test } from "vitest";
import { connectionProbe } from "../../../src/tools/explain/probes/connection-history.ts";
import { viewHistoryProbe } from "../../../src/tools/explain/probes/view-history.ts";
import { dialled, hungUp, ids, start } from "../../measure/rig.ts";

test.for([
  [1, dialled(2), true],
  [2, dialled(1), true],
  [1, dialled(3), false],
  [3, dialled(1), false],
  [1, hungUp(2, { peerId: 0 }), true],
  [1, hungUp(9, { peerId: 2 }), true],
  [1, hungUp(3), false],
  [2, { type: "accepted", peerId: 1 }, true],
  [3, { type: "accepted", peerId: 1 }, false],
  [3, { type: "refused", peerId: 1, alternateId: 2 }, true],
  [3, { type: "refused", peerId: 1, alternateId: 4 }, false],
])("node %i's %j belongs to the history of nodes 1 and 2: %s", ([node, event, belongs]) => {
  const probe = connectionProbe([1, 2]);
  probe.connection(5, node, event);
  expect(probe.history().events).toEqual(belongs ? [{ time: 5, node, event, places: null }] : []);
});

test("the history of a pair has its starts and stops, with the connection slots of running nodes", () => {
  const probe = connectionProbe([1, 2]);
  const places = { outgoing: 1, maxOutgoing: 2, incoming: 3, maxIncoming: 4 };
  for (const node of ids(3))
    probe.nodeUp(0, node, { outgoing: { size: 1, maxSize: 2 }, server: { incoming: { size: 3, maxSize: 4 } } });
  for (const node of [2, 3]) probe.nodeDown(5, node);
  start(probe, [2], 6);
  expect(probe.history()).toMatchObject({
    events: [
      { node: 1, event: { type: "up" }, places },
      { node: 2, places },
      { event: { type: "down" }, places: null },
      { time: 6, places: null },
    ],
    places: [places, null],
  });
});

test("the history of a node has its states and its peers' views, except those that a replacement clears", () => {
  const probe = viewHistoryProbe(1);
  for (const node of [1, 2]) {
    for (const event of ["nodeUp", "paused", "resumed", "nodeDown"]) probe[event](0, node);
    for (const observer of [1, 3]) probe.viewChanged(1, observer, node, "suspect");
    probe.replaced(2, node, 1);
    probe.memberChanged(2, 3, node, "left");
    probe.memberChanged(3, 3, node, "alive");
    probe.formerViewChanged(4, 3, node, "dead", 1);
  }
  expect(probe.history()).toEqual([
    ...["up", "paused", "resumed", "down"].map((event) => ({ time: 0, event })),
    { time: 1, event: "suspect", observer: 3 },
    { time: 3, event: "alive", observer: 3 },
    { time: 4, event: "dead", observer: 3, isFormer: true },
  ]);
});
