import type { Item } from "../../protocols/protocol.ts";
import { filledValue } from "../../simulation/workload/filled-value.ts";

/** Turns the workload's items into strings that a program can send, and recognizes them when they come back. */
export class PublishedValues {
  readonly #byVersion = new Map<number, Item>();
  /** The values that a test has chosen, by their bytes. */
  readonly #chosen = new Map<string, Item>();

  /** Its version, then noise, so that compression gains no more than on base64. */
  valueOf(item: Item): string {
    const version = item.version.toString(36);
    if (version.length > item.bytes)
      throw new RangeError(`workload: ${item.key} needs a size of at least ${version.length} B, to hold its version`);
    this.#byVersion.set(item.version, item);
    const noise = Buffer.from(filledValue(item.bytes, item.version, item.key)).toString("base64url");
    return `${version}.${noise}`.slice(0, item.bytes);
  }

  choose(item: Item, value: Buffer): void {
    this.#chosen.set(value.toString("latin1"), item);
  }

  itemOf(value: Buffer): Item | undefined {
    const chosen = this.#chosen.size === 0 ? undefined : this.#chosen.get(value.toString("latin1"));
    const item = this.#byVersion.get(Number.parseInt(value.toString("latin1", 0, 10), 36));
    return chosen ?? (item?.bytes === value.length ? item : undefined);
  }
}

/** Null for anything but text and bytes. */
export function bytesOfValue(value: unknown): Buffer | null {
  if (value instanceof ArrayBuffer) return Buffer.from(value);
  return typeof value === "string" || value instanceof Uint8Array ? Buffer.from(value) : null;
}
