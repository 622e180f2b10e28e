import { expect, test } from "vitest";
import { table } from "../../../scripts/docs/blocks.mjs";
import { listedMetrics as metrics } from "../../../src/scenario/metrics/catalog.ts";
import type { Metric } from "../../../src/scenario/metrics/metric.ts";
import { expectBlock } from "./generated-block.ts";

const units: Record<Metric["unit"], string> = {
  ns: "time",
  B: "bytes",
  "B/s": "bytes/s",
  share: "share",
  ratio: "ratio",
  count: "count",
};

const statistics = ["mean", "p50", "p90", "p99", "max"];

/** The name, with `*` for its statistic if the metric has all of them. */
function shortName(name: string, all: readonly string[]): string {
  const stem = name.slice(0, name.lastIndexOf("."));
  const family = statistics.map((statistic) => `${stem}.${statistic}`);
  return family.includes(name) && family.every((one) => all.includes(one)) ? `${stem}.*` : name;
}

/** One row for the metrics that agree in all other columns. */
function rows(): string[][] {
  const all = metrics.map(({ name }) => name);
  const families = new Map<string, { names: Set<string>; cells: string[] }>();
  for (const { name, unit, worse, qualifiers, always } of metrics) {
    const filters = qualifiers.map((qualifier) => (qualifier === "window" ? "time" : qualifier)).join(", ");
    const cells = [units[unit], worse === "neither" ? "–" : worse, filters];
    const key = cells.join("|");
    if (!families.has(key)) families.set(key, { names: new Set(), cells });
    families.get(key)!.names.add(`\`${shortName(name, all)}\`${always ? "" : "†"}`);
  }
  return [...families.values()].map(({ names, cells }) => [[...names].join(", "), ...cells]);
}

test("docs/metrics.md lists every metric (`npm run schema` writes the table)", async () => {
  await expectBlock("metrics.md", "metrics", table("llll", ["names", "unit", "worse", "filters"], rows()));
});

test("only a complete set of statistics is shortened", () => {
  const all = [...statistics.map((statistic) => `hops.${statistic}`), "hops.total", "degree.max"];
  expect(["hops.p90", "hops.total", "degree.max"].map((name) => shortName(name, all))).toEqual([
    "hops.*",
    "hops.total",
    "degree.max",
  ]);
});
