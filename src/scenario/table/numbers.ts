import { show } from "../written.ts";
import { commentsAbove, failAt, type TableRow } from "./rows.ts";
import type { Separator } from "./split-line.ts";

export type DecimalMark = "point" | "comma";

/** A number with separators of thousands or a decimal comma, and what follows it. */
const written = /^([+-]?)(\d[\d.,' ’]*\d|\d|[.,]\d+)((?:e[+-]?\d+)?\s*[\p{L}%]*)$/iu;

/** What most cells are, and needs no rewriting. */
const usual = /^\d+(?:\.\d+)?(?: ?[a-zA-Z]+)?$/;

/** Either a fraction with three digits, or thousands. */
const ambiguous = /^[1-9]\d{0,2}[.,]\d{3}$/;

const forms: Readonly<Record<DecimalMark, RegExp>> = {
  point: /^(?:\d*|[1-9]\d{0,2}(?:[,' ’]\d{3})+)(?:\.\d+)?$/,
  comma: /^(?:\d*|[1-9]\d{0,2}(?:[.' ’]\d{3})+)(?:,\d+)?$/,
};

/** Full-width digits, no-break spaces and the minus sign as their ASCII forms. */
function ascii(text: string): string {
  return /^[ -~]*$/.test(text) ? text.trim() : text.normalize("NFKC").replace("−", "-").trim();
}

/**
 * A cell as a program would write it: `1.234,5 ms` → `1234.5 ms`. `mark` decides where both readings are possible.
 * Other text stays as it is.
 */
export function plainNumber(cell: string, mark: DecimalMark = "point"): string {
  if (mark === "point" ? usual.test(cell) : /^\d+$/.test(cell)) return cell;
  const text = ascii(cell);
  const [, sign, digits, rest] = written.exec(text) ?? [];
  if (digits === undefined) return text;
  const fitting = [mark, mark === "point" ? "comma" : "point"] as const;
  const found = fitting.find((each) => forms[each].test(digits));
  if (found === undefined) return text;
  const plain = found === "point" ? digits.replace(/[^\d.]/g, "") : digits.replace(/[^\d,]/g, "").replace(",", ".");
  return `${sign}${plain}${rest}`;
}

/** The mark that a comment above the table states: `# decimal: comma`. */
export function statedMark(text: string): DecimalMark | undefined {
  const marks = commentsAbove(text).map((line) => /^\s*decimal: *(point|comma)\b/i.exec(line.text)?.[1]);
  return marks.find((mark) => mark !== undefined)?.toLowerCase() as DecimalMark | undefined;
}

export interface NumberContext {
  readonly separator: Separator;
  readonly stated: DecimalMark | undefined;
  /** All cells with numbers that are written alike; only asked for when one is ambiguous. */
  readonly cells: () => Iterable<string>;
  /** How a user states the mark, for messages. */
  readonly setting: (mark: DecimalMark) => string;
}

/**
 * Reads the numbers of one table. Whether `1,210` is a fraction or thousands follows from the other numbers, or is
 * refused.
 */
export class NumberReader {
  /** What was assumed. */
  readonly remarks: string[] = [];
  readonly #context: NumberContext;
  #evidence: ReturnType<typeof evidenceOf> | undefined;

  constructor(context: NumberContext) {
    this.#context = context;
  }

  /** The cell as `plainNumber` writes it. `isWhole`: its column counts bytes or nanoseconds. Throws `ScenarioError`. */
  read(row: TableRow, index: number, isWhole = false): string {
    const cell = row.fields[index]?.text ?? "";
    if (usual.test(cell) && (!/\.\d{3}(?!\d)/.test(cell) || this.#knownMark() === "point")) return cell;
    const [, , digits = "", rest = ""] = written.exec(ascii(cell)) ?? [];
    if (!ambiguous.test(digits) || /^e/i.test(rest)) return plainNumber(cell);
    const own = digits.includes(",") ? "comma" : "point";
    const other = own === "comma" ? "point" : "comma";
    const isCount = rest === "" ? isWhole : /^\s*(?:B|ns)$/.test(rest);
    const mark = this.#knownMark() ?? (isCount ? this.#ofCount(own) : this.#assumed(own, cell));
    if (mark !== undefined) return plainNumber(cell, mark);
    const { setting } = this.#context;
    const [fraction, thousands] = [Number(plainNumber(digits, own)), plainNumber(digits, other)];
    const choice = `${setting(own)} for the first, or ${setting(other)} for the second`;
    return failAt(row, index, `${show(cell)} may be ${fraction} or ${thousands}: write ${choice}`);
  }

  #knownMark(): DecimalMark | undefined {
    if (this.#context.stated !== undefined) return this.#context.stated;
    this.#evidence ??= evidenceOf(this.#context.cells());
    const { marks } = this.#evidence;
    return marks.size !== 1 ? undefined : marks.has("point") ? "point" : "comma";
  }

  /** Counts have no fractions, unless a program printed them. */
  #ofCount(own: DecimalMark): DecimalMark {
    return own === "point" && this.#context.separator === ";" ? "comma" : "point";
  }

  /**
   * Semicolons go with decimal commas, all other separators with points; and tools such as ping print every number with
   * three decimals.
   */
  #assumed(own: DecimalMark, cell: string): DecimalMark | undefined {
    const { separator, setting } = this.#context;
    if (this.#evidence?.marks.size !== 0) return undefined;
    if (own === "point" && separator !== ";") return own;
    const isUsual = own === "comma" && separator === ";";
    if (!isUsual && (this.#evidence.hasWholeNumbers || separator === ",")) return undefined;
    const other = own === "comma" ? "point" : "comma";
    if (this.remarks.length === 0) {
      this.remarks.push(`${show(cell)} is read with a decimal ${own}; for thousands, write ${setting(other)}`);
    }
    return own;
  }
}

/** `marks` are the decimal marks of the numbers that can be read in one way only. */
function evidenceOf(cells: Iterable<string>): { marks: Set<DecimalMark>; hasWholeNumbers: boolean } {
  const marks = new Set<DecimalMark>();
  let hasWholeNumbers = false;
  let count = 0;
  for (const cell of cells) {
    const [, sign, digits = ""] = written.exec(ascii(cell)) ?? [];
    const [point, comma] = [forms.point.test(digits), forms.comma.test(digits)];
    if (point !== comma) marks.add(point ? "point" : "comma");
    hasWholeNumbers ||= sign !== "-" && /^[1-9]\d*$/.test(digits);
    if (++count === maxEvidence) break;
  }
  return { marks, hasWholeNumbers };
}

/** Cells; a long recording is not read twice. */
const maxEvidence = 100_000;
