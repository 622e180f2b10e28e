import { type Duration, hour, minute, second, type Time } from "../../kernel/time.ts";
import { formatCount, formatDuration } from "../../kernel/units.ts";
import type { NodeNames } from "../cluster/node-names.ts";
import type { ScenarioFile } from "../named-file.ts";
import { mayBeSlip, nearestName } from "../nearest-name.ts";
import { called, HeadedTable, type TableKind } from "../table/headed-table.ts";
import { headingWords } from "../table/headings.ts";
import { cellText, failAt, type TableRow } from "../table/rows.ts";
import { TimeReader } from "../table/times.ts";
import { show } from "../written.ts";
import { maxTimes, outageKinds } from "./fault-fields.ts";
import { namesInCell, nodeFinder, nodesOfHosts } from "./outage-hosts.ts";
import { type StateColumn, stateColumn } from "./outage-states.ts";
import type { Fault } from "./settings.ts";

type OutageKind = (typeof outageKinds)[number];

export interface OutageOptions {
  /** The time in the run of the table's time 0, or with dates of its first outage. */
  readonly at?: Time;
  /** For rows that name no kind. */
  readonly by: OutageKind;
  /** The headings of columns that the scenario names. */
  readonly columns?: Readonly<Partial<Record<Column, string>>>;
  /** The longest time that passes between outages. */
  readonly maxGap?: Duration;
  /** The duration of the run. */
  readonly duration: Duration;
  readonly names: NodeNames;
}

/**
 * Reads a table with a row for each outage, or for each down and up. Returns at least one fault, in order of time.
 * Throws `ScenarioError`.
 */
export function parseOutages(source: ScenarioFile, options: OutageOptions): Fault[] {
  const table = new HeadedTable(source, tableKind, options.columns);
  const written = table.allRows(maxRows);
  for (const row of written) table.checkLength(row);
  const rows = rowForEachName(table, written, options.names);
  const fail = (problem: string) => failAt(written[0], table.index("start"), problem);
  const times = new TimeReader(table, { start: "start", end: "end" });
  if (times.isDated && options.at === undefined)
    fail('with dates or Unix times, write "at" beside "replay": when in the run the first outage begins');
  const cells = places.test(headingWords(table.heading("node"))) ? [] : rows.map((row) => table.text(row, "node"));
  const hosts = nodesOfHosts(cells, options.names);
  const listed = [...hosts].map(([host, node]) => `${show(host)} is ${node}`);
  const some = listed.slice(0, 5).join(", ") + (listed.length > 5 ? ", … (validate lists all)" : "");
  if (hosts.size > 0) table.note(`hosts are given to nodes: ${some}`);
  const [doubtful] = [...hosts.keys()].filter((host) => /^\p{Ll}+(?: \p{Ll}+)+$|,/u.test(host));
  if (doubtful) table.note(`${show(doubtful)} is taken for one host; semicolons would separate several`);
  const all = readOutages(rows, { table, times, find: nodeFinder(hosts, options.names), by: options.by });
  // The order of rows must not affect the run.
  all.sort((a, b) => a.at - b.at || (a.nodes[0] ?? 0) - (b.nodes[0] ?? 0) || a.lasts - b.lasts || 0);
  const lasting = all.filter(({ lasts }) => lasts > 0);
  const [first = fail("expected an outage longer than 0 s, found none")] = lasting;
  const origin = times.isDated ? first.at : 0;
  const gaps = gapsBefore(lasting);
  let skipped = 0;
  const outages = lasting
    .map((one, index) => {
      skipped += Math.max(0, (gaps[index] ?? 0) - (options.maxGap ?? never));
      return { ...one, at: one.at - skipped - origin + (options.at ?? 0) };
    })
    .filter(({ at }) => at < options.duration);
  if (options.maxGap === undefined && gaps.some((gap) => gap > hour))
    table.note(`hours pass between its outages; "maxGap: 1 min" beside "replay" shortens that`);
  const end = `the end of the run at ${formatDuration(options.duration)}`;
  if (outages.length === 0) fail(`all outages begin after ${end}`);
  if (outages.length > maxTimes) fail(`expected at most ${formatCount(maxTimes)} outages before ${end}`);
  const [empty, late] = [all.length - lasting.length, lasting.length - outages.length];
  source.note([table.describe(), ...(listed.length > 5 ? [listed.join(", ")] : [])].join("; "), [
    ...table.remarks(),
    ...(empty > 0 ? [`${empty} of ${all.length} outages left out for lasting 0 s`] : []),
    ...(late > 0 ? [`${end} leaves out ${late} of ${all.length} outages`] : []),
  ]);
  return outages.map((one) => faultOf(one.at + one.lasts > options.duration ? { ...one, lasts: never } : one));
}

/** Repeats a row for each name in its cell. */
function rowForEachName(table: HeadedTable<Column>, rows: readonly TableRow[], names: NodeNames): TableRow[] {
  const column = table.index("node");
  const cells = new Set(rows.map((row) => cellText(row, column)));
  const listed = new Map([...cells].map((cell) => [cell, namesInCell(cell, cells, names)]));
  return rows.flatMap((row) => {
    const cell = cellText(row, column);
    if (/\w\[\d+[-,][-,\d]+\]/.test(cell)) failAt(row, column, `write out the hosts of the range ${show(cell)}`);
    const [first = cell, ...others] = listed.get(cell) ?? [];
    const fieldsWith = (text: string) => row.fields.map((field, at) => (at === column ? { ...field, text } : field));
    return [first, ...others].map((name) => ({ ...row, fields: fieldsWith(name) }));
  });
}

const maxRows = 100_000;

const never = Number.POSITIVE_INFINITY;

interface Outage {
  readonly kind: OutageKind;
  readonly nodes: readonly number[];
  readonly at: Time;
  readonly lasts: Duration;
}

/** The quiet time before each outage, in order of time. An outage that never ends counts as a moment. */
function gapsBefore(outages: readonly Outage[]): Duration[] {
  let quietFrom = outages[0]?.at ?? 0;
  return outages.map(({ at, lasts }) => {
    const gap = Math.max(0, at - quietFrom);
    quietFrom = Math.max(quietFrom, at + (lasts === never ? 0 : lasts));
    return gap;
  });
}

function faultOf({ kind, nodes, at, lasts }: Outage): Fault {
  const shared = { at, within: 0, every: null, times: 1, nodes, each: 0 };
  if (kind === "pause") return { kind, ...shared, for: lasts };
  const restart = lasts === never ? null : lasts;
  if (kind === "powerOff") return { kind, ...shared, restart };
  const back = { restart, memory: "lost" } as const;
  return kind === "crash" ? { kind, ...shared, ...back } : { kind, ...shared, drain: 0, ...back };
}

type Column = "node" | "kind" | "start" | "end" | "duration";

/** Headings under which a name is no host. */
const places = /^(?:site|zone|region|group)$/;

const subject = "(?:outage|event|incident|failure|fault|down ?time|prob(?:lem)?) ";
const unit = "[nuμm]?s|\\w*sec(?:ond)?s?|millis|min(?:ute)?s?|h|hrs?|hours?|days|utc|unix|epoch";

/** One of these names, with or without a unit. */
const timed = (names: string) => new RegExp(`^(?:${names})(?: in)?(?: (?:${unit})){0,2}$`, "u");

/** Longer names of a moment, such as `outage_start_timestamp`, and then those of its date. */
const momentNames = (verbs: string) => [
  timed(`(?:${subject})?(?:${verbs})(?: ?(?:date ?)?time(?:stamp)?| ts| at| on)?|time (?:${verbs})`),
  timed(`(?:${subject})?(?:${verbs}) ?(?:date|day)|date (?:${verbs})`),
];

const tableKind: TableKind<Column> = {
  what: "a table of outages",
  header: '"node,start,end" or "node,start,duration" (or name its headings in "columns")',
  columns: {
    node: called(
      /^nodes?$/,
      /^(?:node|host|server|machine|instance) ?(?:id|name)?$/,
      places,
      /^(?:node ?num|device|monitor|peer|pod)(?: id| name)?$/,
    ),
    start: called(
      timed("start"),
      timed("(?:start(?:ed)?|begin|failed|crash(?:ed)?)(?: ?time| at)?|down at|from"),
      timed("time|timestamp|at|t"),
      ...momentNames("start(?:ed|s)?|beg[ia]n|fail(?:ed|ure)|opened|from|down(?! ?time|$)"),
      // Like "up", it may hold states instead.
      timed("down"),
      timed(`(?:${subject})?(?:(?:date ?|unix ?)?time(?:stamp)?|ts|epoch|hour)`),
      timed(`(?:${subject})?date`),
    ),
    end: called(
      timed("end"),
      timed("(?:end(?:ed)?|stop|recovered|resolved)(?: ?time| at)?|up at|back(?: at| online)?|to|until"),
      ...momentNames(
        "end(?:ed|s)?|stop|finish(?:ed)?|recover(?:ed|y)|resolved|restor(?:ed|ation)|fixed|closed|to|up(?! ?time|$)",
      ),
      timed("up"),
    ),
    duration: called(
      /^duration$/,
      timed("duration"),
      timed("down ?time|(?:down )?for|length|restart"),
      timed(`${subject}(?:duration|length)|minutes|seconds`),
    ),
    kind: called(/^kind$/, /^(?:by|fault|type|action)$/),
  },
  optional: ["end", "duration", "kind"],
  exact: ["end"],
  numbers: ["start", "end", "duration"],
};

/** What the rows are read with. */
interface OutageSheet {
  readonly table: HeadedTable<Column>;
  readonly times: TimeReader<Column>;
  readonly find: ReturnType<typeof nodeFinder>;
  readonly by: OutageKind;
}

/** Reads outages at the table's own times. */
function readOutages(rows: readonly TableRow[], sheet: OutageSheet): Outage[] {
  const { table, times } = sheet;
  const ends = (["end", "duration"] as const).filter((column) => table.index(column) >= 0);
  // A column called "up" may hold ends or states.
  const candidates = [...table.ignored(), table.index("kind"), table.index("end")];
  const state = stateColumn(table.header, rows, candidates, ends.length > 0);
  const downs = rows.filter((row) => state?.isDown(row) ?? true);
  // Without ends, no node comes back. That is only believable if no other column could have held them.
  const other = table.ignored().find((index) => index !== state?.index);
  if (ends.length === 0 && downs.length === rows.length && other !== undefined)
    failAt(
      table.header,
      other,
      'expected a column "end" or "duration", left empty where a node stays down, or rows that say down and up; "columns" names other headings',
    );
  if (state === undefined) return intervals(rows, sheet);
  const hasEnd = (row: TableRow) => ends.some((end) => table.index(end) !== state.index && times.has(row, end));
  const isList = rows.some(hasEnd) && (ends.includes("end") || /start/i.test(table.heading("start")));
  if (!isList) return betweenEvents(rows, state, sheet);
  // In a list of outages with their present state, "down" only marks those that have not ended.
  if (!downs.some(hasEnd)) return intervals(rows, sheet);
  table.use(state.index);
  table.note(`${rows.length - downs.length} of ${rows.length} rows say that a node is up: left out`);
  return intervals(downs, sheet);
}

/** An outage lasts from a down to the node's next up. Monitors repeat a state at each poll, and round durations. */
function betweenEvents(rows: readonly TableRow[], state: StateColumn, sheet: OutageSheet): Outage[] {
  const { table, times } = sheet;
  table.use(state.index);
  if (table.index("duration") >= 0) table.note(`an outage ends with the next up; its duration counts only without one`);
  const events = rows.map((row) => ({ row, at: times.moment(row, "start") }));
  // Events of the same time keep their order, also in a log with the newest first.
  if (events.every(({ at }, index) => at <= (events[index - 1]?.at ?? at)) && events[0]?.at !== events.at(-1)?.at)
    events.reverse();
  const ended: Outage[] = [];
  const open = new Map<string, Outage>();
  for (const { row, at } of events.sort((a, b) => a.at - b.at)) {
    const nodes = nodesIn(row, sheet);
    const key = nodes.join();
    const outage = open.get(key);
    if (state.isDown(row)) {
      if (outage?.lasts === never) continue;
      if (outage !== undefined) ended.push(outage);
      const lasts = (times.has(row, "duration") && times.span(row, "duration").length) || never;
      open.set(key, { nodes, at, lasts, kind: kindCalled(cellText(row, state.index)) ?? kindIn(row, sheet) });
    } else if (outage === undefined) {
      table.note(`an up that follows no down does nothing, as in line ${row.line}`, "idle up");
    } else {
      ended.push({ ...outage, lasts: at - outage.at });
      open.delete(key);
    }
  }
  return [...ended, ...open.values()];
}

/** An alert has a row without an end when it fires, and another with the same start when it is resolved. */
function intervals(rows: readonly TableRow[], sheet: OutageSheet): Outage[] {
  const all = rows.map((row) => {
    const at = sheet.times.moment(row, "start");
    return { nodes: nodesIn(row, sheet), kind: kindIn(row, sheet), at, lasts: downtime(row, at, sheet) };
  });
  const idOf = ({ nodes, kind, at }: Outage) => `${nodes} ${kind} ${at}`;
  const resolved = new Set(all.filter(({ lasts }) => lasts !== never).map(idOf));
  return all.filter((outage) => outage.lasts !== never || !resolved.has(idOf(outage)));
}

function downtime(row: TableRow, at: Time, { table, times }: OutageSheet): Duration {
  if (!times.has(row, "end")) return times.has(row, "duration") ? times.span(row, "duration").length : never;
  const lasts = times.moment(row, "end") - at;
  if (lasts < 0) table.refuse(row, "end", "a time after the start");
  if (times.has(row, "duration")) checkDuration(row, lasts, table, times);
  return lasts;
}

/** A duration that contradicts its start and end shows that a column was misread, or that a clock changed. */
function checkDuration(row: TableRow, lasts: Duration, table: HeadedTable<Column>, times: TimeReader<Column>): void {
  const heading = show(table.heading("duration"));
  if (times.lacksUnit(row, "duration")) {
    table.note(`${heading} has no unit, so start and end count`);
    return;
  }
  const { length, unit } = times.span(row, "duration");
  const error = Math.abs(length - lasts);
  if (error < second) return;
  // The timestamps may be the ones that were rounded.
  const step = times.isDated && lasts % minute === 0 ? minute : second;
  if (error > Math.max(unit, step))
    table.refuse(row, "duration", `${formatDuration(lasts)}, the time from start to end`);
  table.note(`${heading} differs by rounding, so start and end count`);
}

function kindIn(row: TableRow, { table, by }: OutageSheet): OutageKind {
  const text = table.text(row, "kind");
  const kind = text === "" ? by : kindCalled(text);
  if (kind !== undefined) return kind;
  const heading = table.heading("kind");
  const meant = /^(?:kind|by)$/i.test(heading) && nearestName(text, outageKinds, mayBeSlip);
  if (meant) failAt(row, table.index("kind"), `no kind of outage is called ${show(text)}; did you mean "${meant}"?`);
  table.note(`words such as ${show(text)} under ${show(heading)} count as ${by}; "by" chooses another kind`, "kind");
  return by;
}

function nodesIn(row: TableRow, { table, find }: OutageSheet): readonly number[] {
  const found = find(table.text(row, "node") || table.refuse(row, "node", "a node id, or the name of a group or site"));
  return typeof found === "string" ? failAt(row, table.index("node"), found) : found;
}

function kindCalled(text: string): OutageKind | undefined {
  const word = headingWords(text).replace(" ", "");
  return outageKinds.find((kind) => kind.toLowerCase() === word);
}
