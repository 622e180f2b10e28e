import { UserError } from "../../../kernel/user-error.ts";

/** One of several equal parts of a sweep's runs. */
export interface Shard {
  /** The shard's number, from 1 to `count`. */
  readonly number: number;
  readonly count: number;
}

/** `--shard 3/16` */
export function parseShard(text: string): Shard {
  const [, number, count] = (/^(\d{1,6})\/(\d{1,6})$/.exec(text) ?? []).map(Number);
  if (number !== undefined && count !== undefined && number >= 1 && number <= count) return { number, count };
  throw new UserError(`--shard: expected a shard such as 3/16, found ${JSON.stringify(text)}`);
}

/**
 * Whether a run belongs to the shard. Neighbouring points, and the seeds of one point, go to different shards: they
 * cost about the same.
 */
export function isInShard({ number, count }: Shard, point: number, seedIndex: number): boolean {
  return (point + seedIndex) % count === number - 1;
}
