import type { ConfigurationPlace, ReadConfiguration } from "./configuration.ts";
import { formatPlace } from "./entry.ts";

type Guess = "size" | "rings" | "zones" | "gossip" | "chart defaults" | "version";

/** Keeps track of what an import has used, left out and assumed, so that nothing about gossip goes unmentioned. */
export class Findings {
  readonly assumed = new Set<string>();
  readonly guessed = new Set<Guess>();
  readonly #used = new Set<string>();
  readonly #unused = new Map<string, ReadConfiguration["unused"][number]>();

  use<Place extends ConfigurationPlace | undefined>(place: Place): Place {
    if (place !== undefined) this.#used.add(formatPlace(place));
    return place;
  }

  /** An assumption that can change a bill several times over. */
  guess(what: Guess, assumption: string): void {
    this.guessed.add(what);
    this.assumed.add(assumption);
  }

  /** The first reason stands. */
  skip({ file, line, name }: ConfigurationPlace, reason: string): void {
    const key = formatPlace({ file, line, name });
    this.#unused.getOrInsert(key, { file, line, name, reason });
  }

  has(place: ConfigurationPlace): boolean {
    return this.#used.has(formatPlace(place)) || this.#unused.has(formatPlace(place));
  }

  /** A list, or a flag that many workloads repeat, appears once. */
  unused(): ReadConfiguration["unused"] {
    const seen = new Set<string>();
    return [...this.#unused.values()].filter((setting) => {
      const key = `${setting.file} ${setting.name} ${setting.reason}`;
      return !this.#used.has(formatPlace(setting)) && !seen.has(key) && seen.add(key);
    });
  }
}
