import { assertDefined } from "../kernel/assert.ts";
import type { TracedInfo, TracedKey, TracedMessage } from "../simulation/traced.ts";
import { ByKey } from "./by-key.ts";

/** The part of a key before the first colon. */
export function groupOf(key: string): string {
  const colon = key.indexOf(":");
  return colon < 0 ? key : key.slice(0, colon);
}

/** What is counted by the group of a key. A key's group is found once. */
export class KeyGroups<T> {
  readonly #make: (group: string) => T;
  readonly #groups = new Map<string, T>();
  readonly #byKey = new ByKey<T>();

  /** `make` makes what is counted for a group that has not been there. */
  constructor(make: (group: string) => T) {
    this.#make = make;
  }

  of(info: TracedInfo): T {
    return this.#byKey.get(info.keyIndex) ?? this.#find(info.record.key);
  }

  /** The group of the info at this place in the delta. Reads the infos as objects only if the key is new. */
  inMessage(message: TracedMessage, place: number): T {
    const index = message.keyIndexAt(place);
    return this.#byKey.get(index) ?? assertDefined(message.delta.map(this.of, this)[place]);
  }

  /** All groups, in the order in which they came. */
  all(): T[] {
    return [...this.#groups.values()];
  }

  #find(key: TracedKey): T {
    const name = groupOf(key.text);
    const group = this.#groups.get(name) ?? this.#make(name);
    this.#groups.set(name, group);
    this.#byKey.set(key, group);
    return group;
  }
}
