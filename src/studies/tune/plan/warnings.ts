import { formatPercent } from "../../../kernel/units.ts";
import { usualThreshold } from "../../../measure/stats/significance.ts";
import { formatDeliveryGap, gapOf } from "../../../report/compare/delivery-gap.ts";
import { lapsesOf } from "../../../report/compare/duties.ts";
import { countOf } from "../../../report/format.ts";
import { isUnsteady } from "../../../report/scorecard/rule.ts";
import { isOf } from "../../../scenario/metrics/catalog.ts";
import { shippedIn } from "../../../scenario/protocol/registry.ts";
import type { SweepRun } from "../../sweep/report/sweep.ts";
import { notSteady } from "../report/words.ts";
import type { TuningPlan } from "./plan.ts";
import { meanIn } from "./requirements.ts";

/** Settings whose worth shows only when something fails, and the metrics that would show it. */
const insurances = [
  {
    settings: /probe|suspicion|indirect|tcpPings|awareness|keepalive|heartbeat|failureTimeout|lease/i,
    family: "detection",
    purpose: "failure detection",
    test: "a `powerOff` fault and a limit on `detection`",
  },
  {
    settings: /pushPull|rejoin|reconnect|toTheDead|stall|bootstrap|sentinel|linkTimeout/i,
    family: "recovery",
    purpose: "the repair of membership",
    test: "a `partition` that ends and a limit on `recovery`",
  },
] as const;

/** What a user must know before taking these settings. `usual` are the runs of the present ones. */
export function warningsOn(
  { scenario, objectives }: Pick<TuningPlan, "scenario" | "objectives">,
  settings: readonly string[],
  runs: readonly SweepRun[],
  usual: readonly SweepRun[],
): string[] {
  const judged = [...objectives.map(({ metric }) => metric.name), ...scenario.expect.map(({ metric }) => metric)];
  // A lasting split rules a candidate out, and the present settings show that this scenario can cause one.
  if (meanIn(usual, "recovery.split") && meanIn(runs, "recovery.split") === 0) judged.push("recovery.split");
  // Nothing says which options of a user's membership protocol its failure detection depends on.
  const isOpaque = scenario.cluster.descriptors && shippedIn(scenario) === undefined;
  const untested = insurances.flatMap(({ settings: names, family, purpose, test }, index) => {
    const changed = settings.filter((setting) => (isOpaque && index === 0) || names.test(setting.split("=")[0] ?? ""));
    if (changed.length === 0 || (scenario.faults.length > 0 && judged.some((name) => isOf(name, family)))) return [];
    const gap = scenario.faults.length === 0 ? "no fault tests" : "nothing in `expect` limits";
    return `${changed.join(", ")} may break ${purpose}, which ${gap}; add ${test}`;
  });
  return [
    ...lapsesOf(runs, usual).map(
      (lapse) => `compared with the present settings, the cluster ${formatDeliveryGap(gapOf(lapse))}`,
    ),
    ...uncountedBytes(runs, usual),
    ...untested,
    ...(objectives.some(({ metric }) => isUnsteady(runs, metric.name) || isUnsteady(usual, metric.name))
      ? [notSteady]
      : []),
    ...(scenario.cluster.descriptors ? lostMembers(runs, usual) : []),
  ];
}

/** Totals and rates end with the run, so mere slowness looks like a saving. */
function uncountedBytes(runs: readonly SweepRun[], usual: readonly SweepRun[]): string[] {
  const [late = 0, before = 0] = [runs, usual].map((side) => 1 - (meanIn(side, "dissemination.beforeEnd") ?? 1));
  return late > before + usualThreshold
    ? [`${formatPercent(late)} of its deliveries came after the end, and totals and rates leave out their bytes`]
    : [];
}

function lostMembers(runs: readonly SweepRun[], usual: readonly SweepRun[]): string[] {
  const incomplete = (some: readonly SweepRun[]) =>
    some.filter(({ metrics }) => metrics["membership.time"] === null || (metrics["membership.share"] ?? 1) < 1).length;
  const seeds = `${incomplete(runs)} of ${countOf(runs.length, "seed")} (${incomplete(usual)} with the present settings)`;
  return incomplete(runs) > 0 ? [`membership is incomplete at the end of ${seeds}`] : [];
}
