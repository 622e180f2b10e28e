import { assertDefined } from "../../kernel/assert.ts";
import { withPlace } from "../cluster/placeholders.ts";
import type { Cluster } from "../cluster/settings.ts";
import { suggestion } from "../nearest-name.ts";
import type { Problems } from "../problems.ts";
import type { Scenario } from "../scenario.ts";
import { wildcard } from "../wildcard.ts";
import { type FieldPath, show } from "../written.ts";
import type { ReplayedInfo, WorkloadItem } from "./settings.ts";

type Custom = Extract<WorkloadItem, { infos: unknown }>;

/**
 * Keys of one form. `{node}` in it stands for each of `nodes`, `{of}` for each of `of`; with `isPattern`, `*` for
 * anything.
 */
export interface KeyForm {
  readonly form: string;
  readonly nodes: Iterable<number>;
  readonly of: Iterable<number>;
  readonly isPattern?: true;
}

export type Publishing = Pick<Scenario, "cluster" | "network" | "protocol" | "workload">;

/** The keys that an item of the workload lists or replays. The protocol knows those of other items. */
export function listedKeys(item: WorkloadItem, { cluster, network }: Pick<Scenario, "cluster" | "network">): KeyForm[] {
  if ("replay" in item)
    return replayedKeys(item.replay).flatMap(({ key, from }) =>
      byPlace(key, { from, of: null }, cluster.nodes, network.sites),
    );
  return "infos" in item ? item.infos.flatMap(({ key }) => byPlace(key, item, cluster.nodes, network.sites)) : [];
}

/** Each key of a recording, with the nodes that publish it. */
function replayedKeys(infos: readonly ReplayedInfo[]): { readonly key: string; readonly from: readonly number[] }[] {
  const found = new Map<string, Set<number>>();
  for (const { key, node } of infos) found.getOrInsert(key, new Set()).add(node);
  return [...found].map(([key, from]) => ({ key, from: [...from] }));
}

/** One form for each group and site whose names the key has in it. */
function byPlace(
  key: string,
  { from, of }: Pick<Custom, "from" | "of">,
  places: Cluster["nodes"],
  sites: readonly string[],
): KeyForm[] {
  if (!/\{(?:group|site|region|zone)\}/.test(key)) return [{ form: key, nodes: from, of: of ?? [] }];
  const forms = Map.groupBy(from, (node) => withPlace(key, assertDefined(places[node - 1]), sites));
  return [...forms].map(([form, nodes]) => ({ form, nodes, of: of ?? [] }));
}

/** Finds a pattern that no key fits. */
export function checkKeys(pattern: string, keys: readonly KeyForm[], path: FieldPath, problems: Problems): void {
  if (fitsAny(pattern, keys)) return;
  const known = [...new Set(keys.map(({ form }) => form.replace(/\{(?:node|of|seq)\}/g, "*")))];
  problems.add(path, `no key of this scenario fits ${show(pattern)}${suggestion(pattern, known)}`);
}

/**
 * Whether one of the keys fits the pattern. Where there are too many to try them all, those that may fit are taken to
 * do so: an expectation is not refused for being hard to check. So are keys that no node publishes, since the names of
 * their nodes were wrong, which is a mistake of its own.
 */
export function fitsAny(pattern: string, keys: readonly KeyForm[]): boolean {
  const fits = wildcard(pattern);
  const head = before(pattern, "*");
  return keys.some(({ form, nodes, of, isPattern }) => {
    const start = before(form, isPattern ? "*" : "{");
    if (!start.startsWith(head) && !head.startsWith(start)) return false;
    if ((isPattern && start !== form) || form.includes("{seq}")) return true;
    if (isPattern) return fits(form);
    let tries = 0;
    for (const node of form.includes("{node}") ? nodes : [0]) {
      const forNode = form.replaceAll("{node}", String(node));
      for (const subject of form.includes("{of}") ? of : [0]) {
        if (fits(forNode.replaceAll("{of}", String(subject))) || ++tries > maxTries) return true;
      }
    }
    return tries === 0;
  });
}

/** Less than a second. */
const maxTries = 1_000_000;

/** From 1, without room for them all: stores may be many. */
export function upTo(count: number): Iterable<number> {
  return {
    *[Symbol.iterator]() {
      for (let id = 1; id <= count; id++) yield id;
    },
  };
}

/** The part of a text before the first `mark`, or all of it. */
function before(text: string, mark: string): string {
  const end = text.indexOf(mark);
  return end < 0 ? text : text.slice(0, end);
}
