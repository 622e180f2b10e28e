import { mkdirSync, readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { describe, expect, test } from "vitest";
import { compareReports, compareWithBaseline, comparisonInWords, parseScenario, type Report } from "../../src/index.ts";
import { buildReport } from "../../src/report/run/report.ts";
import { folderWith, gossipsim, tiny } from "../cli/support.ts";
import { measuredRun } from "../running.ts";

function reportOf(text: string, ...set: string[]): Report {
  const scenario = parseScenario(text, { set });
  const runs = scenario.seeds.map((seed) => measuredRun(scenario, seed));
  return buildReport(scenario, runs);
}

describe("two reports", () => {
  test("of the same settings are equal", () => {
    const comparison = compareReports(reportOf(tiny), reportOf(tiny));
    expect(comparison.verdict).toBe("same");
    expect(comparisonInWords(comparison)).toBe("");
  });

  test("of different settings differ, and the difference can be described", () => {
    const comparison = compareReports(reportOf(tiny), reportOf(tiny, "cluster.nodes=3"));
    expect(comparison).toMatchObject({ verdict: "changed", sameSettings: false });
    expect(comparisonInWords(comparison)).toMatch(/membership\.time .*\n[\s\S]*payload bytes: /);
  });

  test("of different seeds cannot be compared", () => {
    expect(() => compareReports(reportOf(tiny), reportOf(tiny, "seed=2"))).toThrow(
      "compareReports: the two reports have no seed in common",
    );
  });
});

describe("a report and a baseline", () => {
  const recorded = async () => {
    const folder = folderWith({ "tiny.yaml": tiny });
    await gossipsim(folder, ["check", "tiny.yaml", "--update"]);
    return join(folder, "reports/baselines/tiny.yaml");
  };

  test("are compared like by `gossipsim check`", async () => {
    const file = await recorded();
    expect(compareWithBaseline(reportOf(tiny), file).verdict).toBe("same");
    const slower = reportOf(tiny, "network.sites.latency=1.01ms");
    expect(compareWithBaseline(slower, file).verdict).toBe("changed");
    expect(compareWithBaseline(slower, file, [{ metrics: "*", tolerance: 0.1 }]).verdict).toBe("tolerated");
    const lenient = reportOf(tiny, "network.sites.latency=1.01ms", "baseline.tolerance=10 %");
    expect(compareWithBaseline(lenient, file).verdict).toBe("tolerated");
  });

  test("are rejected if the baseline is missing, damaged or has other seeds", async () => {
    const file = await recorded();
    expect(() => compareWithBaseline(reportOf(tiny), "missing.yaml")).toThrow("missing.yaml: no such file or folder");
    expect(() => compareWithBaseline(reportOf(tiny, "seeds=2"), file)).toThrow(
      `${file}: recorded with the seeds 1, but the report has 1, 2`,
    );
    writeFileSync(file, readFileSync(file, "utf8").slice(0, 500));
    expect(() => compareWithBaseline(reportOf(tiny), file)).toThrow(`${file}: it is truncated`);
    mkdirSync(`${file}.d`);
    expect(() => compareWithBaseline(reportOf(tiny), `${file}.d`)).toThrow("it is a folder");
  });
});
