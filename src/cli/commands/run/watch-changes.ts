import { stringify } from "yaml";
import { formatRelative } from "../../../report/compare/change-words.ts";
import { andMore } from "../../../report/format.ts";
import { formatTypical, typicalOf } from "../../../report/run/key-metrics.ts";
import type { Report } from "../../../report/run/report.ts";
import { visibleLine } from "../../../report/safe-text.ts";
import { alignedTable } from "../../../report/text-table.ts";
import { metricsNamed } from "../../../scenario/metrics/catalog.ts";
import { wordingOf } from "../../../scenario/metrics/wording.ts";
import { plainValue, type WrittenMapping } from "../../../scenario/written.ts";

export interface WatchedRun {
  /** The scenario as written, so that changes appear in the user's own fields and units. */
  readonly tree: WrittenMapping;
  readonly report: Report;
}

const watched = [
  "membership.time",
  "dissemination.t99.p50",
  "dissemination.t99.p99",
  "dissemination.delivered",
  "bytes.total",
  "bytes.wire",
];

const maxSettings = 5;

/** The settings and headline metrics that differ between two runs of a file. It ranks nothing: `compare` does that. */
export function formatRunChanges(
  { report: before, tree: old }: WatchedRun,
  { report: after, tree }: WatchedRun,
): string {
  const settings = editsBetween(plainValue(old), plainValue(tree), []);
  const metrics = metricsNamed(watched).flatMap(({ name, label }) => {
    const [was, is] = [formatTypical(before, name), formatTypical(after, name)];
    const [a, b] = [exactValue(before, name), exactValue(after, name)];
    return was === is
      ? []
      : [[wordingOf({ name, label }), was, "→", is, a && b !== null ? formatRelative({ relative: b / a - 1 }) : ""]];
  });
  const [one, other] = [before, after].map(({ runs }) => runs.map(({ fingerprint }) => fingerprint).join());
  const lines = [
    ...settings.slice(0, maxSettings),
    ...andMore(settings, maxSettings),
    ...alignedTable("lrlrr", metrics),
    ...(metrics.length > 0
      ? []
      : [one === other ? "the same events" : "different events, but the same time and bytes"]),
  ];
  return `  since the last run\n${lines.map((line) => `    ${line}\n`).join("")}`;
}

/** Null for a lower bound, from which no percentage follows. */
function exactValue(report: Report, name: string): number | null {
  return report.runs.some(({ censored }) => censored?.includes(name)) ? null : typicalOf(report, name).value;
}

function editsBetween(before: unknown, after: unknown, path: readonly string[]): string[] {
  if (before && after && typeof before === "object" && typeof after === "object")
    return Object.keys({ ...before, ...after }).flatMap((key) =>
      editsBetween(Reflect.get(before, key), Reflect.get(after, key), [...path, key]),
    );
  const shown = (value: unknown) =>
    value === undefined
      ? "not set"
      : visibleLine(stringify(value, { collectionStyle: "flow", lineWidth: 0 }).trim(), 60);
  return before === after ? [] : [`${path.join(".")}: ${shown(before)} → ${shown(after)}`];
}
