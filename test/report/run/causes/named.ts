import { whyUnconverged } from "../../../../src/report/run/causes/causes.ts";
import type { Report } from "../../../../src/report/run/report.ts";

/**
 * What the cause of a report's first run names, whatever its wording; null if there is none. Faults are indices into
 * the scenario's. Nodes are those outside the names of faults, in ascending order.
 */
export function namedBy(report: Report) {
  // Lost keys have a sentence of their own, which names the crash of the last holder.
  const runs = report.runs.map((run) => ({ ...run, measurements: { ...run.measurements, lostKeys: null } }));
  const sentence = whyUnconverged({ ...report, runs });
  if (sentence === null) return null;
  const cause = sentence.slice(sentence.indexOf(": "));
  const faults = report.runs[0].measurements.faults.filter(({ words }) => cause.includes(`the ${words}`));
  const rest = faults.reduce((text, { words }) => text.replaceAll(words, ""), cause);
  const all = (pattern: RegExp) => [...new Set([...rest.matchAll(pattern)].map(([, found]) => found))];
  const ranges = all(/\bnodes? (\d+(?:(?:–|, )\d+)*)/g).flatMap((list) => list.split(", "));
  const nodes = ranges.flatMap((range) => {
    const [first, last = first] = range.split("–").map(Number);
    return Array.from({ length: last - first + 1 }, (_, index) => first + index);
  });
  return {
    faults: [...new Set(faults.map(({ impact }) => impact.source))].sort(),
    nodes: [...new Set(nodes)].sort((a, b) => a - b),
    keys: all(/"([^"]*)"/g),
    settings: all(/`([^`]*)`/g),
  };
}
