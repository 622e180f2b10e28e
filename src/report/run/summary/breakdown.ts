import { assertDefined } from "../../../kernel/assert.ts";
import { sumBy } from "../../../kernel/sum.ts";
import { formatBytes, formatCount, formatDuration } from "../../../kernel/units.ts";
import { countOf } from "../../../kernel/words.ts";
import { isCockroachRun, type Measurements } from "../../../measure/measurements.ts";
import { membershipTime } from "../../../measure/metrics/metric-values.ts";
import type { Summary } from "../../../measure/stats/statistics.ts";
import { isApplicable } from "../../../scenario/metrics/meaning.ts";
import { type Block, type Blocks, definitions, paragraph, section, subsection, table } from "../../blocks/blocks.ts";
import { code, prose, strong, type Text } from "../../blocks/text.ts";
import { formatStatistic, shareOf } from "../../format.ts";
import type { Report } from "../report.ts";
import { byteComponents } from "./rows.ts";
import { detailRows } from "./terminal.ts";

/** Each seed's totals, then where the first run's bytes went and how fast each key spread. */
export function breakdown(report: Report): Blocks {
  const { seed, measurements } = assertDefined(report.runs[0]);
  return [
    report.runs.length > 1 ? section("Seeds", seedTable(report)) : null,
    section(
      `Seed ${seed} in detail`,
      definitions(detailRows(report).map(([label, text]) => [label, prose(text)])),
      subsection("Bytes by component", byComponent(measurements)),
      subsection("Bytes by kind of message", byKind(measurements)),
      subsection("Bytes on the wire", onTheWire(measurements)),
      subsection("Infos by key", measurements.protocol?.isOpaque ? null : byKey(measurements)),
      subsection("Dissemination by key", disseminationByKey(measurements)),
    ),
  ];
}

function seedTable({ runs, scenario }: Report): Block {
  const time = (value: number | null) => (value === null ? "never" : formatDuration(value));
  const rows = runs.map(({ seed, measurements, fingerprint }) => [
    `${seed}`,
    scenario.cluster.descriptors ? time(membershipTime(measurements)) : "–",
    isApplicable("settled.time", scenario) ? time(measurements.settled.time) : "–",
    formatBytes(measurements.bytes.total),
    formatBytes(measurements.bytes.wire.total),
    code(fingerprint),
  ]);
  return table("seeds", "rrrrrl", ["seed", "membership", "settled", "payload", "wire", "fingerprint"], rows);
}

interface Part {
  readonly name: Text;
  readonly bytes: number;
  readonly messages?: number;
  readonly infos?: number;
}

/** The parts of a `total` of bytes, with their `counts` and sums. What the sum lacks of the total is a row of its own. */
function sumTable(
  subject: string,
  counts: readonly ("messages" | "infos")[],
  parts: readonly Part[],
  total: number,
): Block {
  const sumOf = (field: Exclude<keyof Part, "name">) => sumBy(parts, (part) => part[field] ?? 0);
  const sum = { name: strong("sum"), bytes: sumOf("bytes"), messages: sumOf("messages"), infos: sumOf("infos") };
  const rest = sum.bytes === total ? [] : [{ name: "not accounted for", bytes: total - sum.bytes }];
  const rows = [...parts, sum, ...rest].map((part: Part) => [
    part.name,
    ...counts.map((count) => (part[count] === undefined ? "" : formatCount(part[count]))),
    formatCount(part.bytes),
    formatBytes(part.bytes),
    shareOf(part.bytes, total),
  ]);
  return table(`bytes by ${subject}`, "l", [subject, ...counts, "bytes", "", "share"], rows);
}

function byComponent(measurements: Measurements): Block {
  const parts = byteComponents(measurements).map(({ name, bytes }) => ({
    name: isCockroachRun(measurements) && name === "stamps" ? "high-water stamps" : name,
    bytes,
  }));
  return sumTable("component", [], parts, measurements.bytes.total);
}

function byKind({ bytes, protocol }: Measurements): Block {
  const parts = Object.entries(bytes.byKind).map(([name, sent]) => ({ name, ...sent }));
  return sumTable("kind", protocol?.isOpaque ? ["messages"] : ["messages", "infos"], parts, bytes.total);
}

function onTheWire({ bytes: { wire }, protocol }: Measurements): Block {
  const parts = [
    { name: "payload", bytes: wire.protobuf },
    { name: "compression", bytes: wire.compression },
    { name: "framing (gRPC, HTTP/2)", bytes: wire.framing },
    { name: "TLS records", bytes: wire.tls },
    { name: "TCP/IP headers", bytes: wire.headers },
    { name: "acknowledgements alone", bytes: wire.acknowledgements },
    { name: "handshakes", bytes: wire.handshake },
    { name: "heartbeats", bytes: wire.heartbeat },
    { name: "retransmitted", bytes: wire.retransmitted },
  ].filter(({ bytes }) => bytes !== 0 || isCockroachRun({ protocol }));
  return sumTable("part", [], parts, wire.total);
}

/** Keys with rows of their own; the others share one. */
const maxKeys = 12;

function byKey({ bytes: { byComponent, infosByKey } }: Measurements): Block {
  if (infosByKey.length === 0) return paragraph("No info was sent.");
  const parts: Part[] = infosByKey.slice(0, maxKeys).map(({ key, ...sent }) => ({ name: code(key), ...sent }));
  const rest = infosByKey.slice(maxKeys);
  const [infos, bytes] = [sumBy(rest, (sent) => sent.infos), sumBy(rest, (sent) => sent.bytes)];
  if (rest.length > 0) parts.push({ name: countOf(rest.length, "other key"), infos, bytes });
  return sumTable("key", ["infos"], parts, byComponent.infos);
}

function disseminationByKey({ dissemination: { published, byKey } }: Measurements): Block {
  if (published === 0) return paragraph("Nothing was published.");
  const cells = (times: Summary<number>) =>
    (["p50", "p99"] as const).map((name) => formatStatistic(times, name, "ns") ?? "–");
  const rows = byKey
    .slice(0, maxKeys)
    .map(({ key, pattern, published, t50, t99 }) => [
      code(pattern ?? key),
      formatCount(published),
      ...cells(t50),
      ...cells(t99),
    ]);
  if (byKey.length > maxKeys) rows.push([`and ${countOf(byKey.length - maxKeys, "other key")}`]);
  const head = ["key", "updates", "t50, median", "t50, p99", "t99, median", "t99, p99"];
  return table("dissemination by key", "l", head, rows);
}
