import { readdirSync, readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { deflateSync, inflateSync } from "node:zlib";
import crc32 from "crc-32";
import { strToU8, zipSync } from "fflate";
import { afterAll, beforeAll, describe, expect, test } from "vitest";
import { parse } from "yaml";
import { fnv1a } from "../../../src/report/fnv.ts";
import { folderWith, gossipsim, mistake, tiny } from "../../cli/support.ts";
import { collectGarbage } from "../../garbage.ts";
import { withinTimeLimit } from "../../machine.ts";
import fc, { cases } from "../../property.ts";
import { descriptorOf, infosOfNode, statusJson } from "../../tools/import/cockroach/cluster-of.ts";
import { type Json, mutated, mutation } from "./mutated.ts";

let casesRun = 0;

/** Whatever a file holds, the command succeeds, or ends with one line and 2; it leaves nothing outside of `reports`. */
async function survives(folder: string, args: readonly string[], allowed: readonly number[]): Promise<number> {
  // V8 lets hundreds of MiB of garbage from earlier cases pile up, which would count towards the peak memory.
  if (++casesRun % 25 === 0) collectGarbage();
  const before = readdirSync(folder);
  const { code, err } = await withinTimeLimit(2, () => gossipsim(folder, args));
  const lines = err.split("\n").filter((line) => line !== "" && !line.startsWith("engine: "));
  expect(allowed, err.slice(0, 2000)).toContain(code);
  if (code === 2) expect(lines).toHaveLength(1);
  for (const line of lines) expect(line.length).toBeLessThanOrEqual(400);
  // biome-ignore lint/suspicious/noControlCharactersInRegex: these are what must not be there
  expect(err).not.toMatch(/[\x00-\x09\x0b-\x1f\u202a-\u202e]/);
  expect(readdirSync(folder)).toEqual(before);
  return code;
}

/** The most memory that this process has had, in MiB. */
const peakMemory = () => process.resourceUsage().maxRSS / 1024;
let memoryBefore = 0;

beforeAll(() => {
  memoryBefore = peakMemory();
});

afterAll(() => {
  expect(peakMemory() - memoryBefore, "MiB for thousands of cases").toBeLessThan(500);
});

/** Runs the commands on intact files. That also loads their code, which must not count against a case's time limit. */
async function project(...commands: readonly (readonly string[])[]): Promise<string> {
  const folder = folderWith({
    "tiny.yaml": `${tiny}seeds: [1, 2]\n`,
    "study.yaml": `${tiny.replace("name: tiny", "name: study")}sweep: { cluster.nodes: [2, 3] }\n`,
    "bad.json": "",
  });
  for (const args of commands) await gossipsim(folder, args);
  return folder;
}

const plain = ["--no-charts", "--no-html"];

describe("hostile files", () => {
  test("a report.json", { tags: "slow" }, async () => {
    const folder = await project(["run", "tiny.yaml", ...plain], ["compare", "reports/tiny", "reports/tiny"]);
    const report = JSON.parse(readFileSync(join(folder, "reports/tiny/report.json"), "utf8")) as Json;
    let number = 0;
    await fc.assert(
      fc.property(mutation, fc.boolean(), async (change, isFirst) => {
        const { format: _, ...bad } = mutated(report, change) as Record<string, Json>;
        writeFileSync(join(folder, "bad.json"), JSON.stringify({ format: "gossipsim-report/2", ...bad }));
        const sides = isFirst ? ["bad.json", "reports/tiny"] : ["reports/tiny", "bad.json"];
        // Drawing takes most of the time, and sees little that the rest does not.
        const pictures = number++ % 50 === 0 ? [] : ["--no-charts", "--no-html"];
        await survives(folder, ["compare", ...sides, ...pictures], [0, 2]);
      }),
      { numRuns: cases(400, 3) },
    );
  });

  test("a remark shortens a long name from a report", async () => {
    const folder = await project(["run", "tiny.yaml", ...plain]);
    const text = readFileSync(join(folder, "reports/tiny/report.json"), "utf8");
    writeFileSync(join(folder, "bad.json"), text.replace(/"use": ?"/, `$&${"x".repeat(20_000)}`));
    await survives(folder, ["compare", "reports/tiny", "bad.json", ...plain], [0]);
  });

  test.for([
    { workload: [null] },
    { remarks: "x" },
    { measure: null },
    { duration: "x" },
    { warmup: [] },
    { timedShares: 80 },
  ])("compare refuses a report whose scenario has %j", { tags: "slow" }, async (damage) => {
    const folder = await project(["run", "tiny.yaml", ...plain]);
    const report = JSON.parse(readFileSync(join(folder, "reports/tiny/report.json"), "utf8"));
    Object.assign(report.scenario, damage);
    writeFileSync(join(folder, "bad.json"), JSON.stringify(report));
    for (const other of ["reports/tiny", "tiny.yaml"])
      await survives(folder, ["compare", other, "bad.json", ...plain], [2]);
  });

  test.each([
    ["compare", "verdicts", " at verdicts;"],
    ["compare", "faults", " at runs.0.measurements.faults;"],
    ["view", "network", ": a part is missing or of the wrong type"],
  ])("%s says that a report without its %s is damaged", async (command, name, detail) => {
    const folder = await project(["run", "tiny.yaml", ...plain]);
    const text = readFileSync(join(folder, "reports/tiny/report.json"), "utf8");
    const bad = JSON.parse(text, (key, value) => (key === name ? null : value));
    writeFileSync(join(folder, "bad.json"), JSON.stringify(bad));
    const others = command === "view" ? [] : ["reports/tiny"];
    const err = await mistake(folder, command, "bad.json", ...others);
    expect(err).toContain(`bad.json: the report is damaged${detail}`);
  });

  test("a recording.bin", { tags: "slow" }, async () => {
    const folder = await project(["run", "tiny.yaml", "--no-charts"], ["view", "reports/tiny"]);
    const file = join(folder, "reports/tiny/recording.bin");
    const unpacked = inflateSync(readFileSync(file));
    const codes = new Set<number>();
    await fc.assert(
      fc.property(
        fc.array(fc.tuple(fc.nat(unpacked.length - 1), fc.nat(255)), { minLength: 1, maxLength: 5 }),
        fc.nat(9),
        async (changes, kind) => {
          const bytes = Buffer.from(unpacked);
          // Most of the first bytes are the header.
          for (const [at, value] of changes) bytes[kind < 6 ? at % 1500 : at] = value;
          const packed = deflateSync(kind === 9 ? bytes.subarray(0, changes[0]![0]) : bytes);
          writeFileSync(file, kind === 8 ? packed.subarray(0, packed.length / 2) : packed);
          codes.add(await survives(folder, ["view", "reports/tiny"], [0, 2]));
        },
      ),
      { numRuns: cases(400, 3) },
    );
    expect(codes).toContain(2);
  });

  test("a baseline with a valid digest", { tags: "slow" }, async () => {
    const folder = await project(["check", "tiny.yaml", "--update", "--no-html"]);
    const file = join(folder, "reports/baselines/tiny.yaml");
    const [, body = ""] = /^([\s\S]*\n)digest: /.exec(readFileSync(file, "utf8")) ?? [];
    const baseline = parse(body) as Json;
    await fc.assert(
      fc.property(mutation, async (change) => {
        const { format: _, ...bad } = mutated(baseline, change) as Record<string, Json>;
        // JSON is YAML, and its writer does not mind depth.
        const fields = Object.entries(bad).map(
          ([name, value]) => `${JSON.stringify(name)}: ${JSON.stringify(value)}\n`,
        );
        const text = `format: gossipsim-baseline/2\n${fields.join("")}`;
        writeFileSync(file, `${text}digest: "${fnv1a(text)}"\n`);
        await survives(folder, ["check", "tiny.yaml", "--no-html"], [0, 1, 2]);
      }),
      { numRuns: cases(400, 3) },
    );
  });

  test("a journal with valid checksums", { tags: "slow" }, async () => {
    const folder = await project(["sweep", "study.yaml", ...plain]);
    const file = join(folder, "reports/study-sweep.journal");
    const [head, ...lines] = readFileSync(file, "utf8").trimEnd().split("\n");
    const entries = lines.map((line) => JSON.parse(line.slice(9)) as Json);
    const sum = (json: string) => (crc32.str(json) >>> 0).toString(16).padStart(8, "0");
    await fc.assert(
      fc.property(mutation, async (change) => {
        const bad = (mutated(entries, change) as Json[]).map((entry) => JSON.stringify(entry));
        writeFileSync(file, `${[head, ...bad.map((json) => `${sum(json)} ${json}`)].join("\n")}\n`);
        await survives(folder, ["sweep", "merge", "study.yaml", "reports/study-sweep.journal", ...plain], [0, 2]);
      }),
      { numRuns: cases(400, 3) },
    );
  });

  test("the gossip state of a node", { tags: "slow" }, async () => {
    const status = JSON.parse(statusJson([1, 2, 3].flatMap((id) => infosOfNode(descriptorOf(id))))) as Json;
    const folder = folderWith({ "gossip.json": "" });
    await fc.assert(
      fc.property(mutation, fc.boolean(), async (change, isShown) => {
        writeFileSync(join(folder, "gossip.json"), JSON.stringify(mutated(status, change)));
        await survives(folder, ["import", "gossip.json", isShown ? "--show" : "--json"], [0, 2]);
      }),
      { numRuns: cases(400, 10) },
    );
  });

  test("a debug zip", { tags: "slow" }, async () => {
    const status = strToU8(statusJson([1, 2].flatMap((id) => infosOfNode(descriptorOf(id)))));
    const whole = zipSync({ "debug/nodes/1/gossip.json": status, "debug/nodes/2/gossip.json": status });
    const folder = folderWith({ "debug.zip": "" });
    const change = fc.tuple(fc.nat(whole.length - 1), fc.constantFrom(0, 1, 0x7f, 0x80, 0xff));
    const codes = new Set<number>();
    await fc.assert(
      fc.property(fc.array(change, { minLength: 1, maxLength: 4 }), fc.nat(9), async (changes, kind) => {
        const bytes = whole.slice();
        // The names, lengths and places of the files are at both ends.
        for (const [at, value] of changes) bytes[kind < 7 ? whole.length - 1 - (at % 250) : at] = value;
        writeFileSync(join(folder, "debug.zip"), kind === 9 ? bytes.subarray(0, changes[0]![0]) : bytes);
        codes.add(await survives(folder, ["import", "debug.zip", "--show"], [0, 2]));
      }),
      { numRuns: cases(400, 10) },
    );
    expect(codes).toContain(2);
  });

  test("events of another machine", { tags: "slow" }, async () => {
    const folder = await project(["verify", "tiny.yaml", "--record", "events.json"]);
    const file = join(folder, "events.json");
    const events = JSON.parse(readFileSync(file, "utf8")) as Json;
    await fc.assert(
      fc.property(mutation, async (change) => {
        writeFileSync(file, JSON.stringify(mutated(events, change)));
        await survives(folder, ["verify", "tiny.yaml", "--against", "events.json"], [0, 1, 2]);
      }),
      { numRuns: cases(400, 10) },
    );
  });
});

test("a recording.bin that unpacks to 200 MiB", { tags: "slow" }, async () => {
  const folder = await project(["run", "tiny.yaml", "--no-charts"], ["view", "reports/tiny"]);
  writeFileSync(join(folder, "reports/tiny/recording.bin"), deflateSync(Buffer.alloc(200 * 1024 * 1024)));
  expect(await survives(folder, ["view", "reports/tiny"], [2])).toBe(2);
});
