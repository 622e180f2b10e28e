import { formatDuration } from "../../kernel/units.ts";
import { formatIds } from "../../scenario/cluster/node-words.ts";
import type { Scenario } from "../../scenario/scenario.ts";
import type { SpreadVersion } from "../spread/version.ts";
import { kindOfTemplate, patternOfTemplate } from "../updates/measured-keys.ts";

/** The most names that may appear at one place in a kind's keys before that part is taken for an id. */
const maxNames = 16;

/** A key as one entry of the workload publishes it. */
interface Entry {
  readonly name: string;
  readonly key: string;
  readonly from: readonly number[];
  readonly size: number;
}

/** Groups the workload's entries by their kind of key, with the largest values first. */
export function entriesByKind({ workload, cluster }: Scenario): ReadonlyMap<string, readonly Entry[]> {
  const all = workload
    .filter((item) => "infos" in item)
    .flatMap(({ infos, from, every }): Entry[] => {
      const pace = every === null ? "once" : typeof every === "number" ? `every ${formatDuration(every)}` : "at random";
      const publishers = from.length === cluster.nodes.length ? "all" : formatIds(from);
      return infos.map(({ key, size }) => ({
        name: `${key} from ${publishers} ${pace}`,
        key,
        from,
        size: typeof size === "number" ? size : 0,
      }));
    });
  const byKind = new Map<string, Entry[]>();
  const counts = new Map<string, number>();
  for (const entry of all.sort((a, b) => b.size - a.size)) {
    const entries = byKind.getOrInsert(patternOfTemplate(entry.key), []);
    // Duplicates are numbered by their rank in size, which survives reordered lines and slightly larger values.
    const count = (counts.get(entry.name) ?? 0) + 1;
    counts.set(entry.name, count);
    entries.push(count > 1 ? { ...entry, name: `${entry.name} (entry ${count})` } : entry);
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
  readonly #entries: readonly Entry[];
  /** The names that have followed each beginning of a form. */
  readonly #names = new Map<string, Set<string>>();

  constructor(scenario: Scenario, pattern: string, entries: readonly Entry[] = []) {
    this.#scenario = scenario;
    this.#pattern = pattern;
    this.#entries = entries;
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
      const names = this.#names.getOrInsertComputed(start, () => new Set());
      if (names.size <= maxNames) names.add(name);
      return start + (names.size > maxNames ? name.replace(/^[^:/]*/, "*") : name);
    }, "");
  }
}
