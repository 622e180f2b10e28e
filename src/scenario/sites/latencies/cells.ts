import { type Duration, millisecond } from "../../../kernel/time.ts";
import { formatDuration, parseSpeed } from "../../../kernel/units.ts";
import { countOf } from "../../../kernel/words.ts";
import { defaults } from "../../defaults.ts";
import { firstNames } from "../../overlay/file/named-graph.ts";
import { type Mistake, maxMistakes, ScenarioError } from "../../scenario-error.ts";
import { tidyName } from "../../spelling.ts";
import {
  directionIn,
  isDistance,
  latencyRank,
  metresIn,
  timeUnitOf,
  unitIn,
  unitInSentence,
  unitName,
} from "../../table/headings.ts";
import { type DecimalMark, type NumberContext, NumberReader } from "../../table/numbers.ts";
import { cellText, placeOfField, type TableRow } from "../../table/rows.ts";
import type { Separator } from "../../table/split-line.ts";
import { show } from "../../written.ts";
import { implausibleValues, maxLatency, propagationDelay, readLatency } from "../latency-value.ts";
import type { DeclaredSites } from "../schema.ts";
import type { SiteLimit, Sites } from "../settings.ts";

/** What a scenario may say of a table, where the table itself does not. */
export type LatencyTableOptions = Omit<Extract<DeclaredSites, { rtt: unknown }>, "rtt">;

/** What a table says. */
export interface WrittenLatencies {
  readonly place: TableRow;
  readonly names: readonly string[];
  /** One way, row-major; undefined where the table says nothing. */
  readonly latency: readonly (Duration | undefined)[];
  /** The name of the table's layout, such as "a matrix". */
  readonly layout: string;
  readonly limits?: readonly SiteLimit[];
}

/** A number alone would mean a node wherever a scenario names sites. */
export function siteNameOf(text: string): string {
  const [, number] = /^(\d+)(?:\.0+)?$/.exec(text) ?? [];
  return number === undefined ? tidyName(text) : `site-${number}`;
}

/** Reads the latencies of one table, and collects what is wrong with it and what is assumed. */
export class LatencyCells {
  readonly mistakes: Mistake[] = [];
  readonly options: LatencyTableOptions;
  readonly #remarks: string[] = [];
  readonly #titles: readonly string[];
  readonly #notation: Omit<NumberContext, "cells">;
  readonly #speed: number;
  readonly #numbers: NumberReader;
  #cells: () => Iterable<string> = () => [];
  #unit: Duration = millisecond;
  /** The unit of plain numbers, if they are distances. */
  #metres: number | undefined;
  #isOneWay = false;
  #hasDirection = false;
  #origin = "assumed";
  #isAmbiguous = false;
  #hasBareNumbers = false;
  readonly #zeros: SitePair[] = [];

  /** `titles`: the text around the table. `setting`: how a user states the decimal mark. */
  constructor(
    options: LatencyTableOptions,
    separator: Separator,
    titles: readonly string[],
    setting = (mark: DecimalMark) => `"decimal: ${mark}"`,
  ) {
    this.options = options;
    this.#titles = titles;
    this.#speed = options.propagation ?? parseSpeed(defaults.propagation);
    this.#notation = { separator, stated: options.decimal, setting };
    this.#numbers = new NumberReader({ ...this.#notation, cells: () => this.#cells() });
  }

  get hasDistances(): boolean {
    return this.#metres !== undefined;
  }

  /**
   * Settles what the values mean: as the scenario says, or else their `heading`, or else a title. `cells` are all of
   * them. `usual` holds where nothing gives the direction.
   */
  begin(heading: string, cells: () => Iterable<string>, usual: LatencyTableOptions["values"] = "round-trip"): void {
    this.#cells = cells;
    const { unit, values } = this.options;
    const isTime = unitIn(heading) !== undefined || Number.isFinite(latencyRank(heading));
    const caption = isTime ? undefined : this.#titles.find((text) => /^\W*(?:distance|length)s?\b/i.test(text));
    if (unit === undefined || unit === "km")
      this.#metres = metresIn(heading) ?? metresIn(caption ?? "") ?? (unit && 1000);
    if (this.hasDistances) {
      this.#isOneWay = values !== "round-trip";
      this.note(`latencies are computed from distances at ${this.#speed / 1e6} km/ms`);
      return;
    }
    if (unit === undefined && isDistance(heading))
      this.note(`${show(heading.trim())} is read as a time; for kilometres, write "unit: km"`);
    const sources = [
      { origin: "as the scenario says", unit: unit === undefined ? undefined : timeUnitOf(unit) },
      { origin: "as the header says", unit: unitIn(heading) },
      { origin: "as the text around it says", unit: this.#titles.map(unitInSentence).findLast(Boolean) },
    ];
    const found = sources.find((source) => source.unit !== undefined);
    this.#unit = found?.unit ?? millisecond;
    this.#origin = found?.origin ?? "assumed";
    const stated =
      values ?? directionIn(heading) ?? this.#titles.map(directionIn).find((each) => each === "round-trip");
    this.#isOneWay = (stated ?? usual) === "one-way";
    this.#hasDirection = stated !== undefined;
    const isRoundTrip = [heading, ...this.#titles].some((each) => /rtt|round.?trip/i.test(each));
    const texts = values !== undefined ? [heading] : isRoundTrip ? [] : this.#titles;
    if (!this.#isOneWay && texts.some((each) => directionIn(each) === "one-way"))
      this.note(`the values are halved as round trips, though the file says one way; "values: one-way" keeps them`);
  }

  /** One way; undefined for no value, and for 0, which `withZeros` settles. */
  latency(
    row: TableRow,
    index: number,
    { from, to, unit }: { from: number; to: number; unit?: Duration | undefined },
  ): Duration | undefined {
    const text = this.#number(row, index, unit ?? this.#unit);
    const value = text === undefined ? null : this.#value(text, unit);
    if (value === null) return undefined;
    if (value === undefined || value > maxLatency) {
      const name = (unit ?? this.#unit) === millisecond ? "milliseconds" : unitName(unit ?? this.#unit);
      const expected = this.hasDistances ? "a distance" : `a latency in ${name}, or with its unit`;
      this.add(row, index, `expected ${expected}, found ${show(cellText(row, index))}`);
      return undefined;
    }
    if (value === 0 && from !== to) this.#zeros.push([from, to]);
    if (value === 0) return undefined;
    if (unit === undefined && /[\d.]$/.test(text ?? "")) this.#hasBareNumbers = true;
    return Math.round(this.#isOneWay ? value : value / 2);
  }

  /** The cells of another column, in plain notation. */
  numbers(rows: readonly { readonly row: TableRow }[], index: number): string[] {
    const cells = () => [...rows.map(({ row }) => cellText(row, index)), ...this.#cells()];
    const reader = new NumberReader({ ...this.#notation, cells });
    const texts = rows.map(({ row }) => reader.read(row, index));
    this.note(...reader.remarks);
    return texts;
  }

  add(row: TableRow, index: number, problem: string): void {
    if (this.mistakes.length < maxMistakes) this.mistakes.push({ place: placeOfField(row, index), problem });
  }

  note(...assumptions: string[]): void {
    this.#remarks.push(...assumptions);
  }

  /** A 0 between two sites puts them in one place, or else is no value. Remarks on either. */
  withZeros(written: WrittenLatencies): WrittenLatencies {
    const { names } = written;
    const { within } = this.options;
    const pairs = colocatedPairs(names, written.latency, this.#zeros);
    const latency = [...written.latency];
    for (const [a, b] of pairs) latency[a * names.length + b] = latency[b * names.length + a] = within;
    const sites = firstNames([...new Set(pairs.flat())].map((site) => names[site] ?? ""));
    const apart = `${formatDuration(within)} apart, as within a site`;
    if (pairs.length > 0) this.note(`sites listed at 0 (${sites}) are ${apart}; -1 would mean no value`);
    const zeros = this.#zeros.length - pairs.length;
    if (zeros > 0) this.note(`0 between two sites, in ${countOf(zeros, "cell")}: no value`);
    return { ...written, latency };
  }

  /** What was assumed, then `others`, then what is implausible about the result. */
  remarksOn(sites: Pick<Sites, "names" | "latency">, limits: readonly SiteLimit[], others: readonly string[] = []) {
    const warnings = implausibleValues(sites, limits, "table");
    return { warnings, remarks: [...this.#remarks, ...this.#numbers.remarks, ...others, ...warnings] };
  }

  /** "round trips in ms (assumed)" */
  describe(): string {
    if (this.hasDistances) return "distances";
    const what = this.#isOneWay ? "one-way latencies" : "round trips";
    return !this.#hasBareNumbers ? `${what} with their units` : `${what} in ${unitName(this.#unit)} (${this.#origin})`;
  }

  /** Undefined where both the unit and the direction are stated. */
  assumed(): string | undefined {
    if (this.hasDistances) return undefined;
    const lacksUnit = this.#hasBareNumbers && this.#origin === "assumed";
    const settings = [
      ...(this.#hasDirection ? [] : [`values: ${this.#isOneWay ? "one-way" : "round-trip"}`]),
      ...(lacksUnit ? ["unit: ms"] : []),
    ];
    if (settings.length === 0) return undefined;
    const unit = this.#hasBareNumbers ? ` in ${unitName(this.#unit)}` : "";
    return `read as ${this.#isOneWay ? "one-way latencies" : "round trips"}${unit} (assuming \`${settings.join(", ")}\`)`;
  }

  /** As `readLatency`, but a distance gives the time that a signal takes. */
  #value(text: string, unit: Duration | undefined): Duration | null | undefined {
    const length = Number(this.#metres === 1000 ? text.replace(/km$/i, "") : text);
    if (this.#metres === undefined || unit !== undefined || !(length > 0)) return readLatency(text, unit ?? this.#unit);
    return propagationDelay(length * this.#metres, this.#speed, this.options.within);
  }

  /** Undefined for an ambiguous one, of which the first is reported: one setting decides them all. */
  #number(row: TableRow, index: number, unit: Duration): string | undefined {
    try {
      return this.#numbers.read(row, index, unit === 1);
    } catch (error) {
      if (!(error instanceof ScenarioError)) throw error;
      if (!this.#isAmbiguous) this.add(row, index, error.problem);
      this.#isAmbiguous = true;
      return undefined;
    }
  }
}

export type SitePair = readonly [from: number, to: number];

/**
 * The pairs whose 0 means "in one place". Measured matrices also write 0 for a lost probe, so a table's zeros count only
 * if the sites of each such pair are equally far from all others.
 */
export function colocatedPairs(
  names: readonly string[],
  latency: readonly (Duration | undefined)[],
  zeros: readonly SitePair[],
): SitePair[] {
  const size = names.length;
  const measured = (a: number, b: number) => latency[a * size + b] ?? latency[b * size + a];
  const pairs = zeros.filter(([a, b]) => measured(a, b) === undefined);
  if (pairs.length === 0) return [];
  const known = Float64Array.from(latency, (_, at) => measured(Math.floor(at / size), at % size) ?? Number.NaN);
  for (const [a, b] of pairs) known[a * size + b] = known[b * size + a] = 0;
  const areAlike = ([a, b]: SitePair) =>
    names.every((_, other) => other === a || other === b || !differ(known[a * size + other], known[b * size + other]));
  // One pair for each site is evidence enough, and keeps the time quadratic.
  return [...new Map(pairs)].every(areAlike) ? pairs : [];
}

/** By more than rounding and noise; false if either is unknown. */
function differ(a: Duration = Number.NaN, b: Duration = Number.NaN): boolean {
  return Math.abs(a - b) > millisecond / 2 + 0.15 * Math.min(a, b);
}
