import { sumBy } from "../../kernel/sum.ts";
import { second } from "../../kernel/time.ts";
import { descriptorsMatterUntil, firstAction } from "../../scenario/cockroach/auto-descriptors.ts";
import { endOfFault } from "../../scenario/faults/faults.ts";
import { isCockroach } from "../../scenario/protocol/settings.ts";
import type { Scenario } from "../../scenario/scenario.ts";
import { isAuto } from "../../scenario/timeline/auto-settings.ts";
import { autoDuration } from "../../scenario/timeline/duration.ts";
import { hasOwnCode, isUsersItem } from "../../scenario/timeline/warm-up.ts";
import { volumesOf } from "../../scenario/workload/volume.ts";
import { workOf } from "./work.ts";

/** Milliseconds from which a command says what would shorten it. */
export const longCommand = 30_000;

/** What would shorten the runs of these scenarios, each with `seeds` seeds. */
export function shortcutsFor(scenarios: readonly Scenario[], seeds: number): string[] {
  const nodes = scenarios.reduce((most, { cluster }) => Math.max(most, cluster.nodes.length), 0);
  const isQuadratic = scenarios.some(
    ({ cluster, workload }) =>
      cluster.descriptors || volumesOf(workload).some(({ count }) => count >= cluster.nodes.length),
  );
  const descriptors = fewerDescriptors(scenarios);
  const hasThreshold = scenarios.some(({ gate }) => gate !== undefined);
  return [
    coldStartOnly(scenarios),
    descriptors,
    newerPreset(scenarios),
    // Suggest only one of the two: a shorter run could end before the postponed updates.
    descriptors === null ? shorterDuration(scenarios) : null,
    seeds > 1 && !hasThreshold ? `one seed instead of ${seeds}, for a first look` : null,
    nodes >= 50 ? `fewer nodes: half as many take about ${isQuadratic ? "a quarter of" : "half"} the time` : null,
  ].filter((shortcut) => shortcut !== null);
}

const ofColdStart = ["membership.time", "coldStart.wire", "coldStart.bytes", "coldStart.bytesPerNode"];

/** Null where a scenario asks about more than its cluster, or the cold start is most of the work. */
function coldStartOnly(scenarios: readonly Scenario[]): string | null {
  const isBare = (scenario: Scenario) =>
    scenario.stop === null &&
    scenario.cluster.descriptors &&
    !scenario.workload.some(isUsersItem) &&
    !hasOwnCode(scenario) &&
    scenario.faults.length === 0 &&
    scenario.gate === undefined &&
    scenario.invariants !== "converge" &&
    !scenario.measure.from &&
    scenario.expect.every(({ metric }) => ofColdStart.includes(metric));
  if (!scenarios.every(isBare) || shareOfWork(scenarios, { stop: { when: "membership", settle: 0 } }) > worthwhile)
    return null;
  return "`stop: membership`, which ends the run when all nodes know each other; it shows the cold start, but no rates";
}

/** Null unless all sides can do without descriptors, if need be by publishing later. */
export function fewerDescriptors(scenarios: readonly Scenario[]): string | null {
  const full = scenarios.filter(({ cluster }) => cluster.descriptors);
  const ends = full.map((scenario) => descriptorsMatterUntil(scenario));
  const seconds = Math.ceil(ends.reduce((a, b) => Math.max(a, b), 0) / second);
  const isEarly = full.some((scenario, index) => firstAction(scenario) < (ends[index] ?? 0));
  if (
    full.length === 0 ||
    !Number.isFinite(seconds) ||
    (!isEarly && full.every((one) => isAuto(one, "cluster.descriptors")))
  )
    return null;
  const effect = "so that nodes do not learn each other's addresses; membership is then not measured";
  if (isEarly && full.some(({ duration }) => seconds * second >= duration))
    return `\`cluster.descriptors: false\`, ${effect}, and times are those after a start-up of up to ${seconds} s`;
  const later = isEarly ? ` with no update or fault before \`at: ${seconds} s\`` : "";
  return `\`cluster.descriptors: auto\`${later}, ${effect}`;
}

/** Null if the command compares presets. */
function newerPreset(scenarios: readonly Scenario[]): string | null {
  const [preset, ...others] = new Set(scenarios.map(({ protocol }) => protocol.preset));
  const isUnbatched = scenarios.every(({ protocol }) => isCockroach(protocol) && protocol.batchDelay === 0);
  if (!isUnbatched || others.length > 0) return null;
  return preset === "cockroach-25.4" || preset === "gossipsim"
    ? "`protocol.batchDelay: 10 ms`, which needs fewer messages"
    : `\`protocol.preset: cockroach-25.4\`, which batches updates and needs fewer messages than ${preset}`;
}

/** The run still has to include every moment that the scenario names, and to give a steady rate. */
function shorterDuration(scenarios: readonly Scenario[]): string | null {
  const moments = scenarios.flatMap(({ duration, faults, workload, expect, measure, cluster, stop }) => [
    ...[duration / 4, 2 * second, measure.bin, measure.from ?? 0, measure.to ?? 0, stop?.settle ?? 0],
    ...cluster.nodes.map(({ startDelay }) => startDelay + cluster.start.within),
    ...faults.map(endOfFault),
    ...volumesOf(workload).map(({ at, every }) => at + (every ?? 0)),
    ...expect.flatMap(({ scope }) => [scope.from, Number.isFinite(scope.to) ? scope.to : 0]),
  ]);
  const needed = [...moments.map((moment) => 1.5 * moment), ...scenarios.map(autoDuration)];
  const seconds = Math.ceil(needed.reduce((a, b) => Math.max(a, b), 0) / second);
  const duration = seconds * second;
  if (scenarios.some((scenario) => duration >= scenario.duration || scenario.invariants === "converge")) return null;
  const share = shareOfWork(scenarios, { duration });
  return share > worthwhile
    ? null
    : `\`duration: ${seconds} s\`, which takes about ${Math.round(share * 10) * 10} % of the time`;
}

/** A change that leaves more than this share of the work is not suggested. */
const worthwhile = 0.7;

function shareOfWork(scenarios: readonly Scenario[], change: Partial<Scenario>): number {
  return sumBy(scenarios, (scenario) => workOf({ ...scenario, ...change })) / sumBy(scenarios, workOf);
}
