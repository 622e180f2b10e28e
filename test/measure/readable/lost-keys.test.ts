import { describe, expect, test } from "vitest";
import { metricOf, Simulation } from "../../../src/index.ts";
import { withKindMetrics } from "../../../src/measure/metrics/kind-metrics.ts";
import { allowanceAdvice, defectsOf } from "../../../src/report/health/defect.ts";
import { whyUnconverged } from "../../../src/report/run/causes/causes.ts";
import { terminalSummary } from "../../../src/report/run/summary/terminal.ts";
import fc from "../../property.ts";
import { reportOf } from "../support.ts";

const slow = { tags: "slow" };
const config = { key: "config", size: "100 B", at: "5 s" };
const wipe = { crash: "all", at: "10 s", restart: "2 s" };
const twoCrash = { crash: [1, 2], at: "10 s" };
const rewritten = { workload: [{ ...config, every: "20 s" }] };
const rolling = {
  version: 2,
  cluster: { nodes: 3, overlay: "line" },
  workload: [{ key: "config", size: "100 B", from: 1 }],
  faults: [{ stop: "all", at: "10 s", each: "10 s", restart: "2 s" }],
  expect: { invariants: "converge" },
};
const wiped = { ...rolling, duration: "60 s", cluster: { nodes: 3 }, workload: [config], faults: [wipe] };

function outcomeOf(fields: object, files = {}) {
  const report = reportOf(fields, files);
  const defects = defectsOf(report.runs.map(withKindMetrics), report.scenario);
  return {
    report,
    defects,
    lost: report.metrics["readable.lost"],
    fails: report.measurements.invariants?.invariant === "durability",
    isBroken: defects.some(({ metric }) => metric === "readable.lost"),
  };
}

const [kept, judged, onlyCounted] = [
  { lost: 0, fails: false, isBroken: false },
  { lost: 1, fails: true, isBroken: true },
  { lost: 1, fails: false, isBroken: false },
];

test("a rolling restart that wipes a delivered key from every node loses it", slow, () => {
  const { report, defects, ...outcome } = outcomeOf(rolling);
  expect(outcome).toEqual(judged);
  expect(report.metrics).toMatchObject({ "dissemination.delivered": 1, "catchUp.max": null });
  const facts = 'no live node holds "config"; its last holder, node 3, went down at 30 s';
  expect(report.verdicts).toMatchObject([{ met: false, finding: `durability: ${facts}` }]);
  expect(whyUnconverged(report)).toBe(`Data was lost: ${facts} in the stop of node 3.`);
  expect(allowanceAdvice(defects)).toBe("if that is intended, add `expect: { readable.lost: { max: 3 } }`");
  expect(terminalSummary(report)).toMatch(/keys lost +1\n/);
});

test("a limit on lost keys judges them in place of `converge` and of health", slow, () => {
  const limited = (max: number) => outcomeOf({ ...rolling, expect: { ...rolling.expect, "readable.lost": { max } } });
  expect(limited(1)).toMatchObject({ ...onlyCounted, report: { verdicts: [{ met: true }, { met: true }] } });
  expect(limited(0).report.verdicts.filter(({ met }) => !met)).toMatchObject([{ metric: "readable.lost" }]);
});

test.for([
  ["cockroach-2.1", judged],
  ["cockroach-25.4", judged],
  ["gossipsim", judged],
  ["dskit", judged],
  ["memberlist-lan", onlyCounted],
  ["serf-lan", onlyCounted],
  ["consul-lan", onlyCounted],
] as const)("a crash of all nodes under %s", slow, ([protocol, outcome]) => {
  expect(outcomeOf({ ...wiped, protocol })).toMatchObject(outcome);
});

test.for([
  ["no fault", { faults: [] }, kept],
  ["a holder survives", { faults: [twoCrash] }, kept],
  ["nodes keep their memory", { faults: [{ ...wipe, memory: "kept" }] }, kept],
  ["the only holder is paused", { faults: [{ pause: 3, at: "9 s" }, twoCrash], expect: {} }, kept],
  ["the key would have expired", { workload: [{ ...config, ttl: "30 s" }] }, kept],
  ["the key would expire after the end", { workload: [{ ...config, ttl: "5 min" }] }, judged],
  ["the key is written again", rewritten, kept],
  ["the key is written again after the window", { ...rewritten, measure: { to: "15 s" } }, kept],
  ["the window ends before the loss", { measure: { to: "9 s" } }, judged],
  ["the window begins after the loss", { measure: { from: "20 s" } }, judged],
  [
    "other keys are measured",
    { workload: [config, { ...config, key: "load", every: "5 s" }], measure: { keys: ["load"] } },
    { ...kept, fails: true },
  ],
  ["no node is live at the end", { faults: [{ crash: "all", at: "10 s" }] }, { ...judged, isBroken: false }],
] as const)("%s", slow, ([, fields, outcome]) => {
  expect(outcomeOf({ ...wiped, ...fields })).toMatchObject(outcome);
});

test.for(["cockroach-25.4", "memberlist-lan"])(
  "no longer run is advised for keys that never left: %s",
  slow,
  (protocol) => {
    const { lost, report, defects } = outcomeOf({
      ...wiped,
      protocol,
      workload: [{ ...config, key: "e:{seq}", from: 2, at: "10 s", burst: { count: 5, spacing: "1 ms" } }],
      faults: [
        { partition: [[2], ["rest"]], at: "9 s", for: "2 s" },
        { crash: 2, at: "10.5 s" },
      ],
    });
    expect(lost).toBe(5);
    expect(whyUnconverged(report)).toContain(
      'no live node holds "e:1", "e:2", "e:3" and 2 more; the last holder of "e:1", node 2, went down at 10.5 s in the crash of node 2.',
    );
    expect(defects.map(({ metric }) => metric)).toContain("dissemination.delivered");
    expect(allowanceAdvice(defects)).not.toContain("longer");
  },
);

test("an application loses no key that it removed, or that was ephemeral", slow, () => {
  const app = `export default (node, host) => {
    // Only the first process writes. Virtual time begins at a multiple of 100 s.
    if (node.id !== 1 || host.now() % 100_000 > 10_000) return;
    for (const key of ["plain", "removed", "restored"]) node.addInfo(key, 1);
    for (const key of ["ephemeral", "made lasting"]) node.addInfo(key, 1, { ephemeral: true });
    node.addInfo("expired", 1, { ttl: "20 s" });
    for (const key of ["removed", "restored"]) node.removeInfo(key);
    for (const key of ["restored", "made lasting"]) node.addInfo(key, 2);
  };`;
  const { measurements } = reportOf({ ...wiped, workload: [{ module: "./app.mjs" }] }, { "app.mjs": app });
  expect(measurements.lostKeys?.count).toBe(3);
  expect(measurements.lostKeys?.first.map(({ key }) => key).sort()).toEqual(["made lasting", "plain", "restored"]);
});

describe("a module", () => {
  const source = (parts: readonly string[]) => `const disks = [];
  export default {
    name: "map",
    start(host) {
      const has = (part) => ${JSON.stringify(parts)}.includes(part);
      const map = has("disk") ? (disks[host.id] ??= new Map()) : new Map();
      if (has("state")) host.state(() => [...map.keys()]);
      if (has("recovery")) for (const item of map.values()) host.deliver(item, host.id);
      return {
        publish(item) {
          map.set(item.key, item);
          for (let to = 1; to <= host.nodes; to++) if (to !== host.id) host.send(to, item, { bytes: 200, items: [item] });
        },
        receive(from, item) {
          map.set(item.key, item);
          if (has("deliver")) host.deliver(item, from);
        },
      };
    },
  };`;

  test.for([
    [["deliver", "state"], judged],
    [["deliver"], onlyCounted],
    [["deliver", "disk", "recovery"], kept],
    [["deliver", "disk", "state"], kept],
    [["state"], { ...kept, lost: null }],
  ] as const)("with %j", slow, ([parts, outcome]) => {
    const fields = { ...wiped, protocol: { module: "./map.mjs" } };
    expect(outcomeOf(fields, { "map.mjs": source(parts) })).toMatchObject(outcome);
  });
});

test.for(["cockroach-2.1", "cockroach-25.4", "gossipsim"])(
  "the lost keys are those that `getInfo` finds on no live node: %s",
  slow,
  async (protocol) => {
    const ids = [1, 2, 3];
    const step = fc.record({
      action: fc.constantFrom("write", "write", "write briefly", "crash", "crash", "crash all", "restart", "isolate"),
      id: fc.constantFrom(...ids),
      key: fc.constantFrom("a", "b", "c", "d"),
      wait: fc.constantFrom("1 ms", "300 ms", "4 s"),
    });
    const counts = new Set<number>();
    const agrees = fc.property(fc.array(step, { minLength: 6, maxLength: 14 }), async (steps) => {
      const sim = await Simulation.start({ version: 2, protocol, nodes: 3, network: { latency: "5 ms" } }, { seed: 1 });
      await sim.advance("5 s");
      await sim.node(1).addInfo("first", 0);
      const [live, lasting] = [new Set(ids), new Set(["first"])];
      for (const { action, id, key, wait } of steps) {
        if (action === "write" && live.has(id)) {
          await sim.node(id).addInfo(key, 1);
          lasting.add(key);
        }
        if (action === "write briefly" && live.has(id)) await sim.node(id).addInfo(`brief ${key}`, 1, { ttl: "2 s" });
        if (action === "isolate") await sim.fault({ partition: [[id], ["rest"]], for: "2 s" });
        const victims = action === "crash all" ? [...live] : action === "crash" ? [id] : [];
        for (const victim of victims) if (live.delete(victim)) await sim.crash(victim);
        if (action === "restart" && !live.has(id)) {
          await sim.restart(id);
          live.add(id);
        }
        await sim.advance(wait);
      }
      await sim.advance("5 s");
      for (const key of [...lasting])
        for (const id of live) if ((await sim.node(id).getInfo(key)) !== undefined) lasting.delete(key);
      expect(metricOf(await sim.stop(), "readable.lost")).toBe(lasting.size);
      counts.add(lasting.size);
    });
    await fc.assert(agrees, { numRuns: 40 });
    expect(counts.size).toBeGreaterThan(2);
  },
);
