import { second } from "../../kernel/time.ts";
import { exactDuration, parseDuration } from "../../kernel/units.ts";
import type { ExploredField } from "../../scenario/explore/exploration.ts";
import type { Scenario } from "../../scenario/scenario.ts";
import { type FieldPath, type Written, type WrittenMapping, writtenAt } from "../../scenario/written.ts";

/**
 * What varies where a scenario does not say: when its faults come, how long they last and whom they hit, latencies that
 * are the same everywhere, and the span in which nodes start. Times and latencies are between half and twice of what is
 * written: beyond that, bad values would be no surprise.
 */
export function usualFields(tree: WrittenMapping, scenario: Scenario): ExploredField[] {
  const faults = writtenAt(tree, ["faults"]);
  const count = faults?.kind === "list" ? faults.items.length : 0;
  const latest = scenario.duration / 2;
  return [
    ...Array.from({ length: count }, (_, index): FieldPath => ["faults", index]).flatMap((fault) => [
      ...spanAt(tree, [...fault, "at"], latest),
      ...spanAt(tree, [...fault, "for"], latest),
      ...spanAt(tree, [...fault, "restart"], latest),
      ...targets.flatMap((target) => placeAt(tree, [...fault, ...target], scenario)),
    ]),
    ...spanAt(tree, ["network", "sites", "latency"], second),
    ...spanAt(tree, ["network", "sites", "within"], second),
    ...spanAt(tree, ["cluster", "start", "within"], second),
  ];
}

/** Where a fault says whom it hits. */
const targets: readonly FieldPath[] = [
  ["crash"],
  ["powerOff"],
  ["stop"],
  ["pause"],
  ["slow", "node"],
  ["clock", "node"],
];

/** From half to twice of the time at `path`, and at most `longest`; nothing where no time is written there. */
function spanAt(tree: WrittenMapping, path: FieldPath, longest: number): ExploredField[] {
  const value = scalarAt(tree, path);
  const time = typeof value === "string" && /^[\d.]+ ?[a-zµμ]+$/.test(value) ? parseDuration(value) : 0;
  if (time === 0) return [];
  const [from, to] = [time / 2, Math.max(time, Math.min(2 * time, longest))];
  return [field(path.join("."), (share) => exactDuration(Number((from + (to - from) * share).toPrecision(3))))];
}

/** Any node where one is meant, any group or site where that is. */
function placeAt(tree: WrittenMapping, path: FieldPath, { cluster, network }: Scenario): ExploredField[] {
  const value = scalarAt(tree, path);
  const groups = [...new Set(cluster.nodes.map(({ group }) => group))];
  const places =
    typeof value === "number"
      ? cluster.nodes.map((_, index) => index + 1)
      : ([groups, network.sites].find((names) => names.includes(String(value))) ?? []);
  return places.length < 2 ? [] : [field(path.join("."), (share) => places[Math.floor(share * places.length)] ?? "")];
}

function scalarAt(tree: WrittenMapping, path: FieldPath): unknown {
  const node = writtenAt(tree, path);
  return node?.kind === "scalar" ? node.value : undefined;
}

function field(path: string, valueAt: (share: number) => string | number): ExploredField {
  const place = { file: "explore", line: 0, column: 0 };
  return { path, at: (share): Written => ({ kind: "scalar", place, value: valueAt(share) }) };
}
