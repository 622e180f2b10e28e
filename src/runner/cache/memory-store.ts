import { deserialize, serialize } from "node:v8";

/** Entries for the length of one command. Once it is full, it takes no more. */
export class MemoryStore {
  readonly #entries = new Map<string, Buffer>();
  #free = 256 * 1024 * 1024;

  read<Value>(key: string): Value | null {
    const bytes = this.#entries.get(key);
    return bytes === undefined ? null : deserialize(bytes);
  }

  write(key: string, value: unknown): null {
    const bytes = serialize(value);
    this.#free -= bytes.length;
    if (this.#free >= 0) this.#entries.set(key, bytes);
    return null;
  }
}
