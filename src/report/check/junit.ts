import XMLBuilder from "fast-xml-builder";
import { assertDefined } from "../../kernel/assert.ts";
import { countOf } from "../../kernel/words.ts";
import { isOf, traitsOf } from "../../scenario/metrics/catalog.ts";
import { formatRelative } from "../compare/change-words.ts";
import type { Change } from "../compare/comparison.ts";
import { comparisonRows } from "../compare/comparison-text.ts";
import { describeMetric } from "../format.ts";
import { allowanceAdvice } from "../health/defect.ts";
import { visibleLine, visibleText } from "../safe-text.ts";
import type { BaselineComparison } from "./baseline-comparison.ts";
import { type CheckedScenario, failingMetrics, failsCheck, outcomeOf, type Recording } from "./checked.ts";
import { type Details, detailsOf } from "./details.ts";
import { formatChange, headline } from "./headline.ts";
import { detailLines } from "./text.ts";
import type { GateResult } from "./threshold/gate.ts";
import { formatNoise, formatResult } from "./threshold/text.ts";

/**
 * Checked scenarios as JUnit XML, as Jenkins and GitLab read it: a suite for each scenario, a case for each expectation
 * and for each group of metrics. Names of cases do not depend on results, since GitLab finds new failures by name.
 * There are no times in it: it is the same to the byte for the same runs.
 */
export function checkedJunit(all: readonly CheckedScenario[], recording: Recording): string {
  const suites = all.map((checked) => suite(checked, recording));
  const document = {
    "?xml": { "@version": "1.0", "@encoding": "UTF-8" },
    testsuites: {
      "@name": "gossipsim check",
      ...sums(suites.flatMap(({ testcase }) => testcase)),
      testsuite: suites,
    },
  };
  return new XMLBuilder({
    format: true,
    suppressEmptyNode: true,
    ignoreAttributes: false,
    attributeNamePrefix: "@",
    attributeValueProcessor: (_, value) => visibleLine(String(value)),
    tagValueProcessor: (_, value) => visibleText(String(value)),
  }).build(document);
}

/** A test case as the XML builder takes it, with at most one of `failure`, `error` and `skipped`. */
interface Case {
  readonly "@name": string;
  readonly failure?: Result;
  readonly error?: Result;
  readonly skipped?: Result;
  readonly "system-out"?: string;
}

interface Result {
  readonly "@type"?: string;
  readonly "@message": string;
  readonly "#text"?: string;
}

function suite(checked: CheckedScenario, recording: Recording) {
  const { name, file } = checked;
  const testcase = cases(checked, recording).map((one) => ({ "@classname": name, ...one }));
  const skipped = testcase.filter((one) => one.skipped !== undefined).length;
  return { "@name": name, "@file": file, ...sums(testcase), "@skipped": skipped, testcase };
}

function sums(cases: readonly Case[]) {
  return {
    "@tests": cases.length,
    "@failures": cases.filter(({ failure }) => failure !== undefined).length,
    "@errors": cases.filter(({ error }) => error !== undefined).length,
  };
}

function cases(checked: CheckedScenario, recording: Recording): Case[] {
  const { expectations, failed } = checked;
  if (outcomeOf(checked) !== "failed")
    return [...expectationCases(checked), ...healthCases(checked), ...baselineCases(checked, recording)];
  const unknown = { "@message": `unknown: ${headline(checked)}` };
  return [
    ...failed.map(({ seed, reason }) => ({
      "@name": `run: seed ${seed}`,
      error: { "@type": "run", "@message": reason, "#text": reason },
    })),
    ...expectationNames(expectations).map((name) => ({ "@name": name, skipped: unknown })),
    ...baselineNames.map((name) => ({ "@name": name, skipped: unknown })),
  ];
}

function healthCases({ defects = [] }: CheckedScenario): Case[] {
  return defects.slice(0, 1).map(({ words }) => ({
    "@name": "health",
    failure: { "@type": "health", "@message": `broken: ${words}`, "#text": allowanceAdvice(defects) },
  }));
}

function expectationCases({ expectations }: CheckedScenario): Case[] {
  const names = expectationNames(expectations);
  return expectations.map(({ met, words }, index) => {
    const result = met
      ? { "system-out": words }
      : { failure: { "@type": "expectation", "@message": words, "#text": words } };
    return { "@name": assertDefined(names[index]), ...result };
  });
}

/** Numbers repeated names, since GitLab ignores a second case of the same name. */
function expectationNames(expectations: CheckedScenario["expectations"]): string[] {
  const labels = expectations.map(({ label }) => label);
  return labels.map((label, index) => {
    const earlier = labels.slice(0, index).filter((other) => other === label).length;
    return `expectation: ${label}${earlier === 0 ? "" : ` (${earlier + 1})`}`;
  });
}

function baselineCases(checked: CheckedScenario, recording: Recording): Case[] {
  const { comparison } = checked;
  if (comparison === null) {
    const message = recording === "none" ? "not compared with a baseline" : "there was no baseline to compare with";
    return baselineNames.map((name) => ({ "@name": name, skipped: { "@message": message } }));
  }
  if (comparison.gate !== undefined && comparison.experiment !== undefined)
    return [experimentCase(checked, recording), ...gateCases(comparison.gate, checked, recording)];
  if (comparison.gate !== undefined) return gateCases(comparison.gate, checked, recording);
  const { changes, unpaired, verdict } = comparison;
  const isHeld = recording === "none" && verdict === "changed";
  const metrics = groups.map((group): Case => {
    const moved = changes.filter(({ metric }) => groupOf(metric.name) === group);
    if (moved.length === 0) return { "@name": `baseline: ${group}` };
    const table = `${comparisonRows(moved).join("\n")}\n`;
    const beyond = moved.filter(({ isTolerated }) => !isTolerated);
    if (!isHeld || beyond.length === 0) return { "@name": `baseline: ${group}`, "system-out": table };
    const failure = { "@type": "baseline", "@message": leading(beyond), "#text": table };
    return { "@name": `baseline: ${group}`, failure };
  });
  const strangers = { "@message": `on one side only: ${unpaired.join(", ")}` };
  return [
    ...metrics,
    courseCase(comparison, detailsOf(checked, recording), isHeld),
    ...(unpaired.length === 0 ? [] : [{ "@name": "baseline: metrics not compared", skipped: strangers }]),
  ];
}

function experimentCase(checked: CheckedScenario, recording: Recording): Case {
  const [name, message] = [{ "@name": "baseline: experiment" }, { "@message": headline(checked, recording) }];
  if (recording !== "none" || !failsCheck(checked, recording)) return { ...name, skipped: message };
  const text = `${detailLines(checked, recording, true).join("\n")}\n`;
  return { ...name, failure: { "@type": "baseline", ...message, "#text": text } };
}

/** The case that says where the runs diverge. It also has the summary, since many readers open only one case. */
function courseCase(comparison: BaselineComparison, { verdict, more, commands }: Details, isHeld: boolean): Case {
  const name = { "@name": courseName };
  if (comparison.divergences.length === 0 && verdict.length === 1) return name;
  const words = formatChange(comparison);
  const text = `${[...verdict, ...more, ...commands].join("\n")}\n`;
  if (!isHeld || comparison.divergences.length === 0) return { ...name, "system-out": text };
  return { ...name, failure: { "@type": "baseline", "@message": words, "#text": text } };
}

/** A case for each metric under a threshold. An undecided one never counts as passed: it fails or is skipped. */
function gateCases({ metrics }: GateResult, checked: CheckedScenario, recording: Recording): Case[] {
  const failing = failingMetrics(checked, recording);
  const text = `${detailLines(checked, recording, true).join("\n")}\n`;
  return metrics.map((judged) => {
    const { metric, before, after } = judged;
    const name = { "@name": `threshold: ${metric.name}` };
    const size = before && after !== null ? formatRelative({ relative: (after - before) / Math.abs(before) }) : "";
    const change = `${size} ${formatNoise(judged)}`.trim();
    const isCompared = checked.comparison?.experiment === undefined || judged.result === "worse";
    const message = `${isCompared ? formatResult(judged, checked.seeds.length) : "not compared"}: ${describeMetric(metric, before)} → ${describeMetric(metric, after)}${change && ` (${change})`}`;
    if (failing.includes(judged))
      return { ...name, failure: { "@type": "baseline", "@message": message, "#text": text } };
    if (judged.result === "undecided" || judged.result === "unmeasured")
      return { ...name, skipped: { "@message": message } };
    return { ...name, "system-out": message };
  });
}

const groups = ["protobuf bytes", "on the wire", "time", "overlay", "other metrics"] as const;
const courseName = "baseline: course";
const baselineNames = [...groups.map((group) => `baseline: ${group}`), courseName];

/** The group whose test case reports a metric. Every metric has exactly one. */
function groupOf(name: string): (typeof groups)[number] {
  const { layer } = traitsOf(name);
  if (layer !== undefined) return layer === "wire" ? "on the wire" : "protobuf bytes";
  if (isOf(name, "membership", "settling", "dissemination", "age", "bound")) return "time";
  if (isOf(name, "connections", "overlay", "hops")) return "overlay";
  return "other metrics";
}

/** Describes the first of the changes, which must not be empty, and says how many more there are. */
function leading([first, ...more]: readonly Change[]): string {
  const [row] = comparisonRows([assertDefined(first)]).map((line) => line.replace(/ +/g, " "));
  return more.length === 0 ? assertDefined(row) : `${row}, and ${countOf(more.length, "more metric")}`;
}
