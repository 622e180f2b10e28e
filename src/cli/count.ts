import { UserError } from "../kernel/user-error.ts";
import type { Arguments } from "./command.ts";

const maxCount = 1_000_000;

/** An option that counts `things`; null if it is not given. */
export function readCount(given: Arguments, option: string, things: string, least: number): number | null {
  const text = given.text(option);
  if (text === undefined) return null;
  const value = /^\d{1,7}$/.test(text) ? Number(text) : -1;
  if (value >= least && value <= maxCount) return value;
  throw new UserError(
    `--${option}: expected a number of ${things} (${least} to ${maxCount}), found ${JSON.stringify(text)}`,
  );
}
