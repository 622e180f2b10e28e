import { describe, expect, onTestFinished, test, vi } from "vitest";
import { InfoStore } from "../../../src/gossip/store/infostore.ts";
import {
  type GossipPolicy,
  loadScenario,
  metricOf,
  type NodeFacts,
  type Policy,
  parseScenario,
  simulate,
} from "../../../src/index.ts";
import { Gossip } from "../../../src/node/index.ts";
import { whyUnconverged } from "../../../src/report/run/causes/causes.ts";
import { buildReport } from "../../../src/report/run/report.ts";
import { triedCost } from "../../../src/runner/cost/cost-trial.ts";
import fc, { cases } from "../../property.ts";
import { isRelease } from "../../tier.ts";

const regions = (...set: string[]) =>
  loadScenario("scenarios/regional-policy.yaml", { set: ["expect=", "faults=", "measure=", "duration=18s", ...set] });

describe("the regional policy", () => {
  test("is faster than the shipped one, with a fraction of the bytes between regions and no duplicates", () => {
    const [shipped, regional] = ["shipped", "regional"].map((policy) =>
      simulate(regions(`protocol.policy=${policy}`, "measure={ from: 7 s, to: 17 s }")),
    );
    const ratio = (name: Parameters<typeof metricOf>[1]) => metricOf(regional!, name) / metricOf(shipped!, name);
    expect(metricOf(regional!, "dissemination.t100.p50")).toBeLessThan(1.6 * metricOf(regional!, "bound.time"));
    expect(ratio("dissemination.t100.p50")).toBeLessThan(0.7);
    expect(ratio("bytes.crossSite")).toBeLessThan(0.15);
    expect(metricOf(regional!, "bound.overhead")).toBeLessThan(1.15);
    expect(metricOf(regional!, "redundancy")).toBe(0);
  });

  test.each([
    ["a root and its stand-in lose power", "powerOff: [11, 12]"],
    ["two regions cannot reach each other", "partition: [[east], [europe]]"],
  ])("delays nothing by more than 2.5 s when %s", (_, fault) => {
    const run = simulate(regions(`faults=[{ at: 8 s, ${fault} }]`, "measure={ from: 7 s, to: 14 s }"));
    expect(metricOf(run, "dissemination.t100.max")).toBeLessThan(2.5e9);
  });

  test("holds one region together while a root and its eldest child cannot reach each other", () => {
    const set = ["cluster.nodes=9", "cluster.placement=east", "faults=[{ at: 3 s, partition: [[1], [2]] }]"];
    expect(
      metricOf(simulate(regions(...set, "measure={ from: 2 s, to: 15 s }")), "dissemination.t100.max"),
    ).toBeLessThan(2e9);
  });

  test("stops dialling in a cluster without a sentinel", () => {
    const { metrics } = simulate(
      regions("cluster.nodes=9", "workload=[]", "cluster.autoSentinel=false", "measure={ from: 8 s, to: 18 s }"),
    );
    expect([metrics["membership.share"], metrics["connections.opened"]]).toEqual([1, 0]);
  });

  test("keeps the invariants while nodes get their ids, and these notice an info that overtakes another", () => {
    const scenario = regions(
      "cluster.nodes=9",
      "cluster.join={ random: 4 }",
      "duration=8s",
      "expect={ invariants: hold }",
    );
    expect(simulate(scenario).measurements.invariants).toBeNull();
    const { deltaOf } = InfoStore.prototype;
    const spy = vi.spyOn(InfoStore.prototype, "deltaOf").mockImplementation(function (this: InfoStore, keys) {
      return deltaOf.call(this, keys.length > 1 ? keys.slice(1) : keys);
    });
    onTestFinished(() => spy.mockRestore());
    expect(simulate(scenario).measurements.invariants?.invariant).toBe("deltas lack nothing");
  });

  test("is taken up by an upgrade, and dropped by a rollback", () => {
    const change = (policy: string, at: number) =>
      `{ upgrade: { to: 25.4, policy: ${policy} }, at: ${at} s, each: 100 ms, drain: 0 s, restart: 100 ms }`;
    const set = ["cluster.nodes=9", "duration=36s", `faults=[${change("regional", 2)}, ${change("shipped", 24)}]`];
    const stampsIn = (from: number) => {
      const run = simulate(regions(...set, "protocol.policy=", `measure={ from: ${from} s, to: ${from + 5} s }`));
      return run.metrics["messages.response-delta"]! / run.metrics["bytes.stamps"]!;
    };
    expect(stampsIn(18)).toBeGreaterThan(2 * stampsIn(30));
  });

  test("links real nodes, also to one with the shipped policy", async () => {
    const dialled: string[] = [];
    const first = await Gossip.start({ id: 1, policy: "regional", locality: "region=a" });
    const join = [first.address];
    const second = await Gossip.start({ id: 2, join, policy: "regional", locality: "region=b" });
    const third = await Gossip.start({
      id: 3,
      join,
      policy: "regional",
      locality: "region=b",
      log: (_, event, details) => void (event === "culled" && dialled.push(`dropped ${details?.peerId}`)),
    });
    const nodes = [first, second, third, await Gossip.start({ id: 4, join })];
    try {
      await expect.poll(() => dialled).toContain("dropped 1");
      third.addInfo("news", "from b");
      await expect.poll(() => nodes.filter((node) => node.getInfo("news") !== undefined)).toHaveLength(4);
    } finally {
      await Promise.all(nodes.map((node) => node.stop()));
    }
  });
});

describe("a scenario", () => {
  test("has no trace of the shipped policy, so that naming it changes no digest", () => {
    expect(regions("protocol.policy=shipped").protocol).toStrictEqual(regions("protocol.policy=").protocol);
  });

  test.each([
    ["protocol.policy=regonal", /expected shipped, regional or custom/],
    ["protocol.rootDelay=2s", /rootDelay.*at most 1 s/],
    ["cluster.overlay=ring", /a fixed overlay is a policy itself/],
    ["cluster.descriptors=false", /builds its overlay from descriptors/],
    ["protocol.policy={ module: notes.txt }", /expected a JavaScript or TypeScript file/],
  ])("refuses %s", (set, message) => {
    expect(() => regions(set)).toThrow(message);
  });

  test("remarks on a missing locality, and on settings without their policy", () => {
    expect(regions("cluster.locality=").remarks.join()).toMatch(/treats all sites as one region/);
    expect(regions("protocol.policy=", "protocol.treeFanout=3").remarks.join()).toMatch(/"treeFanout" does nothing/);
  });

  test.each([
    [[], /^$/],
    [['cluster.locality="cloud=a,dc={site}"'], /treats "west" and "europe" as one region, though .* takes 160 ms/],
    [['cluster.locality="host={node}"'], /as one region, .* distinguishes up to 24 regions/],
    [
      ['cluster.locality="host={node}"', "cluster.nodes=20"],
      /^with 20 nodes in 20 regions, .* more bytes than it saves$/,
    ],
    [
      ["protocol.linkTimeout=200ms"],
      /"linkTimeout" \(200 ms\) is less than 1.5 times the longest round trip \(160 ms\)/,
    ],
    [
      ["workload=[]", "cluster.autoSentinel=false"],
      /"sentinel", so the regional policy cannot fall back on searching for it/,
    ],
    [
      ["workload=[]", "cluster.autoSentinel=false", "protocol.policy=custom"],
      /never stop dialling, unless the policy's `bootstraps` decides/,
    ],
    [
      [
        "workload=[]",
        "cluster.autoSentinel=false",
        "faults=[{ at: 1 s, upgrade: { to: 25.4, policy: shipped, nodes: 1 } }]",
      ],
      /so nodes with the shipped policy assume that they are cut off/,
    ],
  ])("with %j remarks what holds for its policies", (set, remark) => {
    expect(regions(...set).remarks.join()).toMatch(remark);
  });
});

describe("a user's policy", () => {
  const small = "name: small\nduration: 3 s\ncluster: { nodes: 3 }\nnetwork: { sites: { latency: 1 ms } }\n";
  const withModule = (source: string) =>
    parseScenario(`${small}protocol: { policy: { module: own.mjs } }`, { read: () => source });

  test("runs from the example's module, only with permission, and with its options", () => {
    const waiting = (waitMs: number) =>
      regions(
        "cluster.nodes=3",
        "duration=5s",
        `protocol.policy={ module: examples/policies/stores-wait.mjs, options: { waitMs: ${waitMs} } }`,
      );
    const messages = (waitMs: number) => metricOf(simulate(waiting(waitMs), { allowCode: true }), "bytes.messages");
    expect(() => simulate(waiting(0))).toThrow(/only with \{ allowCode: true \}/);
    expect(messages(2000)).toBeLessThan(messages(0));
  });

  test("is not run for an estimate of the cost", () => {
    expect(triedCost(withModule("throw new Error('ran')"), 10)).toHaveProperty("milliseconds");
  });

  test.each([
    ["link: () => ({\ndueAt: (info) => info.nothing.here })", /^own\.mjs:3: node \d at .*s: TypeError: .*here/],
    [
      "link: () => ({ dueAt() {} })",
      /node \d at .*dueAt: expected it to return a time in nanoseconds, found undefined/,
    ],
    ["peers: () => [1]", /peers: expected it to return a list of addresses, found \[1\]/],
    ["admit: (peer) => ({ forwardTo: peer })", /admit: expected it to return "accept"/],
    ["admits: () => true", /unknown method admits; expected peers, /],
    ["peers: []", /peers: expected a function/],
    ["reviewInterval: '1 s'", /reviewInterval: expected nanoseconds/],
    ["cull: setTimeout(() => {})", /own\.mjs:2: .*setTimeout waits for the real clock; use reviewInterval/],
  ])("with %s ends the run with its place", (member, message) => {
    const scenario = withModule(`export default { name: "own", start: () => ({\n${member} }) };`);
    expect(() => simulate(scenario, { allowCode: true })).toThrow(message);
  });

  test.each([
    ["export const x = 1", /expected a policy as the default export/],
    ["export default { name: 'regional', start() {} }", /"regional" is reserved/],
    ["export default { name: 'a b', start() {} }", /name: expected up to 40 letters/],
    ["export default { name: 'own', async start() {} }", /start: expected an object .* found a promise/],
  ])("is refused if its module is %s", (source, message) => {
    expect(() => simulate(withModule(source), { allowCode: true })).toThrow(message);
  });

  test.each<[string, Partial<Policy>]>([
    ["rejects all", { admit: () => "reject" }],
    ["keeps no link", { keeps: () => false }],
    ["never dials", { bootstraps: () => false }],
  ])("that %s leaves the cluster split, and the report says so", (_, methods) => {
    const scenario = regions("cluster.nodes=5", "cluster.placement=east", "protocol.policy=", "duration=12s");
    const outcomeWith = (own: Partial<Policy>) => {
      const run = simulate(scenario, { policy: { name: "own", start: () => own } });
      return [run.measurements.isSplit, whyUnconverged(buildReport(scenario, [run]))];
    };
    expect(outcomeWith(methods)).toEqual([true, expect.any(String)]);
    expect(outcomeWith({})).toEqual([false, null]);
  });

  test("that parts the cluster for good after it has converged does not pass", () => {
    const set = ["cluster.nodes=3", "protocol.policy=", "duration=100s", "expect={ invariants: converge }"];
    const start = (node: NodeFacts) => ({ keeps: () => node.elapsed() < 50e9, bootstraps: () => node.elapsed() < 3e9 });
    const { invariants } = simulate(regions(...set), { policy: { name: "late", start } }).measurements;
    expect(invariants?.text).toMatch(/no streams connect .* since (49|50)/);
  });

  test("on a real node: a failed start rejects, and a later error is reported while gossip goes on", async () => {
    const broken = (own: object): GossipPolicy => ({ name: "broken", start: () => own });
    await expect(Gossip.start({ policy: broken({ peer() {} }) })).rejects.toThrow(/policy broken: unknown method peer/);
    await expect(Gossip.start({ policy: "regonal" as never })).rejects.toThrow(/^policy: expected "shipped"/);
    const errors: string[] = [];
    const first = await Gossip.start({ policy: broken({ link: () => ({ dueAt: () => "soon" }) }) });
    first.on("error", ({ message }) => errors.push(message));
    const second = await Gossip.start({ join: [first.address] });
    try {
      await second.ready();
      first.addInfo("news", "still sent");
      await expect.poll(() => second.getInfo("news")).toBeDefined();
      expect(errors).toEqual(['policy broken: dueAt: expected it to return a time in nanoseconds, found "soon"']);
    } finally {
      await Promise.all([first.stop(), second.stop()]);
    }
  });

  test("P2: that answers at random keeps the invariants, and its cluster converges", async () => {
    const policy: GossipPolicy = {
      name: "random",
      start(node) {
        const any = <T>(...answers: T[]) => answers[Math.floor(node.uniform() * answers.length)]!;
        const time = () => node.elapsed() + any(0, 1e7, 5e8, Number.POSITIVE_INFINITY);
        const stamps = () => any("changed", "unimplied", "none" as const);
        return { longestWait: 1e9, link: () => ({ dueAt: time, goesAlong: () => any(true, false), stamps }) };
      },
    };
    const scenario = parseScenario(
      `
      name: adversary
      duration: 45 s
      cluster: { groups: [{ name: own, nodes: 4 }, { name: plain, nodes: 1, protocol: { policy: shipped } }], join: { random: 4 } }
      network: { sites: { latency: 5 ms }, jitter: { kind: lognormal, sigma: 0.5 } }
      protocol: { preset: cockroach-25.4, policy: custom }
      workload:
        - use: { version: cockroach-25.4, sentinelTtl: 8 s }
        - { key: "once-a:{node}", from: all, at: 3 s, size: 8 B }
        - { key: "once-b:{node}", from: all, at: 3.1 s, size: 8 B }
        - { key: contested, from: all, every: 2 s, jitter: 50 %, size: 8 B }
      faults: [{ partition: [[1, 2], [3, 4, 5]], at: 2.9 s, for: 1 s }]
      expect: { invariants: converge }`.replaceAll("\n      ", "\n"),
    );
    const property = fc.property(fc.nat(), (seed) => {
      expect(simulate(scenario, { seed, policy }).measurements.invariants).toBeNull();
    });
    await fc.assert(property, { numRuns: isRelease ? cases(200) : 3 });
  });
});
