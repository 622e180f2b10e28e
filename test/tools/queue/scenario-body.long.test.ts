import { readdirSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { gzipSync } from "node:zlib";
import { describe, expect, test } from "vitest";
import { millisecond } from "../../../src/kernel/time.ts";
import { measuredExpectations } from "../../../src/runner/jobs/run-expectations.ts";
import { runKeys } from "../../../src/runner/jobs/run-key.ts";
import { summarizeRun } from "../../../src/runner/output/run-summary.ts";
import { parseScenario } from "../../../src/scenario/parse.ts";
import type { Scenario } from "../../../src/scenario/scenario.ts";
import { encodeScenario, readScenario } from "../../../src/tools/queue/scenario-body.ts";
import { repository, tiny } from "../../cli/support.ts";
import { isRelease } from "../../tier.ts";

const folder = join(repository, "scenarios");
const files = readdirSync(folder, { recursive: true, encoding: "utf8" }).filter((file) => file.endsWith(".yaml"));

function load(file: string): Scenario {
  const path = join(folder, file);
  const read = (other: string) => readFileSync(other, "utf8");
  return parseScenario({ file: path, text: readFileSync(path, "utf8"), read });
}

function parsed(text: string): Scenario {
  return parseScenario({ file: "tiny.yaml", text, read: (path) => expect.fail(path) });
}

describe("a serialized scenario", () => {
  test.each(files)("%s survives a round trip, except for fields that do not affect the run", (file) => {
    const scenario = load(file);
    const back = readScenario(encodeScenario(scenario));
    const undecisive = {
      name: "",
      description: "",
      seeds: [],
      expect: measuredExpectations(scenario),
      tolerances: [],
      remarks: [],
    };
    const { writtenFields: _, gate: ___, version: _v, oldDefaults: _____, scorecard: _rows, ...sent } = scenario;
    const network = { ...scenario.network, remarks: [] };
    const remarks = network.remarks.filter((remark) => !remark.includes("latencies computed from distances"));
    expect(back).toStrictEqual({ ...sent, network: { ...network, remarks }, ...undecisive });
    expect(runKeys(back)(7)).toBe(runKeys(scenario)(7));
    expect(encodeScenario(back).hash).toBe(encodeScenario(scenario).hash);
  });

  const sample = files.filter(
    (file, index) => isRelease || (index % 4 === 0 && load(file).cluster.nodes.length <= 100),
  );

  test.each(sample)("%s gives the same run", (file) => {
    // What makes runs differ shows within moments.
    const scenario: Scenario = { ...load(file), duration: 100 * millisecond, stop: null };
    const run = (given: Scenario) => ({
      ...summarizeRun({ scenario: given, seed: 3, wire: "counted" }, () => {}),
      milliseconds: 0,
    });
    expect(run(readScenario(encodeScenario(scenario)))).toStrictEqual(run(scenario));
  });

  test("does not depend on the name and the expectations", () => {
    const other = `${tiny.replace("name: tiny", "name: other")}seeds: 5\nexpect: { bytes.total: { max: 1 GiB } }\n`;
    expect(encodeScenario(parsed(other)).hash).toBe(encodeScenario(parsed(tiny)).hash);
    expect(encodeScenario(parsed(tiny.replace("1 ms", "2 ms"))).hash).not.toBe(encodeScenario(parsed(tiny)).hash);
  });

  test("keeps numbers that JSON cannot represent", () => {
    const odd = { ...parsed(tiny), faults: [{ a: Infinity, b: -Infinity, c: -0, d: 0, e: ["$number"] }] };
    const back = readScenario(encodeScenario(odd as unknown as Scenario));
    expect(back.faults).toStrictEqual(odd.faults);
  });
});

describe("invalid messages", () => {
  const { hash, bytes } = encodeScenario(parsed(tiny));

  test("a scenario that does not match its hash", () => {
    expect(() => readScenario({ hash: "0".repeat(32), bytes })).toThrow("does not match its hash");
  });

  test("bytes of another program", () => {
    expect(() => readScenario({ hash, bytes: Buffer.from("no gzip") })).toThrow("the scenario in the queue is damaged");
  });

  test("a decompression bomb", () => {
    const bomb = gzipSync(Buffer.alloc(300 * 1024 * 1024));
    expect(bomb.length).toBeLessThan(1024 * 1024);
    expect(() => readScenario({ hash, bytes: bomb })).toThrow("the scenario in the queue is too large");
  });

  test.each([
    ["no nodes", { ...parsed(tiny), cluster: { nodes: [] } }],
    ["a number that is a text", { ...parsed(tiny), host: { $number: "rm -rf" } }],
    ["no time", { ...parsed(tiny), duration: -1 }],
  ])("%s", (_, value) => {
    const written = encodeScenario(value as unknown as Scenario);
    expect(() => readScenario(written)).toThrow();
  });
});
