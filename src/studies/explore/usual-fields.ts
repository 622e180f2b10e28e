import { sumBy } from "../../kernel/sum.ts";
import { type Duration, second, type Time } from "../../kernel/time.ts";
import { exactDuration } from "../../kernel/units.ts";
import type { ExploredField } from "../../scenario/explore/exploration.ts";
import type { Scenario } from "../../scenario/scenario.ts";
import type { FieldPath, Written, WrittenMapping } from "../../scenario/written.ts";
import { scalarAt, timeAt } from "./edits.ts";
import { lastChangeOf } from "./recovery.ts";

/**
 * What varies where a scenario does not say: when its faults come, how long they last and whom they hit, latencies that
 * are the same everywhere, and the span in which nodes start. Times and latencies are between half and twice of what is
 * written: beyond that, bad values would be no surprise.
 */
export function usualFields(tree: WrittenMapping, scenario: Scenario, calm: Time): ExploredField[] {
  const conditions = [
    ["network", "sites", "latency"],
    ["network", "sites", "within"],
    ["cluster", "start", "within"],
  ];
  return [
    ...fieldsOfFaults(tree, scenario, calm),
    ...conditions.flatMap((path) => spanAt(tree, path, growthAt(tree, path, second))),
  ];
}

/** No fault is moved so that it ends after `calm`, or later than written if it does so already. */
export function fieldsOfFaults(tree: WrittenMapping, scenario: Scenario, calm: Time): ExploredField[] {
  return scenario.faults.flatMap((fault, index) => {
    const times = ["at", "for", "restart"].map((name): FieldPath => ["faults", index, name]);
    const growthOf = (path: FieldPath) => growthAt(tree, path, scenario.duration / 2);
    const room = Math.max(0, calm - lastChangeOf([fault]));
    const share = Math.min(1, room / Math.max(1, sumBy(times, growthOf)));
    return [
      ...times.flatMap((path) => spanAt(tree, path, share * growthOf(path))),
      ...targets.flatMap((target) => placeAt(tree, ["faults", index, ...target], scenario)),
    ];
  });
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

/** By how much the time at `path` may grow: to twice as much, and at most to `longest`. */
function growthAt(tree: WrittenMapping, path: FieldPath, longest: Duration): Duration {
  const time = timeAt(tree, path) ?? 0;
  return Math.max(0, Math.min(time, longest - time));
}

/** From half of the time at `path` to `growth` more than it; nothing where no time is written there. */
function spanAt(tree: WrittenMapping, path: FieldPath, growth: Duration): ExploredField[] {
  const time = timeAt(tree, path) ?? 0;
  if (time === 0) return [];
  const [from, to] = [time / 2, Math.floor(time + growth)];
  return [
    field(path.join("."), (share) => exactDuration(Math.min(to, Number((from + (to - from) * share).toPrecision(3))))),
  ];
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

function field(path: string, valueAt: (share: number) => string | number): ExploredField {
  const place = { file: "explore", line: 0, column: 0 };
  return { path, at: (share): Written => ({ kind: "scalar", place, value: valueAt(share) }) };
}
