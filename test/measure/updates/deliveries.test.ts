import { describe, expect, test } from "vitest";
import { Simulation } from "../../../src/index.ts";
import { briefSummary } from "../../../src/report/run/summary/terminal.ts";
import { namedBy } from "../../report/run/causes/named.ts";
import { begin, measure, run } from "../../running.ts";
import { reportOf, scenarioOf } from "../support.ts";

const item = (more = {}) => ({ key: "x", from: 1, at: "1 s", size: "8 B", ...more });
/** Three nodes in a line, 100 ms apart. */
const line = (workload: object[], more = {}) =>
  reportOf({
    duration: "5 s",
    protocol: { module: "./flood.mjs" },
    cluster: { nodes: 3, overlay: "line" },
    network: { sites: { latency: "100 ms" } },
    workload,
    ...more,
  });
const accountOf = ({ measurements }) => measurements.dissemination.account;
const row = (report, label: string) =>
  new RegExp(`^ +(?:delivery +)?${label} +(.*)`, "m").exec(briefSummary(report, 1000, []))?.[1];
const app = (options: object, more = {}) =>
  reportOf({
    duration: "7 s",
    cluster: { nodes: 4, overlay: "star" },
    workload: [{ module: "./app.mjs", options }],
    ...more,
  });

describe("a run goes on", () => {
  test("until its last update has arrived, and hardly longer", () => {
    const report = line([item({ at: "4.95 s", every: "70 ms" })]);
    expect(accountOf(report)).toMatchObject({ owed: 2, done: 2, afterEnd: 2 });
    expect(report.metrics["dissemination.t100.max"] / 1e6).toBeCloseTo(200, 0);
    expect(accountOf(report).closedAt).toBeLessThan(5.17e9);
    expect([report.measurements.endTime, report.metrics["bytes.messages"]]).toEqual([5e9, 1]);
  });

  test.each([
    ["nothing is open", [item()], []],
    ["all that is open has expired", [item({ every: "1.3 s", ttl: "1 ms" })], []],
    ["no event is left", [item()], [{ linkDown: { nodes: 3 }, at: "0.5 s", for: "1 s" }]],
  ])("not at all if %s", (_, workload, faults) => {
    const account = accountOf(line(workload, { faults, measure: { deadline: "1 h" } }));
    expect(account).toMatchObject({ closedAt: 5e9, underWay: 0 });
  });

  test("only until the deadline if a partition never ends", () => {
    const faults = [{ partition: [[1], [2, 3]], at: "1 s" }];
    const { closedAt, deadline, underWay, inVain } = accountOf(line([item({ at: "2 s", every: "1.4 s" })], { faults }));
    expect([underWay, inVain]).toEqual([0, undefined]);
    expect([closedAt > 5e9 + deadline, closedAt < 5e9 + 120e9]).toEqual([true, true]);
  });

  test("so that a partition that heals just before the end loses nothing", () => {
    const faults = [{ partition: [[1], [2, 3]], at: "4.9 s", for: "90 ms" }];
    const report = line([item({ at: "4.95 s" })], { protocol: { preset: "cockroach-25.4" }, faults });
    expect(accountOf(report)).toMatchObject({ owed: 2, done: 2 });
  });

  test("without changing any other measurement", { tags: "slow" }, () => {
    for (const preset of ["cockroach-25.4", "memberlist-lan"]) {
      const scenario = scenarioOf({
        duration: "8 s",
        protocol: { preset },
        cluster: { nodes: 6 },
        network: { sites: { latency: "20 ms" }, host: { up: "200 kbit/s" } },
        workload: [item({ key: "k:{node}", from: "all", every: "200 ms", size: "300 B" })],
        faults: [
          { pause: 2, at: "6 s" },
          { crash: 3, at: "7 s", restart: "0.99 s" },
        ],
        expect: { invariants: "hold" },
      });
      const [drained, stopped] = [measure(scenario), measure(scenario)];
      run(scenario, { seed: 1, probes: drained.probes });
      const { scheduler, finish } = begin(scenario, { seed: 1, probes: stopped.probes });
      scheduler.run(scenario.duration);
      finish();
      // How many updates a fault left incomplete, and so failed to recover, is a part of the account.
      const uncounted = ({ impact, ...fault }) => ({
        ...fault,
        ...impact,
        spread: { ...impact.spread, incomplete: 0, recovered: impact.spread.recovered === true },
      });
      const perUpdate = { perUpdate: 0, byKind: 0 };
      const rest = ({ measurements, fingerprint }) => [
        fingerprint(),
        {
          ...measurements(),
          faults: measurements().faults.map(uncounted),
          dissemination: 0,
          aroundFaults: { ...measurements().aroundFaults, slowestUpdate: 0, backlog: 0 },
          // An update's cost covers the same time as its deliveries.
          bytes: { ...measurements().bytes, costs: { ...measurements().bytes.costs, ...perUpdate } },
          bound: 0,
          topology: measurements().topology.update.publishedAt,
          workload: measurements().workload.updates,
        },
      ];
      expect(rest(drained)).toEqual(rest(stopped));
      expect(drained.measurements().dissemination.account.closedAt).toBeGreaterThan(9e9);
    }
  });

  test("and so finds what a much longer run finds", () => {
    const fields = {
      cluster: { nodes: 25, overlay: "tree" },
      network: { sites: { latency: "100 ms" }, loss: "3 %" },
      expect: { "dissemination.delivered": { min: "99 %" } },
    };
    for (const duration of ["1.1 s", "30 s", "120 s"]) {
      const report = line([item({ key: "m:{node}", from: "all" })], { ...fields, duration });
      expect([accountOf(report), report.verdicts[0].met]).toMatchObject([{ done: 553, missed: 47 }, false]);
    }
  });

  test("so that a small fanout shows its losses: s = 1 − exp(−2 s) gives 80 %", { tags: "slow" }, () => {
    const { metrics } = line([item({ key: "m:{node}", from: "all" })], { cluster: { nodes: 60 } });
    expect(metrics["dissemination.delivered"]).toBeCloseTo(0.8, 1);
  });
});

describe("deliveries stay undecided, and the result says so,", () => {
  test("after Simulation.stop", async () => {
    const sim = await Simulation.start({ cluster: { nodes: 3 }, network: { sites: { latency: "5 ms" } } });
    await sim.advance("5 s");
    await sim.node(1).addInfo("x", 1);
    expect(row(await sim.report(), "undecided")).toMatch(/^2 of 2 deliveries undecided: the run was stopped/);
  });

  test("if the user's code fails after the end", () => {
    const protocol = { module: "./flood.mjs", options: { failsAt: "5 s" } };
    expect(row(line([item({ at: "4.95 s" })], { protocol }), "undecided")).toMatch(/^1 of 2 .*out of data/);
  });

  test("if the deadline is too far away, and then meet no limit on delivery", () => {
    const report = line([item({ key: "m:{seq}", every: "3 s" })], {
      faults: [{ linkDown: { nodes: 3 }, at: "0.5 s", for: "1 s" }],
      measure: { deadline: "1 h" },
      expect: { "dissemination.delivered": { min: "100 %" }, "dissemination.incomplete": { max: 0 } },
    });
    expect(row(report, "undecided")).toMatch(/^1 of 4 .*2 min after the end/);
    expect(report.verdicts.map(({ met }) => met)).toEqual([false, false]);
  });
});

describe("a value is not delivered", () => {
  test("where it has expired on the way", () => {
    expect(accountOf(line([item({ ttl: "150 ms" })]))).toMatchObject({ done: 1, missed: 1 });
    const report = app({ ttl: 1 });
    expect(accountOf(report)).toMatchObject({ done: 0, missed: 3 * 4 * 3 });
    expect(namedBy(report).settings).toEqual(["ttl"]);
  });

  test("where the receiver's clock says that it has", () => {
    const faults = [{ clock: { node: 3, offset: "5 s" }, at: "2 s" }];
    const report = line([item({ at: "3 s", ttl: "4 s" })], { protocol: { preset: "cockroach-25.4" }, faults });
    expect(accountOf(report)).toMatchObject({ done: 1, misses: [{ reason: "expired", node: 3 }] });
  });

  test("by a newer one that comes after its expiry", () => {
    const faults = [{ partition: [[1, 2], [3]], at: "0.5 s", for: "2 s" }];
    // Node 3 gets the value of 3 s, which is in time for that of 2 s but not for that of 1 s.
    expect(accountOf(line([item({ every: "1 s", ttl: "1.5 s" })], { faults }))).toMatchObject({ done: 9, missed: 1 });
  });

  test.each(["memberlist-lan", "cockroach-25.4"])("by a writer beyond a partition, with %s", (preset) => {
    const { metrics } = reportOf({
      duration: "8 s",
      protocol: { preset },
      cluster: { nodes: 4, start: { order: "ids" }, overlay: "full-mesh" },
      workload: [item({ from: [1, 3], at: "4.5 s", every: "1 s" })],
      faults: [{ at: "3 s", partition: [["1-2"], ["3-4"]] }],
    });
    expect(metrics["dissemination.delivered"]).toBe(1 / 3);
  });

  test("by an earlier write that a wrong clock lets win, and the summary says so", () => {
    const report = line([item({ at: "3 s" }), item({ from: 3, at: "3.05 s", size: "9 B" })], {
      protocol: { preset: "cockroach-25.4" },
      faults: [{ clock: { node: 3, offset: "-1 s" }, at: "0 s" }],
    });
    expect(accountOf(report)).toMatchObject({ done: 2, outranked: 2 });
    expect(row(report, "conflicts")).toContain("a clock that was ahead");
  });

  test("by other writers of a protocol that sends nothing", () => {
    const more = { protocol: { module: "./flood.mjs", options: { fanout: 0 } }, cluster: { nodes: 3 } };
    expect(line([item({ from: "all", every: "1 s" })], more).metrics["dissemination.delivered"]).toBe(0);
  });

  test("if its node never joins, and so holds it back", () => {
    const more = {
      cluster: { nodes: 3, join: "first", start: { within: "0 s", ids: "at-start" } },
      faults: [{ partition: [[1, 2], [3]], at: "0 s" }],
    };
    expect(accountOf(app({ atStart: true }, more))).toMatchObject({ done: 2, missed: 4 });
  });
});

test("datagrams that a buffer drops count no further than the link could carry them, however long the run", () => {
  const burst = [item({ key: "m:{seq}", size: "972 B", burst: { count: 100, spacing: "0 s" } })];
  const network = { sites: { latency: "1 ms" }, host: { up: "100 kbit/s" }, buffer: "10 kB" };
  for (const duration of ["3 s", "20 s"]) {
    const { metrics } = line(burst, { duration, network, cluster: { nodes: 2, overlay: "line" } });
    expect([metrics["bytes.wire"], metrics["dissemination.delivered"]]).toEqual([100_000 / 8, 0.1]);
  }
});

test("a concurrent write stands in for an update once it has replaced it somewhere", () => {
  // Node 2 gets the first value at 1.1 s and the second at 1.15 s; node 3 never takes the first.
  const report = line([item(), item({ from: 3, at: "1.05 s" })]);
  expect(accountOf(report)).toMatchObject({ owed: 4, done: 4 });
  const { min, max } = report.measurements.dissemination.t100;
  expect([min, max].map((time) => Math.round(time / 1e6))).toEqual([150, 200]);
});

test("messages lose what values only have overtaken, and the summary tells them apart", { tags: "slow" }, () => {
  const fields = {
    duration: "20 s",
    cluster: { nodes: 15, overlay: "tree" },
    network: { sites: { latency: "10 ms" }, loss: "10 %" },
  };
  const [values, messages] = ["m:{node}", "m:{node}:{seq}"].map((key) =>
    line([item({ key, from: "all", every: "500 ms" })], fields),
  );
  // The mean of 0.9 ** distance over the pairs of this tree is 0.70.
  expect(messages.metrics["dissemination.delivered"]).toBeCloseTo(0.7, 1);
  expect(row(values, "skipped")).toMatch(/^(2[6-9]|3[0-3])\S* % .*\{seq\}/);
  expect(row(messages, "skipped")).toBeUndefined();
});
