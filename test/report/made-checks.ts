import type { CheckedScenario } from "../../src/report/check/checked.ts";
import { type ComparisonRules, compareRecords } from "../../src/report/compare/comparison.ts";
import { formatDivergence } from "../../src/report/compare/comparison-text.ts";
import type { Recorded, RecordedRun } from "../../src/report/run/record.ts";
import { makeRecord, makeRun } from "./make-records.ts";

type Metrics = RecordedRun["metrics"];
type Tolerances = ComparisonRules["tolerances"];

/** The cases that every reporter has to cope with, by what is special about them. */
export const madeChecks: Readonly<Record<string, () => CheckedScenario>> = {
  ok: () => checked("ok", compared(usual, usual)),
  tolerated: () => changed("tolerated", { "bytes.total": 1_001_000, "bytes.infos": 601_000 }, leeway),
  "beyond-tolerance": () => changed("beyond-tolerance", { "bytes.total": 1_001_000, "hops.max": 5 }, leeway),
  better: () => changed("better", { "bytes.total": 800_000, "bytes.stamps": 100_000, "bytes.wire": 1_200_000 }),
  worse: () => changed("worse", { "membership.time": null, "bytes.total": 1_000_001, "bytes.infos": 600_001 }),
  "violated-expectation": () => ({
    ...changed("violated-expectation", { redundancy: 0.31 }),
    expectations: [
      { label: "membership.time at most 2 s", met: true, words: "1.32 s" },
      { label: "bytes.total at most 500 KB", met: false, words: "1,000,000 B, 100 % over" },
    ],
  }),
  "failed-run": () => ({
    ...checked("failed-run", null, [1, 2, 3]),
    expectations: [{ label: "bytes.total at most 2 MB", met: true, words: "1,000,000 B" }],
    failed: [{ seed: 2, reason: "not enough memory: the heap reached its limit of 4.1 GiB" }],
  }),
  "several-seeds": () => {
    const after = [usual, { ...usual, "membership.time": null }, { ...usual, "settled.time": 7_000_000_000 }];
    const before = [usual, usual, { ...usual, "settled.time": null }];
    return checked("several-seeds", compareRecords(record(before, "a"), record(after, "b")), [1, 2, 3]);
  },
  "other-settings": () => {
    const comparison = compareRecords({ ...record([usual], "a"), settings: "87654321" }, record([usual], "b"));
    return checked("other-settings", comparison);
  },
  "odd-characters": () => {
    const key = "infos.bytes.`a|b`<i>@all]]>%\u0001\u001b[31m\ud800\u202e, :";
    const name = checked("odd-characters", compared({ ...usual, [key]: 10 }, { ...usual, [key]: 20_000 }));
    return {
      ...name,
      file: "scenarios/100 %, a:b|c`d`.yaml",
      expectations: [{ label: "dissemination.t99 of <@all>|* at most 1 s", met: false, words: "2 s | *over*" }],
      divergence: { seed: 1, time: null, words: "```\n::error::no", lines: ["\u0007 ``` @all"] },
    };
  },
  split: () => {
    const whole = { ...usual, ...delivered(0, 1), "dissemination.t99.max": 400_000_000 };
    const cheaper = { "bytes.total": 550_000, "bytes.infos": 150_000, "dissemination.t50.p50": 1_000_000 };
    const times = { "dissemination.t99.p50": 25_000_000_000, "dissemination.t99.max": 55_000_000_000 };
    const after = record([{ ...usual, ...delivered(787, 0.52), ...cheaper, ...times }], "b");
    const runs = after.runs.map((run) => ({ ...run, censored: Object.keys(times) }));
    const before = record([{ ...whole, "dissemination.t50.p50": 2_000_000 }], "a");
    return checked("split", compareRecords(before, { ...after, runs }));
  },
  new: () => checked("new", null),
};

/** More than fits anywhere: every prefix of keys has changed. */
export function hugeCheck(name: string, keys: number): CheckedScenario {
  const infos = (bytes: number) =>
    Object.fromEntries(Array.from({ length: keys }, (_, index) => [`infos.bytes.key-${index}`, bytes + index]));
  return checked(name, compared({ ...usual, ...infos(100) }, { ...usual, "hops.max": 9, ...infos(200) }));
}

const usual: Metrics = {
  "membership.time": 1_320_000_000,
  "settled.time": 4_100_000_000,
  "dissemination.t99.p50": 310_000_000,
  "dissemination.t99.p99": 390_000_000,
  "bytes.wirePerSecondPerNode.max": 12_000,
  "bytes.busiestNode": 1,
  "bytes.total": 1_000_000,
  "bytes.wire": 1_400_000,
  "bytes.infos": 600_000,
  "bytes.stamps": 300_000,
  "bytes.identity": 60_000,
  "bytes.envelope": 40_000,
  "wire.headers": 250_000,
  redundancy: 0.25,
  "hops.max": 4,
};

function delivered(incomplete: number, ratio: number): Metrics {
  return {
    "dissemination.published": 902,
    "dissemination.complete": 902 - incomplete,
    "dissemination.incomplete": incomplete,
    "dissemination.delivered": ratio,
  };
}

/** Half the bytes for half the publications, all of which arrived. */
export function lighterCheck(): CheckedScenario {
  const before = { ...usual, ...delivered(0, 1) };
  const halved = { "bytes.total": 500_000, "dissemination.published": 451, "dissemination.complete": 451 };
  return checked("lighter", compared(before, { ...before, ...halved }));
}

/** Scenarios whose bytes grew by 1, 2, 3 … per cent. */
export function grownChecks(count: number): CheckedScenario[] {
  return Array.from({ length: count }, (_, index) => {
    const more = 10_000 * (index + 1);
    const bytes = { "bytes.total": 1e6 + more, "bytes.infos": 6e5 + more, "bytes.wire": 1.4e6 + 1.4 * more };
    return changed(`grown-${index + 1}`, bytes);
  });
}

const leeway: Tolerances = [{ metrics: "bytes.*", tolerance: 0.01 }];

/** A scenario in which these of the usual metrics have changed. */
function changed(name: string, metrics: Metrics, tolerances?: Tolerances): CheckedScenario {
  return checked(name, compared(usual, { ...usual, ...metrics }, tolerances));
}

function compared(before: Metrics, after: Metrics, tolerances: Tolerances = []) {
  return compareRecords(record([before], "a"), record([after], before === after ? "a" : "b"), { tolerances });
}

function record(all: readonly Metrics[], fingerprint: string): Recorded {
  const runs = all.map((metrics, index) => {
    const run = makeRun(index + 1, metrics, `${fingerprint}${index + 1}`);
    return fingerprint === "a" ? run : { ...run, course: { events: 4, marks: "AAABBBXXXYYY" } };
  });
  return makeRecord(...runs);
}

function checked(name: string, comparison: CheckedScenario["comparison"], seeds = [1]): CheckedScenario {
  const first = comparison?.divergences[0];
  const divergence =
    first?.divergence == null
      ? null
      : { seed: first.seed, time: null, words: formatDivergence(first.divergence, 3), lines: [] };
  const current = comparison?.after ?? record([usual], "a");
  return { name, file: `scenarios/${name}.yaml`, seeds, expectations: [], current, comparison, divergence, failed: [] };
}
