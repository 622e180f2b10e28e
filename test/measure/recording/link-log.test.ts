import { expect, test } from "vitest";
import { LinkLog } from "../../../src/measure/recording/link-log.ts";
import { linkCauses, linkEnds } from "../../../src/measure/recording/recording.ts";
import { dialled, hungUp, ids, ms, rowsOf } from "../rig.ts";

function logOf(capacity = 99) {
  const log = new LinkLog(3, capacity);
  /** Client, server, and the times of dialling, opening and ending; the reason for the end. */
  const rows = () =>
    rowsOf(log.columns()).map(([client, server, at, opened, ended, , end]) => {
      const timeOf = (offset: number) => (offset === 0 ? "-" : at + offset - 1);
      return `${client}>${server} ${at} ${timeOf(opened)} ${timeOf(ended)} ${linkEnds[end]}`;
    });
  return { log, rows };
}
const edge = { client: 1, server: 2 };

test.for([
  ["15 refused", (log) => log.event(15, 2, { type: "refused", peerId: 1 })],
  ["15 duplicate", (log) => log.event(15, 2, { type: "duplicate", peerId: 1 })],
  ["15 failed", (log) => log.event(15, 1, hungUp(2, { peerId: 0 }))],
  ["15 closed", (log) => log.event(15, 1, hungUp(2))],
  ["15 closed", (log) => log.event(15, 1, dialled(2))],
  ["15 crashed", (log) => log.nodeDown(15, 1)],
  ["15 crashed", (log) => log.nodeDown(15, 2)],
  ["- open", (log) => log.nodeDown(15, 3)],
  ["- open", (log) => log.event(15, 2, { type: "left", peerId: 1 })],
])("an attempt that never opens ends as '%s' (%#)", ([end, act]) => {
  const { log, rows } = logOf();
  log.event(10, 1, dialled(2));
  act(log);
  expect(rows()[0]).toBe(`1>2 10 - ${end}`);
});

test.for([
  ["refused", (log) => log.released(15, edge, "client", "closed")],
  ["crashed", (log) => log.released(15, edge, "client", "down")],
  ["culled", (log) => log.event(15, 1, { type: "culled", peerId: 2 })],
])("a connection lasts until its server releases it, and keeps its first reason: %s", ([reason, act]) => {
  const { log, rows } = logOf();
  log.event(10, 1, dialled(2, "tighten"));
  log.opened(12, edge);
  act(log);
  log.released(20, edge, "server", "refused");
  expect([rows(), linkCauses[log.columns().linkCause[0]]]).toEqual([[`1>2 10 12 20 ${reason}`], "tighten"]);
});

test("every pair has its own row, even without a dial or a known address", () => {
  const { log, rows } = logOf();
  log.opened(5, edge);
  for (const client of ids(3)) for (const server of ids(4)) log.event(7, client, dialled(server));
  const dials = ids(3).flatMap((client) => [1, 2, 3, 0].map((server) => `${client}>${server} 7 - - open`));
  expect(rows()).toEqual(["1>2 5 5 - open", ...dials]);
});

test("a full log drops the shortest attempts, and still follows the unfinished ones", () => {
  const { log, rows } = logOf(4);
  log.event(0, 3, dialled(1));
  log.event(0, 3, dialled(2));
  log.opened(1, edge);
  log.event(2, 1, dialled(3));
  log.event(2 * ms - 1, 3, hungUp(1));
  log.event(2 * ms, 3, hungUp(2));
  expect(log.shortest).toBe(0);
  log.event(3 * ms, 2, dialled(3));
  log.event(4 * ms, 2, hungUp(3));
  log.released(5 * ms, edge, "server", "closed");
  log.opened(6 * ms, { client: 1, server: 3 });
  expect(rows()).toEqual(["3>2 0 - 2000000 closed", "1>2 1 1 5000000 closed", "1>3 2 6000000 - open"]);
  expect(log.shortest).toBe(2 * ms);
});

test("unfinished attempts may exceed the capacity", () => {
  const { log, rows } = logOf(1);
  log.opened(1, edge);
  for (const client of [1, 2]) log.event(2, client, dialled(3));
  expect([rows().length, log.shortest]).toEqual([3, 0]);
});
