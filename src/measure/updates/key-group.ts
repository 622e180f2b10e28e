import { assertDefined } from "../../kernel/assert.ts";
import type { TracedInfo, TracedKey, TracedMessage } from "../../simulation/traced.ts";

/** The part of a key before the first colon. */
export function groupOf(key: string): string {
  const colon = key.indexOf(":");
  return colon < 0 ? key : key.slice(0, colon);
}

/** A map from keys, stored as an array by key index, since probes look up every info that is sent or stored. */
export class ByKey<T> {
  readonly #byIndex: (T | undefined)[] = [];
  readonly #values: T[] = [];

  get(index: number): T | undefined {
    return index < this.#byIndex.length ? this.#byIndex[index] : undefined;
  }

  /** Adds the value of a key, which must not have one yet. */
  set({ index }: TracedKey, value: T): void {
    while (this.#byIndex.length <= index) this.#byIndex.push(undefined);
    this.#byIndex[index] = value;
    this.#values.push(value);
  }

  /** The values of all keys, in the order in which they were set. */
  values(): readonly T[] {
    return this.#values;
  }
}

/** Maps each key to a group, such as a counter for its prefix. A key's group is looked up once and then cached. */
export class KeyGroups<T> {
  readonly #find: (key: string) => T;
  readonly #byKey = new ByKey<T>();

  constructor(find: (key: string) => T) {
    this.#find = find;
  }

  of(info: TracedInfo): T {
    return this.#byKey.get(info.keyIndex) ?? this.#add(info.record.key);
  }

  /** The group of the info at this place in the delta. Reads the infos as objects only if the key is new. */
  inMessage(message: TracedMessage, place: number): T {
    const index = message.keyIndexAt(place);
    return this.#byKey.get(index) ?? assertDefined(message.delta.map(this.of, this)[place]);
  }

  #add(key: TracedKey): T {
    const group = this.#find(key.text);
    this.#byKey.set(key, group);
    return group;
  }
}
