import { expect, test } from "vitest";
import { windowIsOver, windowProbe } from "../../../src/measure/events/event-window.ts";
import { clusterOf, crash, dialled, hungUp, ids, message, relayed, s, start, version } from "../rig.ts";

const driver = { scenario: clusterOf(3), code: { knowledgeOf: ({ nodeId }, nodes) => `(${nodeId}) knows ${nodes}` } };
const infos = (keys: string) => [...keys].map((key) => version(key, 1, 0));

test.for([
  ["nodeUp", [1], "1 is up"],
  ["nodeDown", [1], "1 is down"],
  ["stored", [1, version("k", 1, 5)], "1 publishes k, 8 B of node 1 at 0.000000005 s, 0 hops"],
  ["stored", [2, relayed(version("k", 1, 2 * s), 3)], "2 stores k, 8 B of node 1 at 2.000000000 s, 1 hop, from 3"],
  [
    "messageSent",
    [1, message(2, infos("abc"), { stamps: 7, stampCount: 1 }), 2],
    "1 → 2 request-delta 39 B: infos 30 (3), stamps 7 (1), envelope 2; a b c",
  ],
  ["messageSent", [1, message(0, infos("abcd")), 2], "1 → 2 request-delta 40 B: infos 40 (4); a b c …"],
  [
    "messageSent",
    [1, message(0, infos(["abcdefghijklmnopqrstuvwxyz", "x".repeat(25)])), 2],
    `1 → 2 request-delta 20 B: infos 20 (2); abcdefghijkl…opqrstuvwxyz ${"x".repeat(25)}`,
  ],
  [
    "messageReceived",
    [1, message(2, [], { alternate: { nodeId: 3 } }), 2],
    "1 ← 2 request-delta 2 B: envelope 2; to node 3",
  ],
  ["connection", [1, dialled(2)], "1 dials node00002:26257 (bootstrap)"],
  ["connection", [1, hungUp(2)], "1 hangs up on 2 at node00002:26257: reset"],
  ["connection", [1, hungUp(2, { peerId: 0 })], "1 hangs up on node00002:26257: reset"],
  ["connection", [1, { type: "accepted", peerId: 2 }], "1 accepts 2"],
  ["connection", [1, { type: "refused", peerId: 2, alternateId: 3 }], "1 refuses 2, forwards it to 3"],
  ["connection", [1, { type: "duplicate", peerId: 2 }], "1 rejects 2: duplicate connection"],
  ["connection", [1, { type: "left", peerId: 2 }], "1 loses 2"],
  ["connection", [1, { type: "culled", peerId: 2 }], "1 culls 2"],
  [
    "wireMessage",
    [1, { messageBytes: 16, compression: 1, framing: 2, tls: 4, headers: 8 }],
    "1 wire 31 B: message 16, compression 1, framing 2, tls 4, headers 8",
  ],
  ["wireControl", [1, "heartbeat", 80], "1 wire 80 B: heartbeat"],
  ["fault", [crash(2), true], "crash of node 2 begins"],
  ["fault", [crash(2), false], "crash of node 2 is over"],
  ["viewChanged", [1, 2, "dead"], "1 sees 2 dead"],
  ["gauged", [1, "x".repeat(102), 5], `1 sets ${"x".repeat(102)} to 5`],
  ["gauged", [1, "x".repeat(103), 5], `1 sets ${"x".repeat(103)} to…`],
  ["ended", [], "the run ends"],
])("%s is described in a line (%#)", ([name, event, text]) => {
  const probe = windowProbe(driver, { from: 1, to: 9 });
  probe[name](1.5 * s, ...event);
  expect(probe.replayed().lines.map((line) => line.replace(/ +/g, " "))).toEqual([` 1 1.500000000 s ${text}`]);
});

test("the lines' columns are aligned", () => {
  const probe = windowProbe(driver, { from: 1, to: 9 });
  probe.nodeDown(1, 2);
  probe.messageSent(20 * s, 1, message(2), 2);
  probe.wireControl(20 * s, 1, "heartbeat", 80);
  expect(probe.replayed().lines).toMatchInlineSnapshot(`
    [
      "        1   0.000000001 s  2          is down",
      "        2  20.000000000 s  1 → 2      request-delta          2 B: envelope 2",
      "        3  20.000000000 s  1          wire                  80 B: heartbeat",
    ]
  `);
});

test("a window has a digest of each of its events alone, and lines for the first 40", () => {
  const [all, late] = [1, 1000].map((from) => {
    const probe = windowProbe(driver, { from, to: 2000 });
    for (const time of ids(1030)) probe.nodeDown(time, time < from ? 2 : 1);
    return probe.replayed();
  });
  expect([new Set(all.digests).size, all.times, all.lines.length]).toEqual([1030, ids(40), 40]);
  expect(late.digests).toEqual(all.digests.slice(999));
});

test.for([
  ["gauged", [2, "x", 1], "node 2 (2) knows 1,2"],
  ["nodeDown", [2], "node 2 is down"],
  ["ended", [], null],
  ["gauged", [2, "x", 1], null, {}],
])("the last event, %s, ends the run and tells what its node knew (%#)", ([name, event, known, code = driver.code]) => {
  const probe = windowProbe({ ...driver, code }, { from: 3, to: 3 });
  start(probe, [1, 2]);
  expect(() => probe[name](5, ...event)).toThrow(windowIsOver);
  expect(probe.replayed().known).toBe(known);
});
