// Commands that need more of a protocol than its messages: its views, its options, and whether it has converged.
import { readFileSync } from "node:fs";
import { join } from "node:path";
import { describe, expect, test } from "vitest";
import { parseScenario, simulate } from "../../src/index.ts";
import type { Protocol } from "../../src/protocols/protocol.ts";
import { folderWith, gossipsim } from "../cli/support.ts";
import { example } from "./support.ts";

const text = (protocol: string, more = "") => `name: five
duration: 30 s
protocol: ${protocol}
cluster: { nodes: 5, start: { within: 0 } }
network: { sites: { latency: 1 ms } }
workload: [{ key: value, size: 8 B, from: 2, at: 20 s }]
${more}`;

const memberlist = "{ preset: memberlist-lan }";
const push = "{ module: ./push.mjs }";
const crash = "faults: [{ crash: 3, at: 3 s, restart: 12 s }]";
const folderOf = (scenario: string) => folderWith({ "five.yaml": scenario, "push.mjs": example("push.mjs") });

describe("invariants: converge", () => {
  // Without `host.state`, convergence is judged by the deliveries.
  const read = () => example("push.mjs").replace(/host\.state.*/, "");
  const withoutState = (yaml: string) => parseScenario(yaml, { read });
  const finding = (protocol: string, more: string, given?: Protocol) => {
    const scenario = withoutState(text(protocol, `expect: { invariants: converge }\n${more}`));
    const options = given === undefined ? { allowCode: true } : { protocol: given };
    return simulate(scenario, options).measurements.invariants?.text ?? null;
  };

  const lateRestart = "faults: [{ crash: 3, at: 22 s, restart: 1 s }]";
  const partition = "faults: [{ partition: [[1, 2], [3, 4, 5]], at: 3 s }]";

  test.each([
    [memberlist, crash, null],
    [memberlist, "faults: [{ crash: 3, at: 3 s }]", null],
    [push, lateRestart, null],
    [memberlist, partition, /node 1 does not know node 3 at the end/],
    [memberlist, lateRestart, /node 3 lacks value .* before node 3 started at 23 s/],
    [push, partition, /node 3 lacks value as node 2 published it at 20 s$/],
    [push, "measure: { settle: 11 s }", /nothing shows it/],
    [push, "faults: [{ crash: all, at: 25 s }]", /no node runs/],
  ])("with %s and %s", (protocol, more, expected) => {
    expect(finding(protocol, more)).toEqual(expected === null ? null : expect.stringMatching(expected));
  });

  test("fails a protocol that sends nothing", () => {
    expect(finding(push, "", { name: "mute", start: () => ({ publish() {} }) })).toMatch(/neither host.state nor/);
  });

  test("fails where nothing could show it", () => {
    const idle = text(push, "expect: { invariants: converge }").replace(/workload: .*/, "workload: []");
    const { invariants } = simulate(withoutState(idle), { allowCode: true }).measurements;
    expect(invariants?.text).toContain("nothing shows it");
  });
});

describe("explain --metric", { tags: "slow" }, () => {
  const explain = (protocol: string, ...args: string[]) =>
    gossipsim(folderOf(text(protocol, crash)), ["explain", "five.yaml", "--allow-code", "--metric", ...args]);

  test.each([
    ["membership.time", 0, "alive"],
    ["settled.time", 0, "alive"],
    ["detection.dead", 3e9, "dead"],
    ["detection.returned", 15e9, "alive"],
    ["recovery.membership", 15e9, "alive"],
  ])("finds the change of a view that gave %s its value", async (metric, since, state) => {
    const { value, case: found, views } = JSON.parse((await explain(memberlist, metric, "--json")).out);
    expect(found).toMatchObject({ time: since + value, what: { type: "view", state } });
    expect(views).toContainEqual({ time: found.time, event: state, observer: found.what.node });
  });

  test("tells how suspicion and death spread", async () => {
    const { out } = await explain(memberlist, "detection.dead");
    expect(out).toMatch(/node 3 is down\n.*4 nodes see it suspect.*\n.*4 nodes see it dead.*\n.*node 3 is up\n/);
  });

  test.each([
    [memberlist, "detection.connections", "for CockroachDB's protocol only"],
    [push, "membership.time", "membership is not measured"],
    ["{ preset: cockroach-2.1 }", "detection.dead", "no meaning for CockroachDB's protocol"],
  ])("says in one line that %s lacks %s", async (protocol, metric, why) => {
    const { code, err } = await explain(protocol, metric);
    expect({ code, lines: err.trimEnd().split("\n") }).toEqual({ code: 2, lines: [expect.stringContaining(why)] });
  });
});

describe("validate", { tags: "slow" }, () => {
  test.each([
    ["{ module: ./push.mjs, options: { fanot: 2 } }", "", 'did you mean "fanout"?'],
    [push, "sweep: { protocol.options.fanout: [1, 0] }", "fanout: expected at least 1, found 0"],
  ])("checks the options of %s %s, but only with permission", async (protocol, more, problem) => {
    const folder = folderOf(text(protocol, more));
    const unchecked = await gossipsim(folder, ["validate", "five.yaml"]);
    expect(unchecked).toMatchObject({ code: 0, out: expect.stringContaining("was not run") });
    const checked = await gossipsim(folder, ["validate", "five.yaml", "--allow-code"]);
    expect(checked).toMatchObject({ code: 2, err: expect.stringContaining(problem) });
  });
});

test("validate loads a policy's module only with permission", { tags: "slow" }, async () => {
  const folder = folderWith({ "five.yaml": text("{ policy: { module: ./own.mjs } }"), "own.mjs": "export {};" });
  expect((await gossipsim(folder, ["validate", "five.yaml"])).code).toBe(0);
  expect((await gossipsim(folder, ["validate", "five.yaml", "--allow-code"])).err).toContain("expected a policy");
});

describe("check", { tags: "slow" }, () => {
  test("does not say that membership is never complete where it is not measured", async () => {
    const { out } = await gossipsim(folderOf(text(push)), ["check", "five.yaml", "--allow-code", "--update"]);
    expect(out).toMatch(/^new +five /m);
    expect(out).not.toContain("never");
  });

  test("names the protocol's own parts that grew", async () => {
    const folder = folderOf(text(memberlist));
    await gossipsim(folder, ["check", "five.yaml", "--update"]);
    const { out } = await gossipsim(folder, ["check", "five.yaml", "--set", "protocol.metaSize=200 B"]);
    expect(out).toMatch(/\+[\d.]+ %.*; most in envelope \(\w+\)/);
  });
});

test("a sweep tells a metric that a protocol lacks from one that was never reached", { tags: "slow" }, async () => {
  const sweep = `sweep: { protocol: [${memberlist}, { module: ./push.mjs, preset: null }] }`;
  const quickly = ["--allow-code", "--no-charts", "--no-html"];
  const { out } = await gossipsim(folderOf(text(memberlist, sweep)), ["sweep", "five.yaml", "--verbose", ...quickly]);
  expect(out).toMatch(/push\.mjs[\s\S]* {2}start-up +[\d.]+ m?s +–\n/);
  expect(out).not.toContain("never");
});

test("OpenMetrics has changes of views and the protocol's counters", { tags: "slow" }, async () => {
  const folder = folderOf(text(memberlist, crash));
  await gossipsim(folder, ["run", "five.yaml", "--no-charts", "--no-html", "--export", "five.om"]);
  const lines = readFileSync(join(folder, "five.om"), "utf8");
  expect(lines).toContain('gossipsim_view_changes_total{state="dead"} 4 1530000030\n');
  expect(lines).toContain('gossipsim_protocol_events_total{name="evictions"} 0 1530000030\n');
});
