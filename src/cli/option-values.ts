import { maxSeed } from "../kernel/max-seed.ts";
import { parseDuration, QuantityError } from "../kernel/units.ts";
import { UserError } from "../kernel/user-error.ts";
import { type HostPort, parseAddress } from "../node/grpc/address.ts";
import type { Arguments } from "./command.ts";

/** An option that counts `things`; null if it is not given. */
export function readCount(
  given: Arguments,
  option: string,
  things: string,
  least: number,
  most = 1_000_000,
): number | null {
  const text = given.text(option);
  if (text === undefined) return null;
  const value = text.length <= String(most).length ? wholeNumber(text) : null;
  if (value !== null && value >= least && value <= most) return value;
  throw new UserError(
    `--${option}: expected a number of ${things} (${least} to ${most}), found ${JSON.stringify(text)}`,
  );
}

/** The value of `--jobs`; null if it is not given. */
export function readJobs(given: Arguments): number | null {
  return readCount(given, "jobs", "parallel runs", 1, 1024);
}

const maxSeeds = 100_000;

/** The seeds from `--seed` or `--seeds`; null if neither is given. */
export function readSeeds(seed: string | undefined, seeds: string | undefined): readonly number[] | null {
  if (seed !== undefined && seeds !== undefined) throw new UserError("expected either --seed or --seeds, found both");
  if (seed !== undefined) return [seedOf(seed, "--seed")];
  return seeds === undefined ? null : parseSeeds(seeds);
}

/** `--seeds 20` for the seeds 1 to 20, `--seeds 1,7,9` for these. */
function parseSeeds(text: string): readonly number[] {
  if (!text.includes(",")) {
    const count = wholeNumber(text);
    if (count === null || count < 1 || count > maxSeeds) {
      throw new UserError(
        `--seeds: expected a count (1 to ${maxSeeds}) or a list such as 1,7,9, found ${JSON.stringify(text)}`,
      );
    }
    return Array.from({ length: count }, (_, index) => index + 1);
  }
  const seeds = text.split(",").map((item) => seedOf(item.trim(), "--seeds"));
  const twice = seeds.find((seed, index) => seeds.indexOf(seed) < index);
  if (twice !== undefined) throw new UserError(`--seeds: duplicate seed ${twice}`);
  return seeds;
}

function seedOf(text: string, option: string): number {
  const seed = wholeNumber(text);
  if (seed !== null && seed <= maxSeed) return seed;
  throw new UserError(`${option}: expected a whole number from 0 to ${maxSeed}, found ${JSON.stringify(text)}`);
}

function wholeNumber(text: string): number | null {
  return /^\d{1,15}$/.test(text) ? Number(text) : null;
}

/** A moment of a run in nanoseconds, from a text such as `20s`. Throws `UserError`. */
export function readTime(text: string, option: string): number {
  try {
    return parseDuration(text);
  } catch (error) {
    if (error instanceof QuantityError) throw new UserError(`${option}: ${error.message}`);
    throw error;
  }
}

/** Parses an option or argument that is an address. Throws `UserError`. */
export function readAddress(name: string, text: string): HostPort {
  const address = parseAddress(text);
  if (address !== null) return address;
  throw new UserError(`${name}: expected HOST:PORT, such as 127.0.0.1:26257, found ${JSON.stringify(text)}`);
}
