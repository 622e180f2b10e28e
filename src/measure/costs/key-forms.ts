import { formatDuration } from "../../kernel/units.ts";
import { formatIds } from "../../scenario/cluster/node-words.ts";
import type { Scenario } from "../../scenario/scenario.ts";
import { kindOfTemplate, patternOfTemplate } from "../measured-keys.ts";
import type { SpreadVersion } from "../spread/version.ts";

/** With more names than this at one place, that part of the keys is taken for an id. */
const maxNames = 16;

/** A key as one entry of the workload publishes it. */
interface Entry {
  readonly name: string;
  readonly key: string;
  readonly from: readonly number[];
  readonly size: number;
}

export function entriesByKind({ workload, cluster }: Scenario): ReadonlyMap<string, readonly Entry[]> {
  const byKind = new Map<string, Entry[]>();
  const counts = new Map<string, number>();
  for (const { infos, from, every } of workload.filter((item) => "infos" in item)) {
    const pace = every === null ? "once" : typeof every === "number" ? `every ${formatDuration(every)}` : "at random";
    const publishers = from.length === cluster.nodes.length ? "all" : formatIds(from);
    for (const { key, size } of infos) {
      const entries = byKind.get(patternOfTemplate(key)) ?? [];
      byKind.set(patternOfTemplate(key), entries);
      const stem = `${key} from ${publishers} ${pace}`;
      // Duplicates are numbered, since a name with the size in it would change when the value grows.
      const count = (counts.get(stem) ?? 0) + 1;
      counts.set(stem, count);
      entries.push({
        name: count > 1 ? `${stem} (entry ${count})` : stem,
        key,
        from,
        size: typeof size === "number" ? size : 0,
      });
    }
  }
  return byKind;
}

/**
 * Divides a kind of key into forms, so that the cost of a frequent one cannot hide that of a rare one. A form is an
 * entry of the workload or, for other keys, the key without its numbers and ids: `svc:load:*` and `svc:routes`.
 */
export class KeyForms {
  readonly #scenario: Scenario;
  readonly #pattern: string;
  /** The largest values first. */
  readonly #entries: readonly Entry[];
  /** The names that have followed each beginning of a form. */
  readonly #names = new Map<string, Set<string>>();

  /** `entries` are those of this kind, from `entriesByKind`. */
  constructor(scenario: Scenario, pattern: string, entries: readonly Entry[] = []) {
    this.#scenario = scenario;
    this.#pattern = pattern;
    this.#entries = entries.toSorted((a, b) => b.size - a.size);
  }

  of({ key, origin, length }: SpreadVersion): string {
    if (this.#entries.length === 0) return this.final(key.replace(/\d+/g, "*"));
    if (this.#entries.length === 1) return this.#pattern;
    const fits = (template: string) =>
      template === key || kindOfTemplate(template.replaceAll("{node}", `${origin}`), this.#scenario).fits(key);
    const fitting = this.#entries.filter((entry) => entry.from.includes(origin) && fits(entry.key));
    // Only their sizes tell entries apart that write the same key at the same node.
    return (fitting.find(({ size }) => size <= length) ?? fitting.at(-1))?.name ?? this.#pattern;
  }

  /** The form without the parts that have turned out to be ids since it was first seen. */
  final(form: string): string {
    if (this.#entries.length > 0) return form;
    return form.split(/(?<=[:/])/).reduce((start, name) => {
      const names = this.#names.get(start) ?? new Set();
      this.#names.set(start, names);
      if (names.size <= maxNames) names.add(name);
      return start + (names.size > maxNames ? name.replace(/^[^:/]*/, "*") : name);
    }, "");
  }
}
