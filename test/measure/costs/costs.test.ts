import { describe, expect, test } from "vitest";
import { defineScenario, simulate } from "../../../src/index.ts";
import { withKindMetrics } from "../../../src/measure/metrics/kind-metrics.ts";

const [ms, second] = [1e6, 1e9];
const [udp, tcp, syn] = [28, 52, 60];
const lan = { sites: { latency: "10 ms" } };
const once = { key: "news", from: 1, size: "100 B" };

/** Floods a fixed overlay. `more` adds to a node, and `size` changes what a message is said to weigh. */
const flood = ({ size = (item) => ({ bytes: 20 + item.bytes, items: [item] }), more = (_host, _held) => {} } = {}) => ({
  name: "flood",
  start(host) {
    const held = new Map();
    const forward = (item, from = 0) => {
      held.set(item.version, item);
      for (const peer of host.neighbours) if (peer !== from) host.send(peer, item, size(item));
    };
    more(host, held);
    return {
      publish: (item) => forward(item),
      receive(from, item) {
        if (item === null || held.has(item.version)) return;
        host.deliver(item, from);
        forward(item, from);
      },
    };
  },
});

const every = (host, period, action) =>
  host.after(period, () => {
    action();
    every(host, period, action);
  });

/** Floods, and sends 10 B of background to a neighbour every second. */
const pinging = flood({ more: (host) => every(host, second, () => host.send(host.neighbours[0], null, 10)) });
const together = { within: "0 s" };

function runOf(fields, protocol = flood()) {
  const written = { version: 2, name: "costs", cluster: { nodes: 7, overlay: "tree" }, network: lan, workload: [once] };
  return withKindMetrics(simulate(defineScenario({ ...written, ...fields }), { protocol }));
}

const copy = 20 + 100 + udp;

describe("an update that crosses each link of a tree once", () => {
  test("costs one datagram for each link, whatever else is sent and however long the run is", () => {
    for (const duration of ["15 s", "150 s"]) {
      const { metrics } = runOf({ duration, cluster: { nodes: 7, overlay: "tree", start: together } }, pinging);
      expect(metrics["bytes.wirePerUpdate"]).toBe(6 * copy);
      expect(metrics["steady.backgroundWirePerSecond"]).toBe(7 * (10 + udp));
      expect(metrics["workload.recurs"]).toBe(0);
    }
  });

  test("has its parts across sites, and at the busiest node", () => {
    const network = { sites: { names: ["a", "b"], latency: "10 ms" } };
    const groups = [
      { name: "near", nodes: 5, site: "a" },
      { name: "far", nodes: 2, site: "b" },
    ];
    const { metrics } = runOf({ network, cluster: { groups, overlay: "star" }, workload: [{ ...once, from: 2 }] });
    expect(metrics).toMatchObject({
      "bytes.crossSiteWirePerUpdate": 2 * copy,
      "bytes.busiestNodeWirePerUpdate": 5 * copy,
      "bytes.busiestNodeOfUpdates": 1,
    });
  });

  // Of r regions with z zones of n nodes, a line crosses each border once, and a star's hub reaches every node directly.
  const [r, z, n] = [3, 4, 2];
  test.each([
    ["line", r - 1, r * (z - 1)],
    ["star", (r - 1) * z * n, (z - 1) * n],
    ["two-level", r - 1, r * (z - 1) * n],
  ])("in a %s crosses %i borders of regions and %i of zones", { tags: "slow" }, (overlay, regions, zones) => {
    const { metrics, measurements } = runOf({
      duration: "30 s",
      network: { sites: { names: ["a", "b", "c"], latency: "10 ms" }, zones: z },
      cluster: { nodes: r * z * n, overlay },
      workload: [{ ...once, from: 5, every: "500 ms" }],
      expect: { "across zones": { max: "1 GB/s", from: "20 s", to: "26 s" } },
    });
    for (const [border, count] of Object.entries({ Region: regions, Zone: zones, Site: regions + zones })) {
      expect(metrics[`bytes.cross${border}WirePerUpdate`]).toBeCloseTo(count * copy, 6);
      expect(metrics[`steady.cross${border}WirePerSecond`]).toBe(2 * count * copy);
    }
    expect(measurements.expected[0].value).toBe(2 * zones * copy);
  });

  test("has no parts across regions and zones in a network without zones", () => {
    expect(Object.keys(runOf({}).metrics).filter((name) => /cross(?:Region|Zone)/.test(name))).toEqual([]);
  });

  test("costs as much when the last updates are still under way at the end", () => {
    const { metrics } = runOf({
      duration: "8 s",
      cluster: { nodes: 21, overlay: "line" },
      network: { sites: { latency: "100 ms" } },
      workload: [{ ...once, key: "news:{seq}", every: "100 ms" }],
    });
    // A third of the copies come after the end.
    expect(metrics["bytes.wire"] / metrics["workload.updates"]).toBeLessThan(0.7 * 20 * copy);
    expect(metrics["bytes.wirePerUpdate"]).toBeCloseTo(20 * copy, 6);
    expect(metrics["workload.perMinute"]).toBe(600);
    expect(metrics["workload.recurs"]).toBe(1);
  });

  test("costs as much when duplicates outlast the deliveries, and so the run", () => {
    const repeating = flood({
      more: (host, held) =>
        every(host, 100 * ms, () => {
          for (const item of host.id === 1 ? held.values() : [])
            if (item.version + 20 > held.size) host.send(2, item, { bytes: 120, items: [item] });
        }),
    });
    const workload = [{ ...once, key: "news:{seq}", every: "100 ms" }];
    const { metrics } = runOf({ duration: "9 s", cluster: { nodes: 2, overlay: "line" }, workload }, repeating);
    // Each update is sent once, and again in each of the next twenty rounds.
    expect(metrics["bytes.wire"] / metrics["workload.updates"] / (21 * copy)).toBeLessThan(0.8);
    expect(metrics["bytes.wirePerUpdate"] / (21 * copy)).toBeCloseTo(1, 1);
  });

  test("has a cost for each kind of key, which an expectation can select", () => {
    const workload = [
      { ...once, key: "small:{seq}", every: "1 s" },
      { key: "large", from: 2, size: "1000 B" },
    ];
    const expectations = {
      "bytes.wirePerUpdate": [
        { keys: "large", max: "1 kB" },
        { keys: "small:*", max: "1 kB" },
      ],
    };
    const { metrics, measurements } = runOf({ workload, expect: expectations });
    const costs = [6 * (copy + 900), 6 * copy];
    expect([metrics["bytes.wirePerUpdate.large"], metrics["bytes.wirePerUpdate.small:*"]]).toEqual(costs);
    expect(measurements.expected.map(({ value }) => value)).toEqual(costs);
  });

  test("pays only for its own part of a message with `background`", () => {
    const size = (item) => ({ bytes: 400, items: [item], background: 300 });
    expect(runOf({}, flood({ size })).metrics["bytes.wirePerUpdate"]).toBe((6 * (400 + udp)) / 4);
    const tooMuch = (item) => ({ bytes: 400, items: [item], background: 301 });
    expect(() => runOf({}, flood({ size: tooMuch }))).toThrow("cannot hold items and background of 401");
  });
});

describe("with anti-entropy", () => {
  const pair = { cluster: { nodes: 2, overlay: "line", start: together } };
  const resending = flood({
    more: (host, held) =>
      every(host, second, () => {
        const items = [...held.values()];
        if (host.id === 1 && items.length > 0)
          host.send(2, null, { bytes: items.reduce((sum, { bytes }) => sum + bytes, 20), items });
      }),
  });
  const workload = [{ ...once, at: "5.5 s" }];

  test.for([
    ["5 s", "20 s", 5],
    ["5 s", "200 s", 5],
    ["2 s", "20 s", 2],
  ])("copies count for a `settle` of %s after the last delivery, in a run of %s", ([settle, duration, rounds]) => {
    const { metrics, censored } = runOf({ ...pair, duration, workload, measure: { settle } }, resending);
    expect(metrics["bytes.wirePerUpdate"]).toBe((1 + rounds) * copy);
    expect(metrics["steady.backgroundWirePerSecond"]).toBe(copy);
    expect(censored).toBeUndefined();
  });

  test("a run that ends before that gives a lower bound", () => {
    const { metrics, censored } = runOf({ ...pair, duration: "9.1 s", workload }, resending);
    expect(metrics["bytes.wirePerUpdate"]).toBe(5 * copy);
    expect(censored).toContain("bytes.wirePerUpdate");
    expect(censored).toContain("bytes.wirePerUpdate.news");
  });

  test("a later update of another size does not hide that lower bound", () => {
    const fields = { ...pair, duration: "9.1 s", workload: [...workload, { ...once, at: "8.5 s", size: "50 B" }] };
    expect(runOf(fields, resending).censored).toContain("bytes.wirePerUpdate");
  });

  test("the background is steady once the copies of the last single update no longer count", () => {
    const fields = { ...pair, duration: "40 s", workload: [...workload, { ...once, at: "15.5 s" }] };
    expect(runOf(fields, resending).metrics["steady.backgroundWirePerSecond"]).toBe(copy + 100);
  });

  test("a message with other infos too is shared by length", () => {
    const other = { key: "other", from: 1, at: "5.5 s", size: "302 B" };
    const fields = { ...pair, duration: "20 s", workload: [...workload, other], measure: { keys: "news" } };
    // An info weighs a byte more than its data, so news has 101 of 404.
    expect(runOf(fields, resending).metrics["bytes.wirePerUpdate"]).toBeCloseTo(copy + (5 * (422 + udp)) / 4, 6);
  });
});

describe("with a second copy three seconds after the first", () => {
  const resending = (idleTimer) => ({
    name: "resend",
    start(host) {
      host.after(idleTimer, () => {});
      return {
        publish(item) {
          const send = () => host.send(2, item, { bytes: 120, items: [item] });
          send();
          host.after(3 * second, send);
        },
        receive: (from, item) => host.deliver(item, from),
      };
    },
  });

  test.for([
    ["7 s", 0, 1, true],
    ["9 s", 60, 2, true],
    // Nothing is left that could send a copy.
    ["9 s", 0, 2, false],
    // Later copies would be background.
    ["11 s", 60, 2, false],
  ])("a run of %s with another timer at %i s sees %i copies; lower bound: %s", ([duration, timer, copies, isBound]) => {
    const fields = { duration, cluster: { nodes: 2 }, workload: [{ ...once, at: "5 s" }] };
    const { metrics, censored = [] } = runOf(fields, resending(timer * second));
    expect(metrics["bytes.wirePerUpdate"]).toBe(copies * copy);
    expect(censored.includes("bytes.wirePerUpdate")).toBe(isBound);
  });

  test("a silence that outlasts every timer of the protocol shows the whole cost", () => {
    expect(runOf({ duration: "7 s", workload: [{ ...once, at: "5 s" }] }, pinging).censored).toBeUndefined();
  });
});

test("a reply without an update is background, even if it acknowledges one", () => {
  const acknowledging = {
    name: "acknowledge",
    start: (host) => ({
      publish: (item) => host.send(2, item, { bytes: 120, items: [item] }),
      receive(from, item) {
        if (item === null) return;
        host.deliver(item, from);
        host.send(from, null, 10);
      },
    }),
  };
  const { costs } = runOf({ cluster: { nodes: 2 } }, acknowledging).measurements.bytes;
  expect(costs).toMatchObject({ updates: copy, background: 10 + udp });
});

describe("the forms of a kind of key", () => {
  function formsOf(workload) {
    const [{ forms }] = runOf({ duration: "20 s", workload }).measurements.bytes.costs.byKind;
    return Object.fromEntries(forms.map(({ pattern, bytes }) => [pattern, bytes / 6 - 20 - udp]));
  }
  const often = { key: "k:{node}", from: [1, 2], every: "1 s", size: "100 B" };

  test.for([
    [{ key: "k:{node}", from: 3, size: "50 B" }, { "k:{node} from 3 once": 50 }],
    [{ key: "k:{node}", from: 1, at: "9.5 s", size: "500 B" }, { "k:{node} from 1 once": 500 }],
  ])("are the entries of the workload that share its pattern: %j", ([rare, forms]) => {
    expect(formsOf([often, rare])).toEqual({ "k:{node} from 1–2 every 1 s": 100, ...forms });
  });
});

describe("on a saturated link", () => {
  // Node 1 offers 1,000 B/s of background, and node 2 a tenth of that.
  const beating = flood({
    more: (host) => every(host, host.id === 1 ? 100 * ms : second, () => host.send(3 - host.id, null, 100 - udp)),
  });
  const runWith = (up, item) =>
    runOf(
      {
        warmup: "5 s",
        duration: "45 s",
        cluster: { nodes: 2, overlay: "line", start: together },
        network: { ...lan, host: { up } },
        workload: [{ key: "news:{seq}", from: 1, at: "5 s", ...item }],
      },
      beating,
    );

  test.for([
    ["8 kbit/s", 250],
    ["16 kbit/s", 500],
  ])("of %s, updates and background share what it carries as they share what is offered", ([up, carried]) => {
    const { metrics, measurements, censored } = runWith(up, { every: "100 ms", size: `${300 - 20 - udp} B` });
    const { costs, perSecond } = measurements.bytes;
    expect(metrics["bytes.backgroundWireRate"] / (carried + 100)).toBeCloseTo(1, 1);
    expect(costs.updates / (40 * 3 * carried)).toBeCloseTo(1, 1);
    expect(perSecond.updates[30] / (3 * carried)).toBeCloseTo(1, 1);
    expect(censored).toContain("bytes.wirePerUpdate");
  });

  test("a queue that has emptied takes nothing off the background", () => {
    const { metrics } = runWith("16 kbit/s", { size: "10 kB" });
    expect(metrics["bytes.backgroundWireRate"]).toBe(1100);
  });
});

test("a connection that serves one update is part of its cost, with all its packets", () => {
  const dialling = {
    name: "dial",
    start: (host) => ({
      publish(item) {
        const stream = host.connect(2, { receive() {} });
        stream.send(item, { bytes: item.bytes, items: [item] });
        stream.close();
      },
      accept: (stream) => ({ receive: (item) => host.deliver(item, stream.peer) }),
    }),
  };
  const { metrics } = runOf({ cluster: { nodes: 2 } }, dialling);
  expect(metrics["bytes.wire"]).toBeGreaterThan(2 * syn + 100 + 4 * tcp);
  expect(metrics).toMatchObject({ "bytes.wirePerUpdate": metrics["bytes.wire"], "bytes.backgroundWireRate": 0 });
});

test.for([{ loss: "10 %" }, { duplicate: "20 %" }])(
  "retransmissions and acknowledgements are the update's, with %o",
  (degrade) => {
    const streaming = {
      name: "stream",
      start(host) {
        let stream = null;
        if (host.id === 1) host.after(500 * ms, () => (stream = host.connect(2, { receive() {} })));
        return {
          publish: (item) => stream.send(item, { bytes: item.bytes, items: [item] }),
          accept: ({ peer }) => ({ receive: (item) => host.deliver(item, peer) }),
        };
      },
    };
    const fields = {
      duration: "60 s",
      cluster: { nodes: 2 },
      workload: [{ ...once, size: "300 KiB" }],
      faults: [{ at: "4 s", degrade: { nodes: 2, ...degrade } }],
    };
    const { metrics } = runOf(fields, streaming);
    expect(metrics["wire.retransmitted"]).toBeGreaterThan(0);
    expect(metrics).toMatchObject({ "bytes.wirePerUpdate": metrics["bytes.wire"], "bytes.backgroundWireRate": 0 });
  },
);

test.for([{ expect: { "bytes.wirePerUpdate.news": { max: "1 kB" } } }, { scorecard: ["bytes.wirePerUpdate.news"] }])(
  "the name of a kind's row leads to the ways to select that kind: %j",
  (fields) => {
    expect(() => runOf(fields)).toThrow('name bytes.wirePerUpdate, and select "news" with "keys" in expect');
  },
);

test("a background that doubles during the run has no steady rate", () => {
  const backgroundWith = (laterBytes) => {
    const more = (host) => {
      let ticks = 0;
      every(host, second, () => host.send(host.neighbours[0], null, ++ticks < 40 ? 100 : laterBytes));
    };
    return runOf({ duration: "60 s" }, flood({ more })).metrics["steady.backgroundWirePerSecond"];
  };
  expect([100, 200 + udp].map(backgroundWith)).toEqual([7 * (100 + udp), null]);
});

test("a module that lists no items has no costs, rather than costs of zero", () => {
  const silent = { name: "silent", start: (host) => ({ publish: () => host.send(2, null, 100) }) };
  const { metrics, measurements } = runOf({}, silent);
  expect(metrics).toMatchObject({
    "bytes.wire": 100 + udp,
    "bytes.wirePerUpdate": null,
    "bytes.backgroundWireRate": null,
  });
  expect(measurements.bytes.costs).toBeUndefined();
});

describe("after a warm-up of 5 s", () => {
  // Both nodes send 100 B in the middle of each second.
  const beating = flood({
    more(host) {
      const beat = () => host.send(3 - host.id, null, 100 - udp);
      host.after(500 * ms, () => {
        beat();
        every(host, second, beat);
      });
    },
  });
  const cluster = { nodes: 2, overlay: "line", start: together };
  const runWith = (workload, more = {}) =>
    runOf({ warmup: "5 s", duration: "20 s", cluster, workload, ...more }, beating);
  const at = (seconds, key, bytes) => ({ key, from: 1, at: `${seconds} s`, size: `${bytes - 20 - udp} B` });

  test("an update before the window is start-up", () => {
    const { measurements } = runWith([at(2, "a", 900), at(7, "a", 300)], { measure: { from: "5 s" } });
    expect(measurements.bytes.costs).toMatchObject({
      updates: 300,
      startUp: 5 * 200 + 900,
      background: 15 * 200,
      backgroundRate: 200,
      steadyBackgroundRate: 200,
      byKind: [{ pattern: "a", bytes: 300, count: 1, size: 300 - 20 - udp }],
    });
    expect(measurements.bytes.perSecond.updates.slice(0, 9)).toEqual([0, 0, 0, 0, 0, 0, 0, 300, 0]);
  });

  test("what an application wrote in it has a cost only if its kind has no later update", () => {
    const app = (node, host) => {
      if (node.id !== 1) return;
      for (const [time, key] of Object.entries({ "3 s": "a", "4 s": "b", "6 s": "a" }))
        host.after(time, () => node.addInfo(key, time));
    };
    const fields = { version: 2, name: "app", warmup: "5 s", duration: "8 s", cluster: { nodes: 2 }, network: lan };
    const { updates, perUpdate, byKind } = simulate(defineScenario(fields), { app }).measurements.bytes.costs;
    const [a, b] = byKind;
    expect([a.count, a.early, b.count, b.early]).toEqual([1, undefined, 1, 1]);
    expect([perUpdate.bytes, updates]).toEqual([a.bytes, Math.round(a.bytes + b.bytes)]);
  });

  test("the pooled cost weighs each update alike, and single updates never recur", () => {
    const { metrics } = runWith([at(6, "b", 900), ...[7, 12, 17].map((time) => at(time, "a", 100))]);
    expect(metrics).toMatchObject({
      "bytes.wirePerUpdate": 300,
      "bytes.busiestNodeWirePerUpdate": 300,
      "workload.recurs": 0,
    });
  });

  test("updates do not recur if their publisher is gone", () => {
    const { metrics } = runWith([{ ...once, every: "1 s" }], { faults: [{ at: "12 s", crash: 1 }] });
    expect(metrics["workload.recurs"]).toBe(0);
  });

  test("an expectation has the costs of its own span", () => {
    const span = { from: "10 s", to: "15 s" };
    const { measurements } = runWith([at(7, "a", 900), at(10, "a", 300), at(15, "a", 700)], {
      expect: {
        "bytes.wirePerUpdate": { ...span, max: "1 kB" },
        "bytes.backgroundWireRate": { ...span, max: "1 kB/s" },
      },
    });
    expect(measurements.expected.map(({ value }) => value)).toEqual([300, 200]);
  });

  test("the busiest node's steady rate has its updates and its background", () => {
    const { metrics } = runWith([{ ...at(5, "a", 300), every: "1 s", phase: "fixed" }]);
    expect(metrics["steady.busiestNodeWirePerSecond"] / 400).toBeCloseTo(1, 1);
  });
});

const setSlowTimer = (host) => host.after(300 * second, () => {});

test.for([
  ["outlasts the run", setSlowTimer, false],
  ["was cancelled", (host) => setSlowTimer(host).cancel(), true],
  ["has stood for over half of the run", (host) => host.after(8 * second, () => setSlowTimer(host)), false],
  ["was set late, like a timeout", (host) => host.after(11 * second, () => setSlowTimer(host)), true],
])("rates are steady unless a timer may hide traffic: one that %s", ([, setTimer, isSteady]) => {
  const more = (host) => {
    every(host, second, () => host.send(3 - host.id, null, 10));
    setTimer(host);
  };
  const { metrics } = runOf({ duration: "20 s", cluster: { nodes: 2, overlay: "line" } }, flood({ more }));
  expect(metrics["steady.needs"] === 0).toBe(isSteady);
});
