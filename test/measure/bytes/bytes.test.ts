import { describe, expect, test } from "vitest";
import { bytesProbe } from "../../../src/measure/bytes/bytes.ts";
import { WireBacklog } from "../../../src/measure/bytes/wire-backlog.ts";
import { summarize } from "../../../src/measure/stats/statistics.ts";
import { seriesTable } from "../../../src/report/run/summary/series-table.ts";
import { clusterOf, ids, message, s, version } from "../rig.ts";

const base = clusterOf(3, {
  network: { sites: { names: [..."abcd"], latency: "1 ms" } },
  workload: [{ key: "b:mine", from: 1, size: "1 B" }],
});
const placed = (...sites: number[]) => ({
  ...base,
  cluster: { ...base.cluster, nodes: sites.map((site) => ({ site })) },
});
const probeOf = (options = {}) =>
  bytesProbe({ scenario: placed(0, 0, 1), kinds: ["ack", "request-delta"], bin: s, ...options });
const bare = (messageBytes: number) => ({ messageBytes, compression: 0, framing: 0, tls: 0, headers: 0 });
const limit = (bytesPerSecond: number, liftedAt = null) => ({
  bitsPerSecond: 8 * bytesPerSecond,
  liftedAt,
  droppedBytes: 0,
});

test("payload is counted by kind, part, key, node, link and bin of the window", () => {
  const probe = probeOf({ bin: 2 * s, from: 10 * s, to: 17 * s, isOf: (node) => node !== 2 });
  const delta = ["c", "b:mine", "a", "b:other", "d"].map((key) => version(key, 1, 0));
  probe.messageSent(10 * s, 1, message(1, delta, { stamps: 2, identity: 7 }), 2);
  probe.messageSent(12 * s, 1, message(6, [], { kind: "ack" }), 3);
  probe.messageSent(13 * s, 2, message(6), 3);
  probe.messageReceived(13 * s, 3, message(6));
  probe.ended(99 * s);
  expect(probe.measurement()).toMatchObject({
    total: 72,
    messages: 3,
    crossSite: 12,
    byKind: { ack: { messages: 1, bytes: 6, infos: 0 }, "request-delta": { messages: 2, bytes: 66, infos: 5 } },
    byComponent: { infos: 50, stamps: 2, identity: 7, envelope: 13 },
    infosByKey: [{ key: "b", bytes: 20, infos: 2 }, { key: "a" }, { key: "c" }, { key: "d" }],
    workload: 10,
    sentPerNode: [66, 6, 0],
    receivedPerNode: [0, 0, 6],
    perNode: summarize([66, 0]),
    perNodeDown: summarize([0, 6]),
    perLink: summarize([60, 6, 6]),
    perSitePair: summarize([60, 12]),
    rate: summarize([30, 6, 0]),
    perSecond: { envelope: [1, 12, 0, 0] },
  });
  expect(probe.between(2 * s, 4 * s)).toEqual({ total: 12, crossSite: 12, messages: 2, wire: 0, crossSiteWire: 0 });
});

test("pairs of sites stay apart where there are more sites than nodes", () => {
  const probe = probeOf({ scenario: placed(0, 1, 3) });
  for (const from of ids(3)) for (const to of ids(3)) probe.messageSent(0, from, message(5), to);
  expect(probe.measurement().perSitePair).toMatchObject({ count: 9, max: 5 });
});

test("wire bytes that are reported late count for the time at which they left", () => {
  const probe = probeOf();
  probe.wireMessage(0, 1, { messageBytes: 20, compression: -4, framing: 1, tls: 2, headers: 8 }, 2);
  const moments = [probe.soFar(4), probe.soFar(5)];
  probe.wireControl(s, 1, "handshake", 100, 3);
  probe.wireControl(5, 1, "acknowledgements", 50, 2);
  probe.wireControl(6, 3, "heartbeat", 200, 1);
  probe.ended(2 * s);
  expect(moments.map(({ wire }) => wire)).toEqual([27, 77]);
  expect(probe.measurement()).toMatchObject({
    wire: { total: 377, compression: -4, handshake: 100, acknowledgements: 50, heartbeat: 200 },
    perSecond: { wire: [277, 100] },
  });
  expect(probe.between(0, s).crossSiteWire).toBe(200);
});

test.for([true, false])(
  "a link of 1 kB/s spreads a burst over bins, and the rest comes off all parts (host limits: %s)",
  (isOfHosts) => {
    const probe = probeOf({ from: 10 * s });
    const limits = [limit(1000), limit(9000)];
    probe.networkCreated({ hasOnlyHostLimits: () => isOfHosts, limitsBetween: () => limits });
    for (const bytes of [100, 101, 2800]) probe.wireMessage(10.5 * s, 1, bare(bytes), 3);
    probe.wireControl(10.5 * s, 1, "heartbeat", 1999, 3);
    expect(probe.soFar(11.25 * s).wire).toBe(1250);
    probe.ended(12.5 * s);
    expect(probe.measurement()).toMatchObject({
      wire: { total: 2500, protobuf: 1501, heartbeat: 999 },
      perSecond: { wire: [1000, 1000, 500] },
    });
    expect(probe.between(s, 2 * s).crossSiteWire).toBe(1000);
  },
);

test("bytes that wait for a link within a site never count across sites", () => {
  const probe = probeOf();
  probe.networkCreated({ hasOnlyHostLimits: () => false, limitsBetween: () => [limit(1000)] });
  probe.wireMessage(0, 1, bare(1500), 2);
  probe.ended(2 * s);
  expect(probe.between(s, 2 * s)).toMatchObject({ wire: 500, crossSiteWire: 0 });
});

test("bytes from a node to itself never wait", () => {
  const probe = probeOf();
  probe.networkCreated({ hasOnlyHostLimits: () => false, limitsBetween: () => [limit(1)] });
  probe.wireMessage(0, 1, bare(500), 1);
  probe.ended(s);
  expect(probe.measurement().wire.total).toBe(500);
});

describe("the backlog", () => {
  test("of flows that share a link drains in order, and apart from that of other links", () => {
    const [backlog, shared] = [new WireBacklog(s, 2, 0), limit(100)];
    backlog.add(0, 1, [shared], 150, null);
    backlog.add(0, 1, [shared], 60, "site");
    backlog.add(0, 1, [shared], 20, "region");
    backlog.add(0, 1, [limit(10)], 25, null);
    expect(backlog.finish(2 * s)).toEqual([
      { wire: 50 + 80 + 15, crossSiteWire: 80, crossRegionWire: 20 },
      { wire: 30 + 5, crossSiteWire: 30, crossRegionWire: 20 },
    ]);
  });

  test("gets late acknowledgements only in the bins that had one", () => {
    const [backlog, link] = [new WireBacklog(s, 2, 0), limit(100)];
    backlog.add(s, 1, [link], 350, null);
    backlog.waitingAt(4 * s);
    backlog.add(0.5 * s, 1, [link], 1, null);
    backlog.add(2.5 * s, 1, [link], 7, null);
    expect(backlog.finish(4.25 * s).map(({ wire }) => wire)).toEqual([0, 250, 157, 57, 33]);
  });

  test("keeps for ever what a full buffer has dropped of it, and nothing else", () => {
    const [backlog, link] = [new WireBacklog(s, 2, 0), { ...limit(100), droppedBytes: 7 }];
    backlog.add(0, 1, [link], 1000, "site");
    backlog.charge(1, 800);
    link.droppedBytes += 750;
    backlog.add(4 * s, 2, [link], 150, "site");
    expect(backlog.finish(6 * s).map(({ crossSiteWire }) => crossSiteWire)).toEqual([900, 800, 750, 750, 800, 750]);
    expect(backlog.uncharged.at(-1)).toBe(750 * 0.2);
    expect([...backlog.carriedOf(Float64Array.of(1000, 150), 6 * s)]).toEqual([250, 150]);
  });

  test("leaves at once when its limit is lifted", () => {
    const backlog = new WireBacklog(s, 2, 10 * s);
    backlog.add(0, 1, [limit(100, 12 * s)], 1000, null);
    expect(backlog.finish(3 * s).map(({ wire }) => wire)).toEqual([900, 800, 0]);
  });

  test.for([
    [1000, 9000],
    [9000, 1000],
  ])("is bypassed only in the current bin, between known hosts with room (%i up, %i down)", ([up, down]) => {
    const backlog = new WireBacklog(s, 3, 0);
    backlog.noteHosts(1, 2, [limit(up), limit(down)]);
    backlog.noteHosts(3, 3, [limit(1000)]);
    backlog.waitingAt(s);
    const carries = (time: number, from: number, to: number) => backlog.carriesAtOnce(time * s, from, to, 1);
    expect([carries(0.5, 1, 2), carries(2, 1, 2), carries(1.5, 3, 2), carries(1.5, 1, 3)]).toEqual(
      Array(4).fill(false),
    );
    expect([300, 200, 199].map((bytes) => backlog.carriesAtOnce(1.5 * s, 1, 2, bytes))).toEqual([true, false, true]);
  });
});

test.for([
  [2, [1, 2], [1, 6]],
  [2.5, [1, 2, 2.5], [1, 2, 4]],
])("series.csv of a run of %d s has each time once, and all bytes", ([end, times, bytes]) => {
  const probe = probeOf();
  for (const time of [0, 1, 2]) probe.wireMessage(time * s, 1, bare(2 ** time), 2);
  probe.ended(end * s);
  const measurements = {
    endTime: end * s,
    bytes: probe.measurement(),
    membership: { series: [] },
    connections: { series: [] },
  };
  const rows = [...seriesTable({ runs: [{ seed: 1, measurements }] }).rows];
  expect([rows.map((row) => row[1] / s), rows.map((row) => row[6])]).toEqual([times, bytes]);
});
