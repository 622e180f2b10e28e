import { readLatency } from "../sites/latency-value.ts";
import { plainNumber } from "./numbers.ts";

/** Whether a cell is a number or a time, or stands for none. */
export function isValueCell(text: string): boolean {
  return readLatency(plainNumber(text), 1) !== undefined;
}

/** Whether a cell is a number or a time that is not negative. */
export function isNumberCell(text: string): boolean {
  return typeof readLatency(plainNumber(text), 1) === "number";
}

/** Whether a cell can only be data: a number of either sign, or a truth value. */
export function isFigure(text: string): boolean {
  return isNumberCell(text.replace(/^[-−]/, "")) || /^(?:true|false)$/i.test(text);
}

export function isWord(text: string): boolean {
  return !isValueCell(text) && !isFigure(text);
}

export function isWholeNumber(text: string | undefined): boolean {
  return /^\d+$/.test(text ?? "");
}
