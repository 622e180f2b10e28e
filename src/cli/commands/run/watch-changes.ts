import { stringify } from "yaml";
import { formatRelative } from "../../../report/compare/change-words.ts";
import { andMore } from "../../../report/format.ts";
import type { Report } from "../../../report/run/report.ts";
import { sideOf } from "../../../report/run/summary/run-scorecard.ts";
import { visibleLine } from "../../../report/safe-text.ts";
import { shownRows } from "../../../report/scorecard/layout.ts";
import { rowsFor } from "../../../report/scorecard/rows.ts";
import { scorecardOf } from "../../../report/scorecard/scorecard.ts";
import { alignedTable } from "../../../report/text-table.ts";
import { plainValue, type WrittenMapping } from "../../../scenario/written.ts";

export interface WatchedRun {
  /** The scenario as written, so that changes appear in the user's own fields and units. */
  readonly tree: WrittenMapping;
  readonly report: Report;
}

const maxSettings = 5;

/** The settings and rows of the scorecard that differ between two runs of a file. It ranks nothing: `compare` does that. */
export function formatRunChanges(
  { report: before, tree: old }: WatchedRun,
  { report: after, tree }: WatchedRun,
): string {
  const settings = editsBetween(plainValue(old), plainValue(tree), []);
  const sides = [before, after].map(sideOf);
  const card = scorecardOf(
    sides,
    rowsFor(
      sides.flatMap(({ runs }) => runs),
      after.scenario.scorecard,
    ),
  );
  const metrics = shownRows(card).flatMap(({ label, cells: [was, is] }) => {
    if (was === undefined || is === undefined || was.text === is.text) return [];
    // No percentage follows from a lower bound.
    const relative = was.value && is.value !== null && !was.isBad && !is.isBad ? is.value / was.value - 1 : null;
    return [[label, was.text, "→", is.text, formatRelative({ relative })]];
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
