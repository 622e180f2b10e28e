// Look-ups in the sequences of a key.

import { assertDefined } from "../../kernel/assert.ts";
import type { ClockTime } from "../../simulation/traced.ts";
import type { Sequence, SpreadVersion, TrackedKey } from "./version.ts";

/** The index of the last version of the sequence that the node holds, or 0 if it holds none. */
export function heldIndex({ held, heldAt }: Sequence, node: number): number {
  return held[heldAt + node] ?? 0;
}

/** Whether the node holds the version, or one that replaces it. */
export function hasVersion(node: number, { sequence, index }: SpreadVersion): boolean {
  return heldIndex(sequence, node) >= index;
}

/** The version with this value, if a node can still be owed it. Values with the same time differ by their writers. */
export function versionWith(key: TrackedKey, writer: number, valueTime: ClockTime): SpreadVersion | undefined {
  const sequence = sequenceOf(key, writer);
  if (sequence === undefined) return undefined;
  const { valueTimes, open, last } = sequence;
  // The search begins at the end, since nearly always one of the newest versions arrives.
  let position = valueTimes.length - 1;
  while (position >= 0 && valueTimes[position] !== valueTime) position--;
  for (let tied = position - 1; tied >= 0 && valueTimes[tied] === valueTime; tied--) {
    if (open[tied]?.origin === writer || open[position]?.origin !== writer) position = tied;
  }
  if (position >= 0) return open[position];
  if (last !== null && valueTime >= last.valueTime) return last;
  return key.latest?.sequence === sequence && valueTime >= key.latest.valueTime ? key.latest : undefined;
}

/**
 * The open versions just before a new one that other writers published at the same instant, with the same time. None of
 * them is newer than another, so a node that holds one is owed no other.
 */
export function tiedWith({ sequence: { open }, origin, publishedAt, valueTime }: SpreadVersion): SpreadVersion[] {
  const isTied = (other: SpreadVersion) =>
    other.valueTime === valueTime && other.publishedAt === publishedAt && other.origin !== origin;
  return open.slice(open.findLastIndex((other) => !isTied(other)) + 1);
}

/** The position of the first open version after `index`. */
export function positionAfter({ open }: Sequence, index: number): number {
  let position = open.length;
  while (position > 0 && assertDefined(open[position - 1]).index > index) position--;
  return position;
}

export function sequenceOf({ isUsers, sequences }: TrackedKey, writer: number): Sequence | undefined {
  if (!isUsers) return sequences[0];
  for (const sequence of sequences) if (sequence.writer === writer) return sequence;
  return undefined;
}

/** The version that a node holds now, if any node can still be owed it. */
export function versionAt({ sequences, latest }: TrackedKey, node: number): SpreadVersion | undefined {
  let newest: SpreadVersion | undefined;
  for (const sequence of sequences) {
    const index = heldIndex(sequence, node);
    const isHeld = (version: SpreadVersion | null) => version?.sequence === sequence && version.index === index;
    const held = [sequence.last, latest].find(isHeld) ?? sequence.open.findLast(isHeld);
    if (held != null && (newest === undefined || held.valueTime > newest.valueTime)) newest = held;
  }
  return newest;
}
