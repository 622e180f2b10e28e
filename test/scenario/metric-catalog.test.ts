import { readdirSync, readFileSync } from "node:fs";
import { describe, expect, test } from "vitest";
import { kindIn, ofAllKinds, prefixEntry } from "../../src/scenario/metrics/by-key.ts";
import { distributions, isOf, listedMetrics, metricByName, traitsOf } from "../../src/scenario/metrics/catalog.ts";
import { group, metric } from "../../src/scenario/metrics/metric.ts";
import {
  addedShareIn,
  allShares,
  listedTwin,
  whyShareIsMissing,
  withSharesFor,
} from "../../src/scenario/metrics/timed-shares.ts";

const names = listedMetrics.map(({ name }) => name);

test("a public metric has no traits, since stored comparisons hold it whole", () => {
  for (const name of [...names, "gauge.sum.time", "protocol.parts.ids"])
    expect(Object.keys(metricByName.get(name)!)).toEqual(["name", "unit", "label", "worse", "qualifiers", "always"]);
});

test("no name is declared twice", () => {
  expect(new Set([...names, ...distributions]).size).toBe(names.length + distributions.length);
});

test("a metric with qualifiers has an instrument", () => {
  expect(listedMetrics.filter(({ name, qualifiers }) => qualifiers.length > 0 && !traitsOf(name).instrument)).toEqual(
    [],
  );
});

test("a bound has the metric's unit, and a rate that unit per second", () => {
  const bounded = listedMetrics.filter(({ name }) => traitsOf(name).bound);
  const sizes = listedMetrics.filter(({ name }) => traitsOf(name).rate);
  expect(Math.min(bounded.length, sizes.length)).toBeGreaterThan(0);
  for (const { name, unit } of bounded) expect(metricByName.get(traitsOf(name).bound!)?.unit, name).toBe(unit);
  for (const { name, unit } of sizes) {
    const { rate, statistic } = traitsOf(name);
    expect(metricByName.get(statistic ? `${rate}.${statistic}` : rate!)?.unit, name).toBe(`${unit}/s`);
  }
});

test("a metric's own properties override those of its groups, and needs add up", () => {
  const inner = group({ layer: "payload", needs: ["contents"] }, [metric("a", "B", "a", { layer: "wire" })]);
  expect(group({ family: "traffic", layer: "payload", needs: ["cockroach"] }, inner)).toMatchObject([
    { family: "traffic", layer: "wire", needs: ["cockroach", "contents"] },
  ]);
});

describe("names that the catalogue does not list", () => {
  test("a distribution has the traits of its maximum", () => {
    expect(traitsOf("dissemination.t99.9")).toBe(traitsOf("dissemination.t99.9.max"));
    expect(traitsOf("dissemination.t99.9")).toMatchObject({ reach: 99.9, statistic: "max" });
  });

  test("a kind of key has the traits of all keys, whatever it is called", () => {
    for (const pattern of ["load:*", "crossSite.wire.p50", "9.p50", "a\nb"]) {
      const name = `dissemination.t99.p50.${pattern}`;
      expect(kindIn(name)).toEqual({ metric: "dissemination.t99.p50", pattern });
      expect(traitsOf(name)).toBe(traitsOf("dissemination.t99.p50"));
    }
    for (const name of [...names, "readable.keys.", "dissemination.t99.max.load:*"])
      expect(ofAllKinds(name)).toBe(name);
  });

  test("the infos of a prefix are part of all infos", () => {
    expect(prefixEntry("infos.bytes.a.b")).toMatchObject({ keys: "a.b", unit: "B", partOf: "bytes.infos" });
    expect(prefixEntry("infos.sent.")).toMatchObject({ keys: "", unit: "count" });
    expect(traitsOf("infos.sent.a").partOf).toBeUndefined();
    expect(prefixEntry("infos.sent")).toBeUndefined();
  });

  test("a user's name implies nothing", () => {
    expect(traitsOf("protocol.crossSite").isBilled).toBeUndefined();
    expect(isOf("gauge.membership.time", "membership")).toBe(false);
    expect(traitsOf("detection.unheardOf")).toEqual({});
  });
});

test("the traits of each metric", async () => {
  const listed = new Set(names.map((name) => traitsOf(name).distribution ?? name));
  const lines = [...listed, "gauge.x.time", "gauge.x.min", "protocol.x", "protocol.parts.x"].map((name) => {
    const traits = Object.entries(traitsOf(name))
      .filter(([key, value]) => !/^(?:name|unit|label|distribution|statistic)$/.test(key) && `${value}` !== "")
      .map(([key, value]) => (value === true ? key : `${key} ${value}`));
    return `${name}: ${traits.sort().join("; ")}\n`;
  });
  await expect(lines.join("")).toMatchFileSnapshot("snapshots/metric-traits.txt");
});

test("no code classifies a metric by the beginning of its name", () => {
  const heads = [...new Set(names.filter((name) => name.includes(".")).map((name) => name.split(".")[0]))].join("|");
  const byPrefix = new RegExp(
    String.raw`startsWith\("(?:${heads})\.|/\^[(?:]*(?:${heads})\b.*/\.test\([\w.]*[mM]etric`,
  );
  expect('name.startsWith("steady.")').toMatch(byPrefix);
  expect(String.raw`/^(?:detection|recovery)\./.test(row.metric)`).toMatch(byPrefix);
  const source = new URL("../../src/", import.meta.url);
  const files = readdirSync(source, { recursive: true, encoding: "utf8" }).filter((file) => file.endsWith(".ts"));
  const found = files.filter((file) => byPrefix.test(readFileSync(new URL(file, source), "utf8")));
  expect(found).toEqual([]);
});

describe("a share of the nodes", () => {
  test.for([
    ...["80", "5", "0.5", "99.999"].map((text) => [text, Number(text)]),
    ...["50", "99.9", "100", "0", "101", "08", "80.0", "99.9999"].map((text) => [text, undefined]),
  ])("written t%s adds %s", ([text, percent]) => {
    expect(addedShareIn(`dissemination.t${text}.p50`)).toBe(percent);
  });

  test("is timed once, in its place among the others", () => {
    const metrics = ["dissemination.t80.max", "dissemination.t80.mean", "hops.max"];
    expect(allShares(withSharesFor({ timedShares: [7] }, metrics))).toEqual([7, 50, 80, 90, 99, 99.9, 100]);
    expect(listedTwin("dissemination.t66.7.p99")).toBe("dissemination.t50.p99");
  });

  test("that was never reached is not said to be unmeasured", () => {
    const name = "dissemination.t80.max";
    expect(whyShareIsMissing(name, { [name]: null })).toBeNull();
    expect(whyShareIsMissing(name, {})).toContain("was not measured");
  });
});
