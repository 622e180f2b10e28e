// An update is lost, and has a cause, only on evidence from the run.
import { describe, expect, test } from "vitest";
import { withKindMetrics } from "../../../src/measure/metrics/kind-metrics.ts";
import { defectsOf } from "../../../src/report/health/defect.ts";
import { whyUnconverged } from "../../../src/report/run/causes/causes.ts";
import { formatImpact } from "../../../src/report/run/faults/fault-lines.ts";
import { allVerdicts } from "../../../src/report/run/report.ts";
import { namedBy } from "../../report/run/causes/named.ts";
import { modules } from "../modules.ts";
import { barbellOf, latestReportOf, line, reportOf, ring, star, tree } from "../support.ts";

const cockroach = { preset: "cockroach-25.4" };
const network = { sites: { latency: "5 ms" } };

/** A workload of one update from node 1 at 10 s. */
const oneUpdate = (changes = {}) => [{ key: "k", from: 1, at: "10 s", size: "100 B", ...changes }];
const flooding = { duration: "30 s", protocol: { module: "./flood.mjs" }, workload: oneUpdate() };

/** One update, which each node passes on once. */
const floodReport = (fields: object) => latestReportOf({ ...flooding, network, ...fields });

/** The same update under CockroachDB's protocol, whose connections last. */
const cockroachReport = (cluster: object, faults: readonly object[], more = {}) =>
  floodReport({ protocol: cockroach, cluster, faults, ...more });

const linkDown = <End>(a: End, b: End, at: string, more = {}) => ({ at, linkDown: { between: [a, b] }, ...more });
const oneWayDown = (from: number, to: number, at: string, more = {}) => ({ at, linkDown: { from, to }, ...more });
const lossy = (between: number[], loss: string, at: string, more = {}) => ({ at, degrade: { between, loss }, ...more });
const crash = (node: number, at: string, more = {}) => ({ at, crash: node, ...more });
const slow = (node: number, factor: string, at = "4 s") => ({ at, slow: { node, factor } });
const skew = (node: number, offset: string, at: string, more = {}) => ({ at, clock: { node, offset }, ...more });

const accountsIn = ({ runs }) => runs.map(({ measurements }) => measurements.dissemination.account);
const timesToAll = ({ runs }) => runs.map(({ metrics }) => metrics["dissemination.t100.max"]);
const defectsIn = ({ runs, scenario }) => defectsOf(runs, scenario).map(({ metric }) => metric);

describe("a split after the last update", () => {
  const halves = { partition: [["1-3"], ["4-6"]] };
  const healAll = { at: "20 s", heal: "all" };
  const protocols = { cockroach, flood: { module: "./flood.mjs" } };

  describe.each(Object.entries(protocols))("of %s", (_, protocol) => {
    test.for([
      [ring(6), [{ at: "15 s", ...halves }], [0]],
      [{ nodes: 6 }, [{ at: "29 s", ...halves }], [0]],
      [line(6), [{ at: "29 s", crash: 3 }], [0]],
      [line(6), [{ at: "15 s", pause: 6 }], [0]],
      [ring(6), [linkDown(1, 4, "14 s"), linkDown(2, 3, "15 s"), linkDown(5, 6, "20 s")], [1, 2]],
    ] as const)("is broken if it is permanent: %j, %j", ([cluster, faults, blamed]) => {
      const report = floodReport({ protocol, cluster, faults });
      expect(report.metrics).toMatchObject({ "dissemination.delivered": 1, connected: 0 });
      expect(defectsIn(report)).toEqual(["recovery.split"]);
      expect(namedBy(report).faults).toEqual(blamed);
    });

    test.for([
      [ring(6), [linkDown(2, 3, "15 s")]],
      [line(6), [{ at: "15 s", crash: 6 }]],
      [ring(6), [{ at: "15 s", ...halves }, healAll]],
      [ring(6), [{ at: "15 s", for: "8 s", every: "10 s", ...halves }]],
    ] as const)("is not broken, and has no cause, if a path remains or returns: %j, %j", ([cluster, faults]) => {
      const report = floodReport({ protocol, cluster, faults });
      expect([defectsIn(report), whyUnconverged(report)]).toEqual([[], null]);
    });
  });

  test.for([
    { linkDown: { from: 4, to: 3 } },
    { linkDown: { from: 3, to: 4 } },
    { partition: { from: [4], to: [3] } },
    { partition: { from: "4-6", to: "1-3" } },
  ])("is broken if datagrams have no way in one direction: %j", (fault) => {
    const report = floodReport({ cluster: line(6), faults: [{ at: "15 s", ...fault }] });
    expect([report.metrics.connected, defectsIn(report)]).toEqual([0, ["recovery.split"]]);
    expect(namedBy(report).faults).toEqual([0]);
  });

  test("is none if datagrams can go the other way round", () => {
    const faults = [oneWayDown(4, 3, "15 s"), oneWayDown(6, 5, "15 s")];
    const report = floodReport({ cluster: ring(6), faults });
    expect([report.metrics.connected, defectsIn(report), whyUnconverged(report)]).toEqual([1, [], null]);
  });

  test("is not broken while it may yet heal", () => {
    const faults = [{ at: "15 s", for: "15 s", ...halves }];
    const report = cockroachReport(ring(6), faults);
    expect([report.measurements.isSplit, defectsIn(report), whyUnconverged(report)]).toEqual([true, [], null]);
  });
});

describe("the line of a fault", () => {
  const blamed = (report) => report.measurements.faults.map(({ impact }) => impact.spread.incomplete ?? 0);

  test("counts only the updates on whose way it lay, and the cause names both cuts of a ring", () => {
    const report = floodReport({
      cluster: ring(8),
      faults: [
        { at: "6 s", for: "2 s", pause: 4 },
        linkDown(2, 3, "9 s", { for: "3 s" }),
        linkDown(3, 4, "9.2 s", { for: "3 s" }),
        linkDown(5, 6, "9.5 s", { for: "3 s" }),
      ],
    });
    expect(blamed(report)).toEqual([0, 1, 0, 1]);
    expect(namedBy(report).faults).toEqual([1, 3]);
  });

  test("counts an update for the cuts on both sides of its publisher", () => {
    const faults = [linkDown(1, 2, "9 s", { for: "3 s" }), linkDown(4, 5, "9 s", { for: "3 s" })];
    const workload = [{ key: "k", from: 3, at: "10 s", size: "100 B" }];
    expect(blamed(floodReport({ cluster: line(5), workload, faults }))).toEqual([1, 1]);
  });
});

describe("a node that restarts", () => {
  test("has an update delivered when it gets a newer one after its return", { tags: "slow" }, () => {
    const { metrics, measurements } = latestReportOf({
      cluster: tree(12),
      network,
      workload: [{ key: "load:{node}", from: "all", every: "1 s", size: "100 B" }],
      faults: [{ at: "10 s", stop: "all", each: "3 s", restart: "2 s" }],
    });
    expect(metrics).toMatchObject({ "dissemination.delivered": 1, "dissemination.incomplete": 0 });
    const { t100 } = measurements.dissemination;
    expect(t100.censored).toBeUndefined();
    // An update waits for a parent's outage, and then for that of the node itself.
    expect(t100.max).toBeGreaterThan(5e9);
  });

  test.for([
    ["12 s", { missed: 0, done: 4 }],
    ["9.5 s", { missed: 1, done: 3 }],
  ] as const)("from %s on misses an update of 10 s only if it never had it", ([at, account]) => {
    const faults = [{ at, crash: 5, restart: "1 s", every: "3 s", times: 2 }];
    const { measurements } = floodReport({ cluster: line(5), faults });
    expect(measurements.dissemination.account).toMatchObject(account);
    expect(measurements.dissemination.catchUp.censored).toContain("max");
  });
});

describe("across a bottleneck", { tags: "slow" }, () => {
  const barbell = (more: object, module = "./push.mjs") =>
    latestReportOf({
      protocol: { module, options: { interval: "1 s" } },
      cluster: { nodes: 40, overlay: barbellOf(40) },
      workload: [{ key: "news", from: 1, size: "100 B" }],
      ...more,
    });

  test.each(["./push.mjs", "./pull.mjs"])("%s is slow, and loses nothing", (module) => {
    const accounts = accountsIn(barbell({ seeds: 20 }, module));
    expect(accounts).toMatchObject(Array(20).fill({ done: 39, missed: 0 }));
    // The link is tried once in 20 rounds, so about every fourth seed outlasts the 34 s of the deadline.
    expect(accounts.some(({ late }) => late > 0)).toBe(true);
  });

  test("an update that outlasts the wait is missed", () => {
    const report = barbell({ faults: [lossy([20, 21], "99.99 %", "0 s")] });
    expect(accountsIn(report)).toMatchObject([{ done: 19, underWay: 0, missed: 20, inVain: { hasGivenUp: true } }]);
    expect(report.metrics["dissemination.delivered"]).toBe(19 / 39);
    expect(report.measurements.dissemination.cdf.at(-1).share).toBeCloseTo(19 / 39);
  });

  describe.each(["./push.mjs", "./register.mjs"])("the states of %s", (module) => {
    const converge = { expect: { invariants: "converge" } };
    const broken = (more: object) =>
      barbell({ ...converge, ...more }, module).runs.map(({ measurements }) => measurements.invariants?.text);

    test("are compared once the update has arrived", () => {
      expect(broken({ seeds: 20 })).toEqual(Array(20).fill(undefined));
    });

    test("are compared at a deadline that the user has set", () => {
      const workload = [{ key: "news", from: 1, at: "5 s", size: "100 B" }];
      expect(broken({ duration: "6 s", workload, measure: { deadline: "2 s" } })).toEqual([
        expect.stringContaining("the nodes differ"),
      ]);
    });

    test.each(["100 %", "99.9999 %"])("differ across a link that loses %s", (loss) => {
      expect(broken({ faults: [lossy([20, 21], loss, "0 s")] })).toEqual([expect.stringContaining("the nodes differ")]);
    });
  });

  test.for([
    { linkDown: { between: [20, 21] } },
    { linkDown: { between: [20, 21], only: "udp" } },
    { partition: { from: "1-20", to: "21-40" } },
    { crash: 21 },
    { pause: 20 },
  ])("with %j the update is lost, and the run does not wait beyond its deadline", (fault) => {
    const [{ done, underWay, missed, closedAt, deadline }] = accountsIn(barbell({ faults: [{ at: "1 s", ...fault }] }));
    expect([done < 20, underWay, missed > 18]).toEqual([true, 0, true]);
    expect(closedAt).toBeLessThan(5e9 + 1.1 * deadline);
  });

  test("a cut of the way back does not stop it", () => {
    const faults = [{ at: "1 s", partition: { from: "21-40", to: "1-20" } }];
    expect(accountsIn(barbell({ seeds: 8, faults }))).toMatchObject(Array(8).fill({ missed: 0 }));
  });
});

describe("a slow update is not lost", { tags: "slow" }, () => {
  const push = (interval: string) => ({ module: "./push.mjs", options: { interval } });
  const degrade = (how: object) => ({ at: "4 s", degrade: { between: [2, 3], ...how } });
  const once = (at: string, size: string) => [{ key: "k", from: 1, at, size }];
  const burst = (count: number, spacing: string, size: string) => [
    { key: "k:{seq}", from: 1, at: "5 s", burst: { count, spacing }, size },
  ];
  const accountsOf = (fields: object) =>
    accountsIn(latestReportOf({ duration: "20 s", network, cluster: line(4), ...fields }));

  test.for(
    Object.entries({
      "on a thin link": { workload: once("5 s", "500 KiB"), faults: [degrade({ rate: "64 kbit/s" })] },
      "behind others": { workload: burst(15, "1 s", "50 KiB"), faults: [degrade({ rate: "64 kbit/s" })] },
      "behind datagrams": {
        protocol: push("50 ms"),
        workload: burst(2, "10 s", "600 B"),
        faults: [degrade({ rate: "8 kbit/s" })],
      },
      "at a slow processor": { workload: burst(5, "1 s", "100 B"), faults: [slow(3, "x500000")] },
      "on a thin link, after its only holder has crashed": {
        protocol: { module: "./flood.mjs" },
        workload: [{ ...once("5 s", "50 KiB")[0], from: 2 }],
        faults: [degrade({ rate: "8 kbit/s" }), { at: "6 s", crash: [1, 2] }],
      },
      "at a slow processor, after its only holder has crashed": {
        protocol: { module: "./flood.mjs" },
        workload: once("5 s", "100 B"),
        faults: [slow(2, "x500000"), { at: "6 s", crash: 1 }],
      },
      "on a thin link, and then at a slow processor": {
        workload: once("5 s", "500 KiB"),
        faults: [degrade({ rate: "64 kbit/s" }), slow(3, "x200000", "15 s")],
      },
    }),
  )("while it waits %s", ([, fields]) => {
    const [{ missed, underWay, late }] = accountsOf(fields);
    expect([missed, underWay, late > 0]).toEqual([0, 0, true]);
  });

  test.for(
    Object.entries({
      "TCP dials again": { workload: once("10 s", "10 KiB"), faults: [{ ...degrade({ loss: "50 %" }), at: "9 s" }] },
      "TCP retransmits": { workload: once("15 s", "200 KiB"), faults: [{ ...degrade({ loss: "25 %" }), at: "9 s" }] },
      "the network loses hundreds of copies": {
        cluster: line(3),
        protocol: push("100 ms"),
        workload: once("10 s", "100 B"),
        faults: [degrade({ loss: "99.5 %" })],
      },
      "newer values are flooded over lossy links": {
        cluster: line(8),
        network: { ...network, loss: "20 %" },
        protocol: { module: "./flood.mjs" },
        workload: [{ ...once("15.5 s", "50 B")[0], every: "1 s" }],
      },
      "Consul has yet to push and pull": {
        duration: "60 s",
        cluster: { nodes: 12 },
        protocol: { preset: "consul-wan", retransmitMult: 1 },
        workload: burst(4, "500 ms", "100 B"),
      },
      "Serf has yet to reconnect": {
        duration: "85 s",
        cluster: { nodes: 8 },
        protocol: { preset: "consul-lan" },
        workload: once("20 s", "100 B"),
        faults: [{ at: "10 s", for: "70 s", partition: [["1-7"], [8]] }],
      },
    }),
  )("while %s", ([, fields]) => {
    expect(accountsOf({ ...fields, seeds: 6 })).toMatchObject(Array(6).fill({ missed: 0 }));
  });

  test("but one that nobody holds on its way is, although the link is never idle", () => {
    const [{ missed, underWay }] = accountsOf({
      protocol: { module: "./flood.mjs" },
      workload: [...once("5 s", "100 B"), { key: "load", from: 1, at: "7 s", every: "100 ms", size: "900 B" }],
      measure: { keys: "k" },
      faults: [degrade({ rate: "64 kbit/s" }), { at: "4 s", for: "2 s", linkDown: { between: [2, 3] } }],
    });
    expect([missed, underWay]).toEqual([2, 0]);
  });

  test.for([{}, { for: "2 s" }])("and so is one behind a cut (%j), although processors are never idle", (lasts) => {
    const [{ missed, underWay }] = accountsOf({
      protocol: { module: "./flood.mjs" },
      host: { processing: { message: "60 ms" } },
      workload: [...once("5 s", "100 B"), { key: "load", from: 4, at: "1 s", every: "50 ms", size: "10 B" }],
      measure: { keys: "k" },
      faults: [linkDown(2, 3, "4 s", lasts), { at: "6 s", for: "1 s", degrade: { between: [1, 2], latency: "x2" } }],
    });
    expect([missed, underWay]).toEqual([2, 0]);
  });
});

describe("where a thin link breaks connections", { tags: "slow" }, () => {
  const runsOf = (size: string, rate = "16 kbit/s") =>
    latestReportOf({
      seeds: 6,
      cluster: { nodes: 6 },
      network,
      workload: [{ key: "a", from: 1, at: "12 s", size }],
      faults: [{ at: "10 s", degrade: { between: [["1-3"], ["4-6"]], rate } }],
    }).runs;

  test.each(["8 kB", "13 kB"])("%s arrive, and the split does not last", (size) => {
    const runs = runsOf(size);
    expect(runs.some(({ measurements }) => measurements.isSplit)).toBe(true);
    for (const { metrics } of runs)
      expect(metrics).toMatchObject({ "dissemination.delivered": 1, "recovery.split": 0 });
  });

  test("a split that never heals is still one", () => {
    for (const { metrics } of runsOf("8 kB", "100 bit/s")) expect(metrics["recovery.split"]).toBeGreaterThan(0);
  });
});

describe("a module's timer", () => {
  /** Floods an update into a partition. `timer` may call `resend`. */
  const accountOf = (timer: string, at = 12) => {
    const code = `export default { name: "retry", start(host) {
      let held;
      const resend = () => held && host.neighbours.forEach((peer) => host.send(peer, held, { bytes: 100, items: [held] }));
      const every = (delay, act) => host.after(delay, () => { act(); every(delay, act); });
      ${timer};
      const publish = (item) => { held = item; resend(); };
      return { publish, receive(from, item) { if (!held) { host.deliver(item, from); publish(item); } } };
    } };`;
    const fields = {
      duration: `${at + 38} s`,
      cluster: line(6),
      protocol: { module: "./retry.mjs" },
      workload: [{ key: "a", from: 1, at: `${at} s`, size: "100 B" }],
      faults: [{ at: `${at - 2} s`, for: "5 s", partition: [["1-3"], ["4-6"]] }],
    };
    return latestReportOf(fields, { "retry.mjs": code }).measurements.dissemination.account;
  };

  test.for([
    ["is awaited", "every(180e9, resend)", 12, { done: 5 }],
    ["is awaited for minutes", "every(300e9, resend)", 12, { done: 5 }],
    ["is awaited if it last fired before the update", "every(300e9, resend)", 312, { done: 5 }],
    ["comes too late if it outlasts the wait", "every(3600e9, resend)", 12, { underWay: 0, missed: 3 }],
    ["hides no loss once it has fired in vain", "every(300e9, () => {})", 12, { missed: 3 }],
    ["hides no loss if it was cancelled", "host.after(3600e9, resend).cancel()", 12, { missed: 3 }],
  ] as const)("%s", ([, timer, at, account]) => {
    expect(accountOf(timer, at)).toMatchObject(account);
  });
});

describe("a cause", () => {
  const config = [{ key: "config", from: 2, every: "1 s", size: "64 B" }];
  const once = [{ key: "k", from: 1, at: "6 s", size: "64 B" }];
  const causeOf = (fields: object) => namedBy(latestReportOf(fields));
  const flood = { protocol: { module: "./flood.mjs" }, workload: once };
  const onlyTheMiss = { faults: [], nodes: [2], keys: ["k"], settings: [] };

  test.each(["cockroach-25.4", "./flood.mjs"])("is a star's crashed hub, and no lossy link beside it: %s", (name) => {
    const cause = causeOf({
      protocol: name.endsWith(".mjs") ? { module: name } : { preset: name },
      cluster: star(9),
      network: {
        sites: { names: ["eu", "us", "ap"], latency: "40 ms", within: "0.5 ms" },
        links: [{ between: ["us", "ap"], loss: "20 %" }],
      },
      workload: config,
      faults: [{ at: "20 s", crash: 1 }],
    });
    expect(cause).toMatchObject({ faults: [0], settings: [] });
  });

  test("is the fault on the way, of several", () => {
    const faults = [
      { at: "1 s", degrade: { between: [1, 2], latency: "x2" } },
      { at: "2 s", linkDown: { between: [1, 5] } },
      { at: "3 s", crash: 6 },
      { at: "5 s", for: "2 s", linkDown: { between: [3, 4] } },
    ];
    expect(causeOf({ ...flood, cluster: line(6), faults })).toMatchObject({ faults: [3], nodes: [4], keys: ["k"] });
  });

  test("is the copy that was lost before the node", () => {
    const faults = [lossy([2, 3], "99.999 %", "1 s")];
    expect(causeOf({ ...flood, cluster: line(5), faults })).toMatchObject({ faults: [0], nodes: [2, 3] });
  });

  test("is left out if nobody sent the update, whatever the settings", () => {
    const fields = {
      ...flood,
      protocol: { module: "./flood.mjs", options: { fanout: 0 } },
      cluster: { nodes: 4 },
      network: { sites: { latency: "1 ms" }, loss: "30 %" },
      faults: [
        { at: "1 s", slow: { node: 2, factor: "x2" } },
        { at: "1 s", linkDown: { between: [3, 4] } },
        { at: "1 s", degrade: { nodes: 2, loss: "10 %" } },
      ],
    };
    expect(causeOf(fields)).toEqual(onlyTheMiss);
  });

  test.for([
    ["line", 1, [{ at: "5 s", crash: 3 }], [1, 2]],
    ["star", 4, [{ at: "5 s", crash: 1 }], [2, 3, 5, 6]],
    ["line", 6, [{ at: "5 s", crash: 3 }], [1, 2]],
    ["ring", 1, [linkDown(3, 4, "4 s"), { at: "5 s", crash: [2, 6] }], [1, 3]],
  ] as const)("names the nodes outside the largest part: %s, from node %i", ([overlay, from, faults, nodes]) => {
    expect(causeOf({ cluster: { nodes: 6, overlay }, workload: [{ ...once[0], from }], faults }).nodes).toEqual(nodes);
  });

  test("is the cut in the update's direction", () => {
    const faults = [oneWayDown(4, 3, "1 s"), oneWayDown(3, 4, "5 s", { for: "2 s" })];
    expect(causeOf({ ...flood, cluster: line(5), faults })).toMatchObject({ faults: [1], nodes: [4] });
  });

  test("is the lost copy, and no cut that the update never got to", () => {
    const faults = [linkDown(1, 2, "5 s", { for: "3 s" }), lossy([4, 5], "99.999 %", "5 s", { for: "3 s" })];
    const workload = [{ ...once[0], from: 5 }];
    expect(causeOf({ ...flood, workload, cluster: line(5), faults })).toMatchObject({ faults: [1], nodes: [1, 4, 5] });
  });

  test.for([
    { at: "1 s", partition: { from: [3], to: [1, 2, "4-12"] } },
    { at: "25 s", partition: [[3], ["rest"]] },
    { at: "25 s", partition: [[1], ["rest"]] },
  ])("is left out for a rumour that died by itself, beside %j", (fault) => {
    const protocol = { module: "./flood.mjs", options: { fanout: 0 } };
    expect(causeOf({ protocol, workload: once, duration: "30 s", cluster: { nodes: 12 }, faults: [fault] })).toEqual(
      onlyTheMiss,
    );
  });

  test("of a split is the cut that has just ended, and no short pause behind it", () => {
    const faults = [oneWayDown(1, 2, "0 s", { for: "29.99 s" }), { at: "11 s", pause: 5, for: "2 s" }];
    const report = latestReportOf({ duration: "30 s", cluster: tree(8), network, workload: [], faults });
    expect(namedBy(report).faults).toEqual([0]);
  });

  test("is not given for a ring that converges around a cut link", { tags: "slow" }, () => {
    const report = latestReportOf({
      cluster: ring(30),
      network: { sites: { latency: "10 ms" } },
      workload: [{ key: "news", from: 1, every: "1 s", size: "100 B" }],
      faults: [{ at: "10 s", linkDown: { between: [1, 2] } }],
    });
    expect([report.metrics["dissemination.delivered"], whyUnconverged(report)]).toEqual([1, null]);
  });
});

describe("overlapping faults on a line", () => {
  /** For each fault: the most nodes that it cut off, for how many whole seconds, and those that it still does. */
  const cutOffBy = (...faults: object[]) =>
    cockroachReport(line(10), faults).measurements.faults.map(
      ({ impact: { cutOff } }) => cutOff && [cutOff.nodes, Math.round(cutOff.longest / 1e9), cutOff.atEnd],
    );

  test("a short cut has only its own nodes and time, and the cut of an unused link none", () => {
    expect(cutOffBy(linkDown(7, 8, "12 s"), linkDown(1, 2, "15 s", { for: "1 s" }), linkDown(2, 4, "20 s"))).toEqual([
      [3, 18, [8, 9, 10]],
      [1, 1, []],
      null,
    ]);
  });

  test("a cut that has ended leaves its nodes to the fault that still keeps them out", () => {
    expect(cutOffBy(linkDown(3, 4, "12 s", { for: "2 s" }), { at: "13 s", crash: 4 })).toEqual([
      [3, 2, []],
      [3, 16, [1, 2, 3]],
    ]);
  });

  test("a cut still counts when its smaller side has become the largest part", () => {
    expect(cutOffBy(linkDown(4, 5, "12 s"), { at: "20 s", crash: "8-10" })[0]).toEqual([4, 18, [5, 6, 7]]);
  });
});

test.for([
  [{ ttl: "3 s" }, [], { by: "expired", at: 15e9 }, { nodes: [2], settings: ["ttl"] }],
  [{}, [{ at: "16 s", crash: 1 }], { by: "originDown", at: 16e9 }, { nodes: [1, 2], settings: [] }],
] as const)("the cause says why an update did not outlast a partition: %j, %j", ([info, more, ended, named]) => {
  const faults = [{ at: "10 s", for: "10 s", partition: [[1], ["2-5"]] }, ...more];
  const report = cockroachReport(ring(5), faults, { workload: oneUpdate({ at: "12 s", ...info }) });
  expect(report.measurements.dissemination.account.misses[0].ended).toEqual(ended);
  expect(namedBy(report)).toMatchObject({ faults: [0], keys: ["k"], ...named });
});

test.for([
  ["0 s", ["recovery.split"], "150 s"],
  ["0 s", ["recovery.split"], "96 s"],
  ["3 min", [], "150 s"],
  ["3 min", [], "96 s"],
] as const)("with a rejoin every %s, views that end split have the defects %j", ([every, defects, duration]) => {
  const { runs, scenario, metrics } = floodReport({
    duration,
    protocol: { preset: "memberlist-lan", rejoinInterval: every },
    cluster: { nodes: 4 },
    faults: [{ at: "15 s", for: "80 s", partition: [["1-2"], ["3-4"]] }],
  });
  expect(metrics["membership.share"]).toBe(0.5);
  expect(defectsOf(runs, scenario).map(({ metric }) => metric)).toEqual(defects);
});

test("a rumour whose rounds wait for a slow processor spreads as in a longer run", () => {
  const deliveredIn = (duration: string) =>
    floodReport({
      duration,
      warmup: "3 s",
      seeds: [287],
      protocol: { module: "./rumour.mjs", options: { interval: "500 ms" } },
      cluster: ring(9),
      workload: [{ key: "a", from: 6, at: "9.5 s", size: "50 B" }],
      faults: [{ partition: [[1], ["2-9"]], at: "12 s", for: "1 s" }, slow(1, "x150000")],
    }).metrics["dissemination.delivered"];
  expect(deliveredIn("20 s")).toBe(deliveredIn("200 s"));
});

const small = (key: string, from: number, at: string, more = {}) => ({ key, from, at, size: "50 B", ...more });

test.for([
  [
    "a node redials behind its backlog",
    568,
    {
      protocol: cockroach,
      cluster: star(7),
      faults: [slow(3, "x200000", "13 s"), slow(1, "x200000", "9 s")],
      workload: [small("c", 7, "13.5 s"), small("b", 7, "3.5 s")],
    },
  ],
  [
    "a relay works through one long job after another",
    1000,
    {
      protocol: { preset: "cockroach-2.0" },
      cluster: { nodes: 7, overlay: barbellOf(7) },
      faults: [slow(7, "x500000", "15 s"), slow(3, "x250000", "15 s")],
      workload: [small("a", 1, "3.5 s", { every: "40 s" }), small("c", 7, "18.5 s")],
    },
  ],
] as const)("as many miss an update as in a longer run, where %s", { tags: "slow" }, ([, seed, fields]) => {
  const world = { ...fields, network: { ...network, loss: "20 %" }, warmup: "3 s", seeds: [seed] };
  const missedIn = (duration: string) =>
    floodReport({ ...world, duration }).measurements.dissemination.byKey.find(({ key }) => key === "c").deliveries
      .missed;
  expect(missedIn("20 s")).toBe(missedIn("200 s"));
});

test("a flood that only ever goes down a tree has lost what a cut dropped", () => {
  const { account } = floodReport({
    cluster: tree(15),
    workload: [{ key: "k:{seq}", from: 1, at: "10 s", every: "1 s", phase: "fixed", size: "100 B" }],
    faults: [linkDown(1, 2, "9 s", { for: "1.5 s" })],
  }).measurements.dissemination;
  expect(account).toMatchObject({ missed: 7, underWay: 0 });
});

describe("with rerouting, failed links", () => {
  const reportOn = (generate: string, faults: object[]) =>
    floodReport({
      cluster: line(4),
      network: { sites: { generate, count: 4, latency: "5 ms" }, reroute: "3 s" },
      faults,
    });
  const down = (a: number, b: number, at: string, more = {}) => linkDown(`site-${a}`, `site-${b}`, at, more);

  test.for([
    ["line", [down(2, 3, "4 s")]],
    ["ring", [down(2, 3, "4 s"), down(4, 1, "5 s")]],
    ["ring", [down(4, 1, "4 s"), down(2, 3, "4 s")]],
  ] as const)("that leave no detour split a %s: %j", ([generate, faults]) => {
    const { metrics, measurements } = reportOn(generate, faults);
    expect(metrics).toMatchObject({ connected: 0, "dissemination.delivered": 1 / 3 });
    expect(measurements.topology.cut).toMatchObject({ from: [expect.any(Number)], oneWay: [false] });
  });

  test("are drawn as cut only until packets take the detour", () => {
    const outcomes = ["5 s", "9 s"].map((at) => reportOn("ring", [down(4, 1, "3 s", { for: "1 s" }), down(2, 3, at)]));
    expect(outcomes.map(({ metrics }) => metrics.connected)).toEqual([1, 1]);
    expect(outcomes.map(({ measurements }) => measurements.topology.cut?.since)).toEqual([undefined, [9e9]]);
  });
});

test.each(["19 s", "20 s", "21 s"])("a catch-up ends with the write at 20 s in a run of %s", (duration) => {
  const { catchUp } = floodReport({
    duration,
    warmup: "5 s",
    cluster: ring(4),
    workload: [{ key: "k", from: 1, at: "5 s", every: "15 s", phase: "fixed", size: "100 B" }],
    faults: [{ crash: 2, at: "7 s", restart: "1 s" }],
  }).measurements.dissemination;
  expect(catchUp.max).toBeGreaterThan(12.004e9);
  expect(catchUp.max).toBeLessThan(12.01e9);
});

test("a cut that no datagram ran into is not blamed", () => {
  const silent = modules["flood.mjs"].replace("host.send(", "host.id !== 2 && host.send(");
  const fields = { ...flooding, cluster: line(3), faults: [linkDown(2, 3, "9 s", { for: "3 s" })] };
  const causeWith = (flood: string) => namedBy(latestReportOf(fields, { "flood.mjs": flood }));
  expect(causeWith(modules["flood.mjs"])).toMatchObject({ faults: [0], nodes: [3] });
  expect(causeWith(silent)).toMatchObject({ faults: [], nodes: [3] });
});

describe("a flood along a line", () => {
  const cluster = line(6);

  test.for([
    ["k", "50 s", 0],
    ["k:{seq}", "50 s", 4],
    ["k", "1 h", 4],
  ] as const)("of %s every %s misses %i deliveries after a short outage", ([key, every, missed]) => {
    const { measurements } = floodReport({
      cluster,
      workload: [{ key, from: 1, at: "10 s", every, phase: "fixed", size: "100 B" }],
      faults: [linkDown(2, 3, "9 s", { for: "2 s" })],
    });
    expect(measurements.dissemination.account).toMatchObject({ missed, underWay: 0 });
  });

  test("has the same cause for a lost packet with and without a later rolling restart", () => {
    const loss = lossy([4, 5], "99.9999 %", "9 s", { for: "2 s" });
    const [alone, restarted] = [[], [{ at: "20 s", crash: "2-6", each: "1 s", restart: "500 ms" }]].map((more) =>
      namedBy(floodReport({ cluster, faults: [loss, ...more] })),
    );
    expect(alone).toMatchObject({ faults: [0], nodes: [4, 5] });
    expect(restarted).toEqual(alone);
  });

  test("does not end connected behind a dead node", () => {
    expect(floodReport({ cluster, faults: [{ at: "9 s", crash: 5 }] }).metrics.connected).toBe(0);
  });

  test("blames the cut that dropped a delayed update, and not one that had healed", () => {
    const faults = [
      { at: "9 s", for: "12 s", pause: 2 },
      { at: "9 s", for: "3 s", partition: [["1-4"], ["5-6"]] },
      linkDown(4, 5, "20 s", { for: "5 s" }),
    ];
    expect(namedBy(floodReport({ cluster, faults })).faults).toEqual([2]);
  });

  test("has a link drawn as cut that drops only datagrams, unlike a protocol over TCP", () => {
    const faults = [{ at: "9 s", linkDown: { between: [2, 3], only: "udp" } }];
    const cutOf = (more: object) => floodReport({ cluster, faults, ...more }).measurements.topology.cut;
    expect([cutOf({}).since, cutOf({ protocol: cockroach })]).toEqual([[9e9], undefined]);
  });
});

test("a star whose hub is due back from churn is not broken", () => {
  const faults = [{ at: "15 s", churn: { every: "1 s", down: "80 s", nodes: [1], keep: 0 } }];
  const report = cockroachReport(star(5), faults, { duration: "90 s" });
  expect([report.metrics.connected, defectsIn(report)]).toEqual([1, []]);
});

test("a leaf's partition keeps all its updates, and none of the nodes that the hub cuts off", () => {
  const planned = [
    { at: "10 s", partition: [[8], ["1-7"]] },
    { at: "35 s", for: "2 s", pause: 1 },
  ];
  const workload = [{ key: "k", from: 2, every: "1 s", size: "100 B" }];
  const { faults, dissemination } = cockroachReport(star(8), planned, { duration: "60 s", workload }).measurements;
  expect(faults.map(({ impact }) => impact.cutOff.nodes)).toEqual([1, 5]);
  expect(faults[0].impact.spread.incomplete).toBe(dissemination.incomplete);
});

test("a harmless fault is not blamed for the updates that a later cut stops", () => {
  const planned = [skew(5, "100 ms", "18 s"), linkDown(4, 5, "20 s")];
  const workload = [{ key: "k", from: 1, every: "1 s", size: "100 B" }];
  const { faults } = cockroachReport(line(6), planned, { duration: "80 s", workload }).measurements;
  expect(faults[0].impact).toMatchObject({ detection: { time: null }, cutOff: null, spread: { recovered: null } });
});

test("under packet loss, heartbeats without the update do not end the wait for a repair", { tags: "slow" }, () => {
  const { runs } = floodReport({
    seeds: 20,
    protocol: { module: "./heartbeats.mjs" },
    cluster: line(2),
    network: { sites: { latency: "5 ms" }, loss: "60 %" },
  });
  for (const { measurements } of runs) {
    const { done, closedAt } = measurements.dissemination.account;
    expect(done === 1 || closedAt >= 300e9).toBe(true);
  }
});

describe("faults that recur until the end", () => {
  const lineReport = (fields: object) =>
    cockroachReport(line(6), [], { duration: "40 s", workload: oneUpdate({ at: "15 s" }), ...fields });
  const flapping = linkDown(3, 4, "10 s", { for: "9.999 s", every: "10 s" });
  const lostAndSplit = ["dissemination.delivered", "recovery.split"];
  const defectsWith = (fields: object) => defectsIn(lineReport(fields));

  test("do not let an update through by ending with the run", () => {
    expect(defectsWith({ faults: [flapping] })).toEqual(lostAndSplit);
    const inTurn = [2, 3].map((node) => crash(node, `${5 * node} s`, { restart: "6 s", every: "10 s" }));
    const protocol = { module: "./push-pull.mjs", options: { interval: "500 ms" } };
    expect(defectsWith({ protocol, faults: inTurn })).toContain("dissemination.delivered");
  });

  test("leave the time of a blocked update unfinished", () => {
    const { metrics, censored } = lineReport({ faults: [flapping] });
    expect(metrics["dissemination.t99.p50"]).toBe(25e9);
    expect(censored).toContain("dissemination.t99.p50");
  });

  test("lose an update for good if they leave no gap", () => {
    expect(defectsWith({ faults: [{ ...flapping, for: "10 s" }] })).toEqual(lostAndSplit);
  });

  const inTurns = (a: number, lasts: string) => [
    linkDown(3, 4, "20 s", { for: "5 s", every: "10 s" }),
    linkDown(a, a + 1, "25 s", { for: lasts, every: "10 s" }),
  ];
  test.for([
    // No single fault is permanent, so this split counts until its deadline.
    [inTurns(3, "5 s"), 16.8e9],
    // No dial falls into a gap of one second, but connections survive with two.
    [inTurns(3, "4 s"), 16.8e9],
    [inTurns(3, "3 s"), 0],
    [inTurns(1, "5 s"), 0],
    [[linkDown(5, 6, "20 s"), crash(6, "29 s", { restart: "2 s", every: "10 s" })], 20e9],
    [[crash(3, "16 s"), crash(6, "25 s", { restart: "1 s", every: "10 s" })], 24e9],
  ] as const)("count as a split only without a gap, and hide none: %j", ([faults, split]) => {
    expect(lineReport({ faults }).metrics["recovery.split"]).toBe(split);
  });

  test.for([{ times: 3 }, { until: "40 s" }])("end where the scenario says so: %j", (end) => {
    expect(defectsWith({ faults: [{ ...flapping, ...end }] })).toEqual([]);
  });

  test("lose an update that nobody sends again", () => {
    expect(defectsWith({ protocol: { module: "./flood.mjs" }, faults: [flapping] })).toEqual([
      "dissemination.delivered",
    ]);
  });

  test.for([
    linkDown(1, 2, "90 s", { for: "1.9 s", every: "2 s" }),
    { churn: { nodes: [2], every: "200 ms", down: "2 s", keep: 0 }, at: "90 s" },
  ])("delay an update exactly as in a longer run: %j", { tags: "slow" }, (fault) => {
    const fields = {
      cluster: line(3),
      protocol: { module: "./push.mjs", options: { interval: "410 ms" } },
      workload: oneUpdate({ at: "99.5 s" }),
      faults: [fault],
      seeds: 8,
    };
    const [short, long] = ["100 s", "200 s"].map((duration) => timesToAll(floodReport({ ...fields, duration })));
    expect(Math.max(...long)).toBeGreaterThan(4e9);
    // What they block for another whole run has only a lower bound.
    const capped = (times: number[]) => times.map((time) => Math.min(time, 100e9));
    expect(capped(short)).toEqual(capped(long));
  });
});

test("an update that goes down with its publisher is replaced by the next one, even after the end", () => {
  const fields = {
    cluster: line(3),
    faults: [linkDown(1, 2, "19 s", { for: "2 s" }), { at: "22 s", crash: 1, restart: "2 s" }],
  };
  const delivered = (more: object) =>
    floodReport({ ...fields, workload: oneUpdate({ at: "20 s", ...more }) }).metrics["dissemination.delivered"];
  expect([delivered({}), delivered({ every: "15 s" })]).toEqual([0, 1]);
});

test("slowdowns that multiply beyond all virtual time stall their node", () => {
  const { metrics } = floodReport({ cluster: line(2), faults: [slow(2, "x900000"), slow(2, "x900000")] });
  expect(metrics["dissemination.delivered"]).toBe(0);
});

test("a crash loop off an update's way goes on while datagrams carry the update, as in a longer run", () => {
  const fields = {
    cluster: { nodes: 6 },
    protocol: { module: "./push.mjs", options: { interval: "410 ms" } },
    workload: oneUpdate({ at: "11.9 s" }),
    faults: [{ at: "10.3 s", every: "1 s", crash: 2, restart: "500 ms" }],
    seeds: 6,
  };
  const [short, long] = ["12 s", "30 s"].map((duration) => timesToAll(floodReport({ ...fields, duration })));
  expect(short).toEqual(long);
});

test("a split that a long-lived sentinel hides heals as in a longer run", { tags: "slow" }, () => {
  const fields = {
    protocol: { preset: "cockroach-2.0" },
    cluster: { nodes: 10 },
    faults: [{ at: "8 s", for: "30 s", partition: [["1-5"], ["6-10"]] }],
    seeds: 3,
  };
  const [short, long] = ["60 s", "300 s"].map((duration) => floodReport({ ...fields, duration }));
  expect(timesToAll(short)).toEqual(timesToAll(long));
  expect(defectsIn(short)).toEqual([]);
});

describe("a line with lasting connections", () => {
  const lineReport = (nodes: number, ...faults: object[]) => cockroachReport(line(nodes), faults, { duration: "40 s" });

  test("is split if its relay is never up for a whole handshake, and not if it reconnects each time", () => {
    const [split, whole] = ["4995 ms", "1 s"].map((restart) =>
      lineReport(3, { at: "15 s", every: "5 s", crash: 2, restart }),
    );
    expect(defectsIn(split)).toEqual(["recovery.split"]);
    expect(namedBy(split).faults).toEqual([0]);
    expect(defectsIn(whole)).toEqual([]);
  });

  test("is not broken if its relay has only just returned, and the cause says how long ago", () => {
    const report = lineReport(3, { at: "35 s", crash: 2, restart: "4995 ms" });
    expect([defectsIn(report), namedBy(report).faults]).toEqual([[], [0]]);
    expect(whyUnconverged(report)).toContain(" 5 ms ");
  });

  test("blames a split on the first crash that leaves no path", () => {
    expect(namedBy(lineReport(10, { at: "15 s", crash: 5 }, { at: "25 s", crash: 9 })).faults).toEqual([0]);
  });

  test("charges a cut-off node only to the simultaneous fault beside it", () => {
    const { faults } = lineReport(5, linkDown(4, 5, "15 s"), { at: "15 s", crash: 1 }).measurements;
    expect(faults.map(({ impact }) => impact.cutOff?.atEnd)).toEqual([[5], undefined]);
  });
});

test("a missed deadline names the fault that held the update up", () => {
  const faults = [{ at: "9.9 s", for: "2 s", partition: [[3], [1, 2]] }];
  const report = cockroachReport({ nodes: 3 }, faults, { duration: "14 s", measure: { deadline: "1 s" } });
  expect(namedBy(report)).toEqual({ faults: [0], nodes: [3], keys: ["k"], settings: ["measure.deadline"] });
  expect(defectsOf(report.runs, report.scenario)[0].words).toMatch(/every node in time$/);
});

test("a crash loop goes on until a key is rewritten, as in a longer run", () => {
  const missedIn = (duration: string) =>
    floodReport({
      duration,
      warmup: "3 s",
      seeds: [9],
      measure: { to: "20 s" },
      protocol: { module: "./rumour.mjs", options: { interval: "500 ms" } },
      cluster: ring(9),
      workload: [{ key: "a", from: 1, at: "13.5 s", size: "50 B", every: "40 s" }],
      faults: [crash(5, "7 s", { restart: "2500 ms", every: "5 s" }), { partition: [["1-8"], [9]], at: "5 s" }],
    }).runs[0].measurements.dissemination.account.missed;
  expect(missedIn("20 s")).toBe(missedIn("200 s"));
});

describe("on a line of four", () => {
  const halves = { partition: [["1-2"], ["3-4"]] };
  const lineReport = (faults: object[], update = {}) =>
    cockroachReport(line(4), faults, { workload: oneUpdate(update) });

  test("a recurring heal ends the last partition, as `for` does", () => {
    const partition = { ...halves, at: "10 s", every: "15 s" };
    const [healed, timed] = [
      [partition, { heal: "all", at: "18 s", every: "15 s" }],
      [{ ...partition, for: "8 s" }],
    ].map((faults) => lineReport(faults, { at: "27 s" }).runs[0].metrics);
    expect(healed["dissemination.delivered"]).toBe(1);
    expect(healed["dissemination.t100.max"]).toBe(timed["dissemination.t100.max"]);
  });

  test("a cut after the update is drawn only if it is permanent", () => {
    const cutBy = (more: object) => lineReport([{ ...halves, at: "25 s", ...more }]).measurements.topology.cut?.since;
    expect([cutBy({}), cutBy({ at: "15 s", every: "10 s", for: "6 s" })]).toEqual([[25e9], undefined]);
  });

  test("of two faults that an update meets at once, the longer one is to blame", () => {
    const faults = [
      { pause: 2, at: "8 s", for: "3 s" },
      { partition: [[1], ["2-4"]], at: "9 s", for: "5 s" },
      { crash: 1, at: "12 s", restart: "5 s" },
    ];
    expect(namedBy(lineReport(faults)).faults).toEqual([1]);
  });

  describe.each([
    ["a receiver's", { node: 3, offset: "1 h" }, 1],
    ["a relay's", { node: 3, offset: "1 h" }, 4],
    ["the origin's", { node: 3, offset: "-1 h" }, 3],
  ])("only %s clock is blamed for what it lets expire", (_, clock, from) => {
    test.each([
      { pause: 3, at: "9 s", for: "2 s" },
      slow(3, "x2", "2 s"),
      skew(3, "2 s", "2 s"),
      skew(2, "1 ms", "2 s"),
    ])("beside %j", (harmless) => {
      const { faults, dissemination } = lineReport([harmless, { clock, at: "5 s" }], { ttl: "3 s", from }).measurements;
      expect(dissemination.account.misses[0].faults.map((index) => faults[index].from)).toEqual([5e9]);
    });
  });

  test("a clock that is set right too late lets an update expire", () => {
    const faults = [skew(3, "1 h", "5 s", { for: "20 s" })];
    expect(namedBy(lineReport(faults, { ttl: "10 s" }))).toMatchObject({ faults: [0], nodes: [3], settings: ["ttl"] });
  });

  test("a clock that is set right behind a lasting partition is not to blame", () => {
    const faults = [skew(3, "1 h", "5 s", { for: "6 s" }), { ...halves, at: "9 s" }];
    expect(namedBy(lineReport(faults, { ttl: "10 s" })).faults).toEqual([1]);
  });

  test("a recurring pause is not blamed for a crash during one of its repetitions", () => {
    const faults = [{ pause: 3, at: "7 s", every: "10 s", for: "2 s" }, crash(3, "27.5 s", { restart: "1 s" })];
    expect(namedBy(lineReport(faults))).toBeNull();
  });

  test("two clocks that let an update expire only together are both to blame", () => {
    const faults = [skew(1, "-3 s", "0 s"), skew(2, "1 ms", "0 s"), skew(4, "3 s", "0 s")];
    expect(namedBy(lineReport(faults, { ttl: "5 s" })).faults).toEqual([0, 2]);
  });

  test("a fault from the start cuts nodes off only if it does more than coincide with their joining", () => {
    const cutOffBy = (fault: object) => lineReport([{ ...fault, at: "0 s" }]).measurements.faults[0].impact.cutOff;
    expect(cutOffBy({ slow: { node: 2, factor: "x2" } })).toBeNull();
    expect(cutOffBy({ ...halves, for: "5 s" }).longest).toBeGreaterThan(4e9);
    expect(cutOffBy({ degrade: { between: [3, 4], latency: "x1000" } }).atEnd).toEqual([4]);
  });

  test("a node that fetches an update again after each restart counts as one delivery", () => {
    const faults = [linkDown(3, 4, "5 s"), { crash: 3, at: "12 s", restart: "1 s", every: "4 s", times: 3 }];
    expect(lineReport(faults).measurements.dissemination.account).toMatchObject({ owed: 3, done: 2, missed: 1 });
  });

  test("a lasting delay does not clear a passing one, and a clock delays nothing", () => {
    const faults = [
      { clock: { nodes: [1, 4], drift: "50 ppm" }, at: "1 s" },
      { degrade: { nodes: 4, latency: "x2" }, at: "2 s" },
      { slow: { node: 4, factor: "x100000" }, at: "8 s", for: "15 s" },
    ];
    expect(lineReport(faults, { ttl: "2 s" }).measurements.dissemination.account.misses[0].faults).toEqual([1, 2]);
  });

  test("a node that returns behind a cut is drawn as unreached, and one that stays away as down", () => {
    const downWith = (more: object) =>
      lineReport([{ crash: 4, at: "5 s", ...more }, linkDown(2, 3, "6 s")]).measurements.topology.update.down;
    expect([downWith({ restart: "10 s" }), downWith({})]).toEqual([[], [4]]);
  });
});

test("without links, the hops of an update that a fault cuts are drawn as cut", () => {
  const { cut } = reportOf({
    duration: "20 s",
    protocol: { preset: "memberlist-lan" },
    cluster: { nodes: 2 },
    workload: [{ key: "k", from: 1, at: "5 s", size: "64 B" }],
    faults: [{ linkDown: { nodes: [1, 2] }, at: "10 s" }],
  }).measurements.topology;
  expect(cut).toEqual({ from: [1], to: [2], since: [10e9], oneWay: [false] });
});

test("a cut that ended before an update got to it is not blamed", () => {
  const { misses } = floodReport({
    cluster: line(4),
    network: { sites: { latency: "2 s" } },
    workload: [{ key: "k", from: 1, at: "10 s", size: "100 B", ttl: "5 s" }],
    faults: [{ ...linkDown(3, 4, "9 s"), for: "2 s" }],
  }).measurements.dissemination.account;
  expect(misses.map(({ node, faults }) => [node, faults])).toEqual([[4, undefined]]);
});

describe("the cause of split views", () => {
  const causeOf = (duration: string, fault: object, protocol: object, fields = {}) =>
    namedBy(floodReport({ duration, protocol, cluster: { nodes: 6 }, faults: [{ at: "8 s", ...fault }], ...fields }));
  const halves = { partition: [["1-3"], ["4-6"]] };

  test("is a seed's restart, even one just before the end", () => {
    expect(
      causeOf("40 s", { crash: 1, restart: "31 s" }, { preset: "memberlist-lan" }, { workload: [] }),
    ).toMatchObject({ nodes: [1], settings: expect.arrayContaining(["cluster.join"]) });
  });

  test("is a recurring partition from its first time on", () => {
    expect(causeOf("40 s", { ...halves, for: "19.99 s", every: "20 s" }, { preset: "consul-lan" }).faults).toEqual([0]);
  });

  test("is no defect if they come together in extra time", () => {
    const faults = [{ ...halves, at: "0 s", for: "29 s" }];
    const report = floodReport({ protocol: { preset: "consul-lan" }, cluster: { nodes: 6 }, workload: [], faults });
    expect([defectsIn(report), namedBy(report).faults]).toEqual([[], [0]]);
  });

  test("is the partition alone if nodes rejoin", () => {
    const cause = causeOf("109 s", { ...halves, for: "100 s" }, { preset: "memberlist-lan", rejoinInterval: "30 s" });
    expect(cause).toMatchObject({ faults: [0], settings: [] });
  });
});

describe("a split at the end, under an endless fault,", () => {
  const splitIn = (preset: string, duration: string, faults: object[], more = {}) =>
    floodReport({ protocol: { preset, ...more }, duration, cluster: { nodes: 6 }, faults }).runs[0].metrics[
      "recovery.split"
    ];
  const hiccups = { pause: 2, at: "5 s", every: "10 s", for: "50 ms" };
  const halves = { partition: [["1-3"], ["4-6"]], at: "20 s" };

  test("does not last if connections come back while it recurs", () => {
    expect(splitIn("cockroach-2.0", "60 s", [{ crash: 1, at: "20 s", restart: "5 s" }, hiccups])).toBe(0);
  });

  test("does not last if views come together while it recurs", () => {
    const faults = [{ ...halves, for: "70 s" }, hiccups];
    expect(splitIn("memberlist-lan", "200 s", faults, { rejoinInterval: "300 s" })).toBe(0);
    expect(splitIn("memberlist-lan", "200 s", faults)).toBeGreaterThan(0);
  });

  test.for(["cockroach-2.0", "consul-lan"])("lasts in %s if it leaves no time for a handshake", (preset) => {
    expect(splitIn(preset, "300 s", [{ ...halves, every: "10 s", for: "9999 ms" }])).toBeGreaterThan(0);
  });
});

test("a permanent cut is timed as a split even if it loses updates, and one waiver allows both", () => {
  const fields = { cluster: line(6), faults: [linkDown(5, 6, "8 s")] };
  const { metrics, runs, scenario } = floodReport({
    ...fields,
    expect: { "dissemination.delivered": { min: "50 %" } },
  });
  expect(metrics).toMatchObject({ "recovery.split": 22e9, connected: 0 });
  expect(defectsOf(runs.map(withKindMetrics), scenario)).toEqual([]);
});

describe.each(["cockroach-25.4", "memberlist-lan"])("links that lose every packet, with %s", (preset) => {
  const sites = { names: ["a", "b", "c"], latency: "5 ms" };
  const towards = (...others: string[]) => others.map((other) => ({ between: ["a", other], loss: "100 %" }));
  const reportOn = (network: object, more = {}) =>
    floodReport({ protocol: { preset }, cluster: { nodes: 3 }, network, ...more });

  /** The cause names the setting, these sites first, and only these faults. */
  function expectDeadRoute(report, ends: readonly string[], faults: number[] = []) {
    expect(namedBy(report)).toMatchObject({ faults, settings: ["loss", "network"] });
    const [, detail] = whyUnconverged(report).split(": ");
    expect(detail.match(/\b[abc]\b/g).slice(0, 2)).toEqual(ends);
  }

  test.for([{ loss: "100 %" }, { links: towards("b", "c") }])("are the cause, and no reason to wait: %j", (network) => {
    const report = reportOn({ sites, ...network });
    expect(report.metrics["dissemination.undecided"] ?? 0).toBe(0);
    expect(report.metrics["dissemination.delivered"]).toBe(0);
    expectDeadRoute(report, ["a", "b"]);
  });

  test.for([
    ["c", "a"],
    ["a", "c"],
  ])("are no reason to wait if they lose only from %s to %s", ([from, to]) => {
    const report = reportOn({ sites, links: [{ from, to, loss: "100 %" }] });
    expect(report.metrics["dissemination.undecided"] ?? 0).toBe(0);
    expectDeadRoute(report, [from, to]);
  });

  const deadAt = (between: string[], faults: object[], overlay?: string) =>
    reportOn({ sites, links: [{ between, loss: "100 %" }] }, { cluster: { nodes: 3, overlay }, faults });

  test.for([
    { at: "1 s", for: "5 s", partition: [["a"], ["b", "c"]] },
    { at: "5 s", for: "1 s", pause: 3 },
  ])("stay the cause beside a fault that passes: %j", (fault) => {
    expectDeadRoute(deadAt(["a", "c"], [fault]), ["a", "c"]);
  });

  test("share the blame with a crash that takes away the way around", () => {
    expectDeadRoute(deadAt(["b", "c"], [{ at: "5 s", crash: 1 }], "ring"), ["b", "c"], [0]);
  });

  test("are not blamed for a partition that cuts them too", () => {
    const report = deadAt(["b", "c"], [{ at: "5 s", partition: [["a", "b"], ["c"]] }], "ring");
    expect(namedBy(report)).toMatchObject({ faults: [0], settings: [] });
  });

  test("are not blamed for a node that is too far away to join", () => {
    const far = ["a", "b", "c"].map((site) => ({ between: [site, "d"], latency: "30 s" }));
    const links = [{ between: ["b", "c"], loss: "100 %" }, ...far];
    const cluster = { nodes: 4, join: { nodes: [1, 2, 3] } };
    const report = reportOn({ sites: { ...sites, names: ["a", "b", "c", "d"] }, links }, { cluster });
    expect(report.metrics["membership.time"]).toBeNull();
    expect(namedBy(report).settings).not.toContain("loss");
  });

  test("lose no update that can take another way", () => {
    const report = reportOn({ sites, links: [{ between: ["b", "c"], loss: "100 %" }] });
    expect([report.metrics["dissemination.delivered"], whyUnconverged(report)]).toEqual([1, null]);
  });
});

const effectsIn = ({ runs }) => formatImpact([runs[0].measurements.faults]).effects.join("; ");
const ringOfSix = { protocol: cockroach, cluster: ring(6) };

test.for([
  { at: "5 s", degrade: { between: ["eu", "us"], latency: "x3" } },
  { at: "5 s", for: "5 s", partition: [["eu"], ["us"]] },
])("a fault is not charged with the nodes and updates behind a dead link: %j", (fault) => {
  const report = floodReport({
    ...ringOfSix,
    network: { sites: { names: ["eu", "us"], latency: "20 ms" }, links: [{ between: ["eu", "us"], loss: "100 %" }] },
    workload: [{ key: "load:{node}", from: "all", every: "1 s", size: "64 B" }],
    faults: [fault],
  });
  expect(report.metrics["dissemination.delivered"]).toBeLessThan(0.5);
  expect(effectsIn(report)).toContain("no live node cut off");
  expect(effectsIn(report)).not.toMatch(/did not recover|incomplete/);
});

test.for([
  ["20 s", "the workload grew in between"],
  ["0 s", "traffic recovered"],
])("a fault at 15 s is not charged with the traffic of a workload from %s", ([at, outcome]) => {
  const report = floodReport({
    ...ringOfSix,
    duration: "50 s",
    workload: [{ key: "load:{node}", from: "all", at, every: "1 s", size: "64 B" }],
    faults: [{ at: "15 s", for: "1 s", slow: { node: 2, factor: "x2" } }],
  });
  expect(effectsIn(report)).toContain(outcome);
});

test("a verdict says if its value pools kinds of key that have their own rows", () => {
  const report = floodReport({
    ...ringOfSix,
    duration: "5 s",
    workload: [
      { key: "load:{node}", from: "all", every: "1 s", size: "64 B" },
      { key: "config", from: 1, size: "10 KiB" },
    ],
    expect: {
      "bytes per update": { max: "1 MiB" },
      "bytes per update, config": { max: "1 MiB" },
      delivered: { min: "100 %" },
    },
  });
  const verdicts = allVerdicts(report.scenario, report.runs);
  const pooled = verdicts.filter(({ finding }) => finding.includes("all kinds of key"));
  expect([verdicts.length, ...pooled.map(({ subject }) => subject)]).toEqual([3, "bytes.wirePerUpdate from 1 s"]);
});
