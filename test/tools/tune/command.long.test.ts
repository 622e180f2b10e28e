import { readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { describe, expect, test } from "vitest";
import { meanBy } from "../../../src/kernel/sum.ts";
import { createInlineSimulator } from "../../../src/runner/threads/inline-simulator.ts";
import type { Simulator } from "../../../src/runner/threads/simulator.ts";
import { tune } from "../../../src/tools/tune/library.ts";
import { folderWith, gossipsim, tiny } from "../../cli/support.ts";
import { inTime, shellWords, star, starFolder, starScenario, tuned, tuneStar } from "./support.ts";

const least = ["--minimize", "bytes.total"];
const best = ["protocol.options.delay=200 ms", "protocol.options.copies=1"];

const set = (...settings: string[]) => settings.flatMap((setting) => ["--set", setting]);
/** The search for the fewest bytes, with these settings. */
const tuneLeast = (folder: string, ...settings: string[]) =>
  gossipsim(folder, [...tuneStar, ...least, ...set(...settings)]);

/** Notes the seeds that it runs; `before` may hold a run back. */
function watched(seeds: number[], before: () => Promise<void> | void = () => {}) {
  return async (): Promise<Simulator> => {
    const inner = createInlineSimulator();
    const summarize: Simulator["summarize"] = async (job, onProgress) => {
      seeds.push(job.seed);
      await before();
      return inner.summarize(job, onProgress);
    };
    return { ...inner, summarize };
  };
}

describe("tune", () => {
  test("prints the best settings that meet expect, their gain on new seeds, and a line that run takes", async () => {
    const folder = starFolder();
    const { code, out, err } = await tuneLeast(folder, "cluster.start.within=1 ms");
    expect([code, err]).toEqual([
      0,
      expect.stringMatching(/copies +0, 1, 2, 3 \(now 3\)\n.*\nto do +at most 300 runs, about/),
    ]);
    expect(out.replace(/\s+/g, " ")).toMatch(/confirmed on 3 seeds that the search never saw/);
    expect(out).toMatch(/payload +3\.5\d KiB 12× +30\d B\n/);
    expect(out).toMatch(/payload −91\.\d % \(−91\.\d % to −91\.\d %\)/);
    const line = /^ +to use it +(--set .*)$/m.exec(out)![1]!;
    expect(shellWords(line)).toEqual(set("cluster.start.within=1 ms", ...best));
    const result = JSON.parse(readFileSync(join(folder, "reports/star-tune/tuning.json"), "utf8"));
    expect(result).toMatchObject({
      format: "gossipsim-tuning/2",
      seeds: { search: [1, 2], confirmation: [1001, 1002, 1003] },
    });
    const [{ command, metrics }] = result.recommended;
    const again = await gossipsim(folder, [...shellWords(command).slice(2), "--json", "--no-charts", "--no-html"]);
    const bytes = meanBy(JSON.parse(again.out).runs, (run) => run.metrics["bytes.total"]);
    expect([again.code, bytes]).toEqual([0, metrics[0].mean]);
  });

  test("is the same in any order of runs, after an interrupt, and from the library", async () => {
    const args = [...tuneStar, ...least, "--json"];
    const all: number[] = [];
    const whole = await gossipsim(starFolder(), args, { createSimulator: watched(all) });
    const folder = starFolder();
    const [first, second]: number[][] = [[], []];
    const stop = new AbortController();
    const stopping = watched(first!, () => void (first!.length === 9 && stop.abort()));
    const cut = await gossipsim(folder, args, { createSimulator: stopping, interrupted: stop.signal });
    expect([cut.code, cut.out]).toEqual([130, ""]);
    expect(cut.err).toContain("9 runs saved in reports/star-tune.journal; rerun the same command to resume");
    const shuffling = watched(second!, () => new Promise((done) => setTimeout(done, 7 - (second!.length % 3) * 3)));
    const resumed = await gossipsim(folder, [...args, "-j", "4"], { createSimulator: shuffling });
    expect(resumed.out).toBe(whole.out);
    expect(second!.length).toBe(all.length - 9);
    const options = { minimize: "bytes.total", set: ["seeds=[1, 2, 3, 4, 5]"], confirm: 3, allowCode: true };
    expect((await tune(join(folder, "s.yaml"), options)).recommended[0]?.settings).toEqual(best);
    await expect(tune(join(folder, "s.yaml"), { minimize: "bytes.total" })).rejects.toThrow("it is code");
  });

  test("shows its progress", async () => {
    let now = 0;
    const { err } = await gossipsim(starFolder(), [...tuneStar, ...least], { now: () => (now += 4000) });
    expect(err).toMatch(/searching: \d+ of at most 300 runs done, .* left\n(.*\n)*confirming: /);
  });

  test("without expect, does not recommend a cluster that says nothing or leaves a node out", async () => {
    const folder = starFolder("tune: { protocol.options.copies: auto, protocol.options.reach: [1, 2] }");
    const { code, out } = await tuneLeast(folder);
    expect([code, /--set.*/.exec(out)![0]]).toEqual([0, "--set protocol.options.copies=1"]);
    expect(out).toMatch(/delivered +100 % +100 %\n[\s\S]*safeguards ruled out/);
    const broken = await tuned(folder, ...least, ...set("protocol.options.reach=1", "tune.protocol.options.reach="));
    expect(broken).toMatchObject({ code: 1, outcome: "infeasible", recommended: [] });
    expect(broken.nearest.requirements[0].finding).toContain("2 of 2 updates did not reach every node");
  });

  test("a limit on bytes alone does not allow that either, but a limit on delivery does, with a warning", async () => {
    const reach = "tune: { protocol.options.reach: [0, 1, 2] }\n";
    const kept = await tuned(starFolder(`${reach}expect: { bytes.total: { max: 1 MiB } }`), ...least);
    expect(kept).toMatchObject({ code: 0, outcome: "unchanged", recommended: [] });
    const { out } = await tuneLeast(starFolder(`${reach}expect: { dissemination.delivered: { min: 50 % } }`));
    expect(out).toMatch(/WARNING: .* delivered less: [\s\S]* --set protocol.options.reach=1\n/);
  });

  test.each([
    "dissemination.t50: { max: 1 s }",
    "dissemination.t100: { max: 1 s, nodes: [2] }",
    "dissemination.delivered: { min: 100 %, nodes: [2] }",
  ])("nor does %s, and the summary names the safeguard", async (limit) => {
    const folder = starFolder(`tune: { protocol.options.reach: [1, 2] }\nexpect: { ${limit} }`);
    const { out } = await tuneLeast(folder);
    expect(out.replace(/\s+/g, " ")).toMatch(
      /ruled out 1 candidate that looked better: dissemination\.delivered Keep the present/,
    );
  });

  test("does not save bytes by losing a late update, and warns of bytes that fall after the end", async () => {
    const late = "workload=[{ key: k, size: 8 B, from: 1, at: 2.5 s }]";
    const kept = await tuned(starFolder("tune: { protocol.options.reach: [1, 2] }"), ...least, "--set", late);
    expect(kept).toMatchObject({
      outcome: "unchanged",
      candidates: [{}, { safeguards: ["dissemination.delivered"] }],
    });
    const block = "tune: { protocol.options.delay: [700 ms] }";
    const steady = "workload=[{ key: k, size: 8 B, from: 1, at: 200 ms, every: 200 ms }]";
    const limited = starFolder(`${block}\nexpect: { dissemination.t100: { max: 1 s } }`);
    expect((await tuned(limited, ...least, "--set", steady)).recommended[0].warnings[0]).toMatch(
      /^2\d\S* % of its deliveries came after the end/,
    );
  });

  test("confirms no gain in a rate that is not steady, and says so", async () => {
    const folder = starFolder("tune: { protocol.options.copies: [1] }");
    const workload = "workload=[{ key: k, size: 8 B, from: 1, at: 200 ms, every: 200 ms }]";
    const args = [...tuneStar, "--minimize", "steady.wirePerSecond", "--set", workload];
    const { out } = await gossipsim(folder, args);
    expect(out.replace(/\s+/g, " ")).toMatch(/Keep the present.* copies=1 .* not steady.* longer `duration`/);
    expect((await gossipsim(folder, [...args, "--set", "duration=20s"])).out).toMatch(/to use it .*copies=1/);
  });

  test("sets each field once, and skips a cluster that cannot fit into memory", async () => {
    const { recommended } = await tuned(starFolder(), ...least, "--set", "protocol.options.copies=2");
    expect(recommended[0].set.match(/copies=\d/g)).toEqual(["copies=1"]);
    const { skipped } = await tuned(folderWith({ "s.yaml": `${tiny}tune: { cluster.nodes: [2, 50000] }` }), ...least);
    expect(skipped).toMatchObject([{ kind: "abandoned", reason: expect.stringContaining("this machine has") }]);
  });

  test("never ranks a censored time, and maximizes what is better high", async () => {
    const block = "tune: { protocol.options.reach: [0, 1, 2] }\nexpect: { dissemination.incomplete: { max: 1 } }";
    const timed = await tuned(starFolder(block), "--minimize", "dissemination.t100");
    expect(timed.candidates.map(({ means }: { means: unknown }) => means === null)).toEqual([false, true, true]);
    const short = set("protocol.options.reach=1");
    const most = await tuned(starFolder(block), "--maximize", "dissemination.delivered", ...short);
    expect(most.recommended[0]).toMatchObject({
      settings: ["protocol.options.reach=2"],
      metrics: [{ change: { relative: 1 } }, {}, {}, {}, {}, {}, {}],
    });
  });

  test("if nothing meets expect, shows the nearest and exits with 1", async () => {
    const folder = starFolder("expect: { dissemination.t100: { max: 5 ms } }");
    const { code, out } = await tuneLeast(folder, "protocol.options.delay=400 ms");
    expect(code).toBe(1);
    expect(out).toMatch(
      /✗ nearest fails dissemination\.t100\.max: 11\.\d ms, at most 5 ms.*NO SETTINGS tried meet expect\..*nearest .*delay=10 ms/s,
    );
  });

  test("recommends nothing that fails on new seeds", async () => {
    // With the seeds of the confirmation nothing is published.
    const createSimulator = async (): Promise<Simulator> => {
      const inner = createInlineSimulator();
      const harder: Simulator["summarize"] = ({ scenario, ...job }, onProgress) =>
        inner.summarize({ ...job, scenario: job.seed < 1000 ? scenario : { ...scenario, workload: [] } }, onProgress);
      return { ...inner, summarize: harder };
    };
    const { code, out } = await gossipsim(starFolder(), [...tuneStar, ...least], { createSimulator });
    expect(code).toBe(1);
    expect(out).toMatch(/NOT CONFIRMED.*rejected on new seeds: delay=200 ms, copies=1 \(/s);
    expect(out).not.toContain("--set ");
  });

  test("claims of a share only what its versions show", async () => {
    const finding = async (share: string) => {
      const folder = starFolder(
        `tune: { protocol.options.copies: [1] }\nexpect: { dissemination.t100: { max: 1 s, share: ${share}, over: mean } }`,
      );
      return (await tuned(folder, ...least)).recommended[0].requirements[0].finding;
    };
    expect(await finding("20 %")).toMatch(/^3 of 3 updates .* confidence at least 21\.54 %$/);
    expect(await finding("99.9 %")).toMatch(/at least 21\.54 %: to show 99\.9 % takes 4,603 updates/);
  });

  test("confirms a share that is within its limit, and says if that is not shown with confidence", async () => {
    // What node 2 publishes never reaches node 1.
    const workload = "workload=[{ key: 'k:{node}', size: 8 B, from: [1, 2], at: 200 ms }]";
    const block =
      "expect: { dissemination.t100: { max: 1 s, share: 45 %, over: mean } }\ntune: { protocol.options.copies: [1] }";
    const { code, out } = await tuneLeast(starFolder(block), workload);
    expect([code, out.replace(/\s+/g, " ")]).toEqual([
      0,
      expect.stringMatching(/3 of 6 updates .* confidence at least 8\.47 %: too near the limit to show 45 %/),
    ]);
  });

  test("skips candidates that throw or never end", async () => {
    const folder = starFolder(`${inTime}tune: { protocol.options.mode: [throw, spin] }`);
    const { code, outcome, skipped } = await tuned(folder, ...least);
    expect([code, outcome]).toEqual([0, "unchanged"]);
    expect(skipped.map(({ kind, reason }: Record<string, string>) => `${kind}: ${reason}`).sort()).toEqual([
      "abandoned: abandoned after 4,000,000 events (seed 1)",
      expect.stringMatching(/^failed: .*no such mode/),
    ]);
  });

  test("skips combinations that are invalid", async () => {
    const block =
      "protocol: { preset: cockroach-2.1 }\ntune: { protocol.resend: [ratchet, replace], protocol.highWaterStamps: [full, delta] }";
    const { code, skipped } = await tuned(folderWith({ "s.yaml": tiny + block }), ...least);
    expect([code, skipped]).toMatchObject([
      0,
      [{ kind: "invalid", settings: ["protocol.resend=replace", "protocol.highWaterStamps=delta"] }],
    ]);
  });

  test("gives the Pareto front of two metrics, with a chart", async () => {
    const folder = starFolder();
    const args = tuneStar.filter((word) => word !== "--no-charts");
    const { out } = await gossipsim(folder, [...args, "--minimize", "dissemination.t100,bytes.total"]);
    expect(out.match(/--set.*/g)).toEqual([
      "--set protocol.options.copies=1",
      "--set 'protocol.options.delay=100 ms' --set protocol.options.copies=1",
      "--set 'protocol.options.delay=200 ms' --set protocol.options.copies=1",
    ]);
    expect(readFileSync(join(folder, "reports/star-tune/report.html"), "utf8")).toMatch(
      /class="scorecard".*option 1.*busiest node.*--set/s,
    );
    expect(readFileSync(join(folder, "reports/star-tune/pareto.png")).length).toBeGreaterThan(10_000);
  });

  test.each([
    ["dskit", "config.yaml", 26],
    ["consul-lan", "consul.hcl", 14],
  ])("import reads the lines for %s back to the same settings", async (preset, file, nameSize) => {
    const block = `protocol: { preset: ${preset}, nameSize: ${nameSize} B, joinRetryInterval: 1 s, gossipNodes: 2, retransmitMult: 8 }\ntune: { protocol.gossipInterval: [62.5 ms], protocol.retransmitMult: [1] }`;
    const folder = folderWith({ "s.yaml": tiny.replace(/stop.*\n/, "") + block });
    const { recommended } = await tuned(folder, ...least);
    writeFileSync(join(folder, file), recommended[0].configuration.lines.join("\n"));
    expect((await gossipsim(folder, ["import", file, "--out", "back.yaml"])).code).toBe(0);
    const protocolIn = async (...args: string[]) =>
      /^protocol:(\n .*)*/m
        .exec((await gossipsim(folder, ["validate", "--print", ...args])).out)![0]
        .replace(/ *#.*/g, "");
    const read = await protocolIn("back.yaml");
    expect(read.replace("62500 us", "62.5 ms")).toBe(await protocolIn("s.yaml", ...shellWords(recommended[0].set)));
  });

  test.each([
    [
      "{ preset: cockroach-25.4, batchDelay: 7 ms }",
      "bytes.wire",
      /batchDelay .* 5 ms, 7 ms, 10 ms.*\(now 7 ms\)\n.*minPeers/,
    ],
    [
      "{ preset: cockroach-25.4, policy: regional }",
      "bytes.wire",
      /rootDelay .*\(now \d+ ms\)\n.*treeFanout .*\(now \d\)\nseeds/,
    ],
    ["{ preset: consul-lan }", "bytes.wire", /retransmitMult.*\nseeds/],
    ["{ preset: consul-lan }", "detection.dead", /probeInterval.*\n.*\n.*suspicionMult/],
    ["{ preset: dskit }", "detection.dead", /retransmitMult.*\nseeds/],
  ])("--dry-run lists what %s varies for %s", async (protocol, metric, listed) => {
    const folder = folderWith({ "s.yaml": `${tiny}protocol: ${protocol}` });
    expect((await gossipsim(folder, ["tune", "s.yaml", "--minimize", metric, "--dry-run"])).out).toMatch(listed);
  });

  test("a fixed overlay leaves only the batches to vary", async () => {
    const line = "tune s.yaml --minimize bytes.wire --set cluster.overlay=ring --dry-run";
    const { out } = await gossipsim(folderWith({ "s.yaml": tiny }), line.split(" "));
    expect(out.match(/batchDelay|minPeers|peersRoot|maxHops|incomingSlack/g)).toEqual(["batchDelay"]);
  });

  test("the block changes no run, and no digest", async () => {
    const folder = folderWith({ "s.yaml": tiny });
    const check = (...more: string[]) => gossipsim(folder, ["check", "s.yaml", "--no-html", ...more]);
    await check("--update");
    const before = await check();
    writeFileSync(join(folder, "s.yaml"), `${tiny}tune: { minimize: bytes.wire, protocol.batchDelay: [1 s] }`);
    expect(await check()).toMatchObject({ out: before.out, code: 0 });
  });

  test("the template states its question, and confirms on enough broadcasts", async () => {
    const folder = folderWith();
    expect((await gossipsim(folder, ["init", "--template", "least-bandwidth"])).out).toContain(
      "gossipsim tune scenario.yaml",
    );
    const line = "run scenario.yaml --seed 1 --json --no-charts --no-html --set protocol.retransmitMult=1";
    const run = await gossipsim(folder, line.split(" "));
    const [{ subject, finding }] = JSON.parse(run.out).verdicts;
    expect([run.code, subject]).toEqual([1, "dissemination.t100 within 2 s from 5 s to 15 s"]);
    const confirm = /confirm: (\d+)/.exec(readFileSync(join(folder, "scenario.yaml"), "utf8"))![1];
    expect(Number(/of (\d+) updates.*99\.9 %/.exec(finding)![1]) * Number(confirm)).toBeGreaterThanOrEqual(4603);
  });
});

describe("a mistake", () => {
  test.each([
    ["", [], "tune: expected a metric, such as --minimize bytes.wire"],
    ["", ["--minimize", "bytes.totl"], '--minimize: no metric is called "bytes.totl"; did you mean "bytes.total"?'],
    ["", ["--minimize", "dissemination.delivered"], 'more of dissemination.delivered is better, so use "maximize"'],
    ["", ["--minimize", "bytes.total,bytes.wire,age"], "expected one or two metrics"],
    ["", ["--minimize", "connections.opened"], "has a meaning for CockroachDB's protocol only"],
    ["", ["--minimize", "protocol.bytes.massage"], 'did you mean "protocol.bytes.message"?'],
    ["", ["--minimize", "recovery.dissemination"], "has no value without faults"],
    ["", [...least, "--runs", "9"], "expected at least 10 runs"],
    ["", [...least, "--set", "protocol.options.mode=throw"], "no such mode"],
    ["tune: { minimise: bytes.total }", least, "s.yaml:7:19: tune.minimise: expected a list of values"],
    [
      "tune: { protocol.options.copies: [1, 10] }",
      least,
      "s.yaml:7:38: tune.protocol.options.copies: 10 cannot be used",
    ],
    ["tune: { protocol.options.reach: auto }", least, "the protocol declares no values for it"],
    ["tune: { clutser.nodes: [2] }", least, 'did you mean "cluster"?'],
    ["tune: { seeds: [2, 3] }", least, '"seeds" cannot vary'],
  ])("%s %j", async (block, args, message) => {
    expect(await tuned(starFolder(block), ...args)).toEqual({ code: 2, err: expect.stringContaining(message) });
  });

  test.each([
    ["", "nothing to vary"],
    ["tunable: { copys: [1] },", 'tunable: there is no option "copys"'],
    ["tunable: { copies: { from: 3, to: 1 } },", "star.mjs: tunable.copies.to: expected more than 3"],
  ])("in a module: %s", async (line, message) => {
    const folder = folderWith({ "s.yaml": starScenario, "star.mjs": star.replace(/tunable.*/, line) });
    expect(await tuned(folder, ...least)).toEqual({ code: 2, err: expect.stringContaining(message) });
  });

  test("in a value is found by validate", async () => {
    const folder = folderWith({ "s.yaml": `${tiny}tune: { protocol.batchDelay: [1 ms, 2 mx] }` });
    const { code, err } = await gossipsim(folder, ["validate", "s.yaml"]);
    expect([code, err]).toEqual([
      2,
      expect.stringContaining("s.yaml:7:37: tune.protocol.batchDelay: 2 mx cannot be used"),
    ]);
  });
});
