import { assertDefined } from "../../../kernel/assert.ts";
import { sumBy } from "../../../kernel/sum.ts";
import { formatBytes, formatCount, formatDuration } from "../../../kernel/units.ts";
import type { BytesMeasurement, Measurements } from "../../../measure/measurements.ts";
import { isCockroachRun } from "../../../measure/measurements.ts";
import { membershipTime } from "../../../measure/metrics/metric-values.ts";
import type { Summary } from "../../../measure/stats/statistics.ts";
import { isApplicable } from "../../../scenario/metrics/meaning.ts";
import { wordingOf } from "../../../scenario/metrics/wording.ts";
import { countOf, formatStatistic, shareOf } from "../../format.ts";
import { code, codeBlock, plain, prose } from "../../safe-text.ts";
import { scorecardMarkdown } from "../../scorecard/layout.ts";
import { formatSubject } from "../../subject.ts";
import { markdownTable } from "../../text-table.ts";
import { type FaultLine, faultLines, occurrenceLines, sentenceOf } from "../faults/fault-lines.ts";
import { noticeRows } from "../faults/incidents.ts";
import type { Report } from "../report.ts";
import { formatClock, formatLag } from "../run-words.ts";
import type { Verdict } from "../verdicts.ts";
import { keyMetricTable } from "./metric-table.ts";
import { accountRows, byteComponents, formatWindow, type Row } from "./rows.ts";
import { runScorecard } from "./run-scorecard.ts";
import { formatSettings } from "./settings.ts";
import { detailRows } from "./terminal.ts";

export interface SummaryOptions {
  /** Charts that lie beside the summary; empty when they could not be drawn. */
  readonly charts: readonly { readonly file: string; readonly title: string }[];
  /** The command line that repeats the first run. */
  readonly command: string;
}

/** `summary.md`: the report as a page. Ends with a newline. */
export function summaryMarkdown(report: Report, { charts, command }: SummaryOptions): string {
  const { scenario, runs } = report;
  const first = assertDefined(runs[0]);
  const many = runs.length > 1;
  const window = formatWindow(scenario);
  const [head = [], ...metrics] = keyMetricTable(report).map((cells) => cells.map(plain));
  const parts = [
    `# ${scenario.name}: ${plain(formatSubject([scenario]))}`,
    scenario.description === "" ? "" : `> ${plain(scenario.description.trim())}`,
    ...scorecardMarkdown(runScorecard(report)),
    rowList(noticeRows(report)),
    ...expectations(report.verdicts),
    ...faults(report),
    "## Scenario",
    rowList(formatSettings(scenario).map(({ topic, text }) => [topic, text])),
    "## Result",
    window === null ? "" : `Measured ${window}; charts over time show the whole run.`,
    rowList(accountRows(report)),
    markdownTable("l".padEnd(head.length, "r"), head, metrics),
    many ? seedTable(report) : "",
    ...charts.map(({ file, title }) => `![${title}](${file})`),
    `## Seed ${first.seed}, ${formatDuration(first.measurements.endTime)} of ${formatClock({ runs: [first] })}`,
    rowList(detailRows(report)),
    ...details(first.measurements),
    ...occurrences(report),
    "## Reproduce",
    reproduce(report, command),
  ];
  return `${parts.filter((part) => part !== "").join("\n\n")}\n`;
}

function rowList(rows: readonly Row[]): string {
  return rows.map(([label, text]) => `- **${label}:** ${prose(text)}.`).join("\n");
}

function expectations(verdicts: readonly Verdict[]): string[] {
  if (verdicts.length === 0) return [];
  const rows = verdicts.map(({ subject, metric: name, label, met, finding }) => [
    met ? "met" : "**VIOLATED**",
    wordingOf({ name, label }),
    plain(finding),
    code(subject),
  ]);
  return ["## Expectations", markdownTable("llll", ["", "metric", "found", "name"], rows)];
}

function seedTable({ runs, scenario }: Report): string {
  const time = (value: number | null) => (value === null ? "never" : formatDuration(value));
  const bySeed = runs.map(({ seed, measurements, fingerprint }) => [
    `${seed}`,
    scenario.cluster.descriptors ? time(membershipTime(measurements)) : "–",
    isApplicable("settled.time", scenario) ? time(measurements.settled.time) : "–",
    formatBytes(measurements.bytes.total),
    formatBytes(measurements.bytes.wire.total),
    `\`${fingerprint}\``,
  ]);
  return markdownTable("rrrrrl", ["seed", "membership", "settled", "payload", "wire", "fingerprint"], bySeed);
}

function details(measurements: Measurements): string[] {
  const { bytes, dissemination } = measurements;
  return [
    "### Bytes by component",
    byComponent(measurements),
    "### Bytes by kind of message",
    byKind(bytes, measurements.protocol?.isOpaque),
    "### Bytes on the wire",
    onTheWire(measurements),
    ...(measurements.protocol?.isOpaque ? [] : ["### Infos by key", byKey(bytes)]),
    "### Dissemination by key",
    disseminationTable(dissemination),
  ];
}

/**
 * Rows of a name, some counts and bytes, with their sums; what the sum lacks of the stated total is a row of its own.
 */
function sumTable(
  head: readonly string[],
  rows: readonly { readonly name: string; readonly counts: readonly number[]; readonly bytes: number }[],
  total: number,
): string {
  const sum = sumBy(rows, ({ bytes }) => bytes);
  const row = (name: string, counts: readonly string[], bytes: number) => [
    name,
    ...counts,
    formatCount(bytes),
    formatBytes(bytes),
    shareOf(bytes, total),
  ];
  const sums = rows[0]?.counts.map((_, column) => sumBy(rows, ({ counts }) => assertDefined(counts[column]))) ?? [];
  const lines = rows.map(({ name, counts, bytes }) => row(name, counts.map(formatCount), bytes));
  lines.push(row("**sum**", sums.map(formatCount), sum));
  if (sum !== total)
    lines.push(
      row(
        "not accounted for",
        sums.map(() => ""),
        total - sum,
      ),
    );
  const columns = [...head, "bytes", "", "share"];
  return markdownTable(`l${"r".repeat(columns.length - 1)}`, columns, lines);
}

function byComponent(measurements: Measurements): string {
  const isCockroach = isCockroachRun(measurements);
  const rows = byteComponents(measurements).map(({ name, bytes }) => ({
    name: isCockroach && name === "stamps" ? "high-water stamps" : name,
    counts: [],
    bytes,
  }));
  return sumTable(["component"], rows, measurements.bytes.total);
}

function byKind({ total, byKind }: BytesMeasurement, isOpaque = false): string {
  const rows = Object.entries(byKind).map(([name, { messages, infos, bytes }]) => ({
    name,
    counts: [messages, infos],
    bytes,
  }));
  if (isOpaque)
    return sumTable(
      ["kind", "messages"],
      rows.map((row) => ({ ...row, counts: row.counts.slice(0, 1) })),
      total,
    );
  return sumTable(["kind", "messages", "infos"], rows, total);
}

function onTheWire({ bytes: { wire }, protocol }: Measurements): string {
  const rows = [
    { name: "payload", counts: [], bytes: wire.protobuf },
    { name: "compression", counts: [], bytes: wire.compression },
    { name: "framing (gRPC, HTTP/2)", counts: [], bytes: wire.framing },
    { name: "TLS records", counts: [], bytes: wire.tls },
    { name: "TCP/IP headers", counts: [], bytes: wire.headers },
    { name: "acknowledgements alone", counts: [], bytes: wire.acknowledgements },
    { name: "handshakes", counts: [], bytes: wire.handshake },
    { name: "heartbeats", counts: [], bytes: wire.heartbeat },
    { name: "retransmitted", counts: [], bytes: wire.retransmitted },
  ];
  return sumTable(["part"], isCockroachRun({ protocol }) ? rows : rows.filter(({ bytes }) => bytes !== 0), wire.total);
}

/** Keys with rows of their own; the others share one. */
const maxKeys = 12;

function byKey({ byComponent, infosByKey }: BytesMeasurement): string {
  if (infosByKey.length === 0) return "No info was sent.";
  const rows = infosByKey
    .slice(0, maxKeys)
    .map(({ key, bytes, infos }) => ({ name: code(key), counts: [infos], bytes }));
  const rest = infosByKey.slice(maxKeys);
  if (rest.length > 0) {
    const infos = sumBy(rest, (entry) => entry.infos);
    const bytes = sumBy(rest, (entry) => entry.bytes);
    rows.push({ name: `${countOf(rest.length, "other key")}`, counts: [infos], bytes });
  }
  return sumTable(["key", "infos"], rows, byComponent.infos);
}

function disseminationTable({ published, byKey }: Measurements["dissemination"]): string {
  if (published === 0) return "Nothing was published.";
  const cells = (times: Summary<number>) =>
    (["p50", "p99"] as const).map((name) => formatStatistic(times, name, "ns") ?? "–");
  const rows = byKey
    .slice(0, maxKeys)
    .map((entry) => [
      code(entry.pattern ?? entry.key),
      formatCount(entry.published),
      ...cells(entry.t50),
      ...cells(entry.t99),
    ]);
  const head = ["key", "updates", "t50, median", "t50, p99", "t99, median", "t99, p99"];
  const rest = byKey.length > maxKeys ? `\n\nAnd ${countOf(byKey.length - maxKeys, "other key")}.` : "";
  return `${markdownTable("lrrrrr", head, rows)}${rest}`;
}

function faults(report: Report): string[] {
  const lines = faultLines(report);
  return lines.length === 0 ? [] : ["## Faults", faultList(lines)];
}

function occurrences(report: Report): string[] {
  const lines = occurrenceLines(report);
  return lines.length === 0 ? [] : ["## All faults", faultList(lines)];
}

function faultList(lines: readonly FaultLine[]): string {
  return lines.map((line) => `- ${plain(sentenceOf(line))}.`).join("\n");
}

function reproduce({ runs, interrupted }: Report, command: string): string {
  const first = assertDefined(runs[0]);
  const lags = runs.flatMap((run) => {
    const lag = formatLag(run);
    return lag === null ? [] : [`- Seed ${run.seed}: ${lag}.`];
  });
  if (lags.length > 0)
    return `${codeBlock([command], "sh")}\n\nReal-time runs are not reproducible:\n\n${lags.join("\n")}`;
  if (interrupted?.isCutShort) return codeBlock([command], "sh");
  const result = `It ends with the fingerprint \`${first.fingerprint}\`.`;
  const others = runs.length > 1 ? " The other seeds are in the table above." : "";
  return `${codeBlock([command], "sh")}\n\n${result}${others}`;
}
