// `cluster.descriptors: auto`. Descriptors cost the square of the cluster's size, and a fixed overlay never reads them.

import type { Time } from "../../kernel/time.ts";
import type { Fault } from "../faults/settings.ts";
import { isApplicable } from "../metrics/meaning.ts";
import { isCockroach } from "../protocol/settings.ts";
import type { Scenario } from "../scenario.ts";
import { isAuto } from "../timeline/auto-settings.ts";
import { startUpEstimate } from "../timeline/warm-up.ts";
import { fitsAny, upTo } from "../workload/published-keys.ts";
import { endOfDescriptors } from "./descriptor-traffic.ts";
import { libraryNodesOf } from "./library-nodes.ts";
import { startingSettings } from "./settings.ts";

/** Leaves out the descriptors, unless they matter to the scenario or to the `asked` metrics. */
export function withAutoDescriptors(scenario: Scenario, asked: readonly string[]): Scenario {
  // A window that opens during start-up would show their bytes.
  const first = Math.min(firstAction(scenario), scenario.warmup ? (scenario.measure.from ?? 0) : Number.MAX_VALUE);
  return first >= descriptorsMatterUntil(scenario, asked) ? withDescriptors(scenario, false) : scenario;
}

/** Whether it is `auto` that has left them out. */
export function omitsDescriptors(scenario: Scenario): boolean {
  return isAuto(scenario, "cluster.descriptors") && !scenario.cluster.descriptors && isCockroach(scenario.protocol);
}

export function withDescriptors(scenario: Scenario, descriptors: boolean): Scenario {
  return { ...scenario, cluster: { ...scenario.cluster, descriptors } };
}

/** The time of the first update or fault. */
function firstAction({ workload, faults }: Scenario): Time {
  const updates = workload.map((item) =>
    "infos" in item ? item.at : "replay" in item ? (item.replay[0]?.at ?? 0) : 0,
  );
  return [...updates, ...faults.map(({ at }) => at)].reduce((a, b) => Math.min(a, b), Number.MAX_VALUE);
}

/** The time from which descriptors change neither the times nor the steady bytes of the user's keys; may be infinite. */
export function descriptorsMatterUntil(scenario: Scenario, asked: readonly string[] = []): Time {
  const matters = !isCockroach(scenario.protocol) || usesDescriptors(scenario) || isAskedFor(scenario, asked);
  if (matters) return Number.POSITIVE_INFINITY;
  return scenario.warmup === undefined ? endOfDescriptors(scenario) : startUpEstimate(scenario);
}

function usesDescriptors(scenario: Scenario): boolean {
  const { cluster, workload, faults } = scenario;
  return (
    cluster.overlay === undefined ||
    libraryNodesOf(scenario) !== undefined ||
    // Each message then carries a stamp for each node that has published anything.
    startingSettings(scenario).some(({ highWaterStamps }) => highWaterStamps === "full") ||
    // Without keys of the user's, descriptors are among the updates that are timed.
    workload.length === 0 ||
    workload.some((item) => "use" in item) ||
    // A new connection begins with all descriptors.
    !faults.every(isFinal)
  );
}

function isFinal(fault: Fault): boolean {
  if (fault.kind === "partition") return fault.for === Number.POSITIVE_INFINITY;
  return "restart" in fault && fault.restart === null;
}

/** Whether something is to be measured that needs descriptors. */
export function isAskedFor(scenario: Scenario, asked: readonly string[]): boolean {
  const { stop, invariants, gate, expect, scorecard = [], measure, host, cluster } = scenario;
  const without = withDescriptors(scenario, false);
  const patterns = [
    ...(measure.keys ?? []),
    ...expect.flatMap(({ scope }) => scope.keys ?? []),
    ...host.callbacks.map(({ keys }) => keys),
  ];
  return (
    stop !== null ||
    invariants === "converge" ||
    // A later edit could turn them on or off, and the baseline would be compared with another task.
    gate !== undefined ||
    [...asked, ...scorecard, ...expect.map(({ metric }) => metric)].some(
      (name) => ["recovery.membership", "warmup.wire", "warmup.bytes"].includes(name) || !isApplicable(name, without),
    ) ||
    patterns.some((pattern) => fitsAny(pattern, [{ form: "node:{node}", nodes: upTo(cluster.nodes.length), of: [] }]))
  );
}
