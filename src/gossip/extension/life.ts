import { later, type Stamp } from "../stamp.ts";

/**
 * How many processes of one node id can be told apart. A library node ends all its origin stamps in the same twelve
 * bits, so two stamps show whether the node restarted between them, whatever its clock did.
 */
export const lives = 4096;

export function lifeOf(stamp: Stamp): number {
  return typeof stamp === "number" ? stamp & (lives - 1) : Number(stamp & BigInt(lives - 1));
}

/** The first stamp of that life that is not before `stamp`. */
export function stampOfLife(stamp: Stamp, life: number): Stamp {
  return later(stamp, (life - lifeOf(stamp)) & (lives - 1));
}
