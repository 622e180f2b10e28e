import { formatRelative } from "../../../report/compare/change-words.ts";
import { settingsDifferences } from "../../../report/compare/settings-difference.ts";
import { formatTypical } from "../../../report/run/key-metrics.ts";
import type { Report } from "../../../report/run/report.ts";
import { alignedTable } from "../../../report/text-table.ts";
import { metricsNamed } from "../../../scenario/metrics/catalog.ts";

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
export function formatRunChanges(before: Report, after: Report): string {
  const settings = settingsDifferences(before.scenario, after.scenario).map(({ path, before, after }) =>
    path.endsWith(".checksum") ? `${path.replace(".checksum", "")}: edited` : `${path}: ${before} → ${after}`,
  );
  const metrics = metricsNamed(watched).flatMap(({ name, label }) => {
    const [was, is] = [formatTypical(before, name), formatTypical(after, name)];
    const [a, b] = [exactValue(before, name), exactValue(after, name)];
    return was === is ? [] : [[label, was, "→", is, a && b !== null ? formatRelative({ relative: b / a - 1 }) : ""]];
  });
  const [one, other] = [before, after].map(({ runs }) => runs.map(({ fingerprint }) => fingerprint).join());
  const lines = [
    ...settings.slice(0, maxSettings),
    ...(settings.length > maxSettings ? [`and ${settings.length - maxSettings} more`] : []),
    ...alignedTable("lrlrr", metrics),
    ...(metrics.length > 0 ? [] : [one === other ? "the same events" : "other events, but the same time and bytes"]),
  ];
  return `  since the last run\n${lines.map((line) => `    ${line}\n`).join("")}`;
}

/** Null for a lower bound, from which no percentage follows. */
function exactValue({ runs, replications }: Report, name: string): number | null {
  if (runs.some(({ censored }) => censored?.includes(name))) return null;
  return (
    (runs.length === 1 ? runs[0]?.metrics[name] : replications.find((one) => one.name === name)?.over?.median) ?? null
  );
}
