import { assertDefined } from "../../../kernel/assert.ts";
import { formatDuration } from "../../../kernel/units.ts";
import type { MetricValues } from "../../../measure/metrics/metric-values.ts";
import { faultsClause } from "../../../report/planned-faults.ts";
import { guessRemarks, settingRemarks } from "../../../report/run/causes/remarks.ts";
import { trafficViews, updateCostMetric } from "../../../report/scorecard/traffic-view.ts";
import { formatMethod, formatNamedKeys, formatSubject } from "../../../report/subject.ts";
import { hasUsualScope } from "../../../runner/jobs/run-expectations.ts";
import type { MetricName } from "../../../scenario/metrics/catalog.ts";
import { isGaugeTime } from "../../../scenario/metrics/gauge-settings.ts";
import { dueMetrics } from "../../../scenario/metrics/meaning.ts";
import type { Scenario } from "../../../scenario/scenario.ts";
import { sizeAxisOf } from "../report/grid.ts";
import type { FailedSweepRun, SweepResult, SweepRun } from "../report/sweep.ts";
import { judgePoint, pointDefects } from "./judge-point.ts";
import type { Plan, PlannedRun } from "./plan.ts";

/** What a journal holds of a run. */
export type FinishedSweepRun = Omit<SweepRun, "seed">;

export interface SweepOutcome {
  /** Null for a run that no journal holds. */
  readonly finished: (run: PlannedRun) => FinishedSweepRun | null;
  readonly failed: readonly FailedSweepRun[];
  readonly isInterrupted?: boolean;
}

/** Combines a plan with its finished and failed runs, ready for analysis. */
export function sweepResult(
  { study, seeds, runs }: Plan,
  { finished, failed, isInterrupted = false }: SweepOutcome,
): SweepResult {
  const { scenario, sweep } = study;
  const { points } = sweep;
  /** Reads each run only when it is asked for. */
  const finishedAt = (point: number): IteratorObject<SweepRun> =>
    seeds.values().flatMap((seed, index) => {
      const run = finished(assertDefined(runs[index * points.length + point]));
      return run === null ? [] : [{ ...run, seed }];
    });
  // Points may differ in their protocols, but the runs of one point do not.
  const firstRuns = points.flatMap((_, point) => [...finishedAt(point).take(1)]).map(({ metrics }) => metrics);
  const measured = firstRuns.flatMap((metrics) => dueMetrics(metrics));
  const kinds = kindsOfPoints(study, ofSubject);
  const metrics = sweep.metrics ?? usualMetrics(kinds, measured, firstRuns);
  const ofFaults = sweep.metrics ? [] : faultMetrics.filter((name) => firstRuns.some((run) => run[name] != null));
  const isOfStartUp = metrics.includes("membership.time");
  return {
    name: scenario.name,
    subject: formatSubject(kinds) + faultsClause(kindsOfPoints(study, /^faults\b/)),
    method: formatMethod([...kindsOfPoints(study, ofWindow), ...kinds], formatNamedKeys(kinds)),
    setUp: { warmup: kinds[0]?.warmup ?? 0, oldDefaults: kinds.flatMap(({ oldDefaults = [] }) => oldDefaults) },
    defectsAt: (point, runs) => pointDefects(study, point, runs),
    remarks: [...new Set(kinds.flatMap((kind) => remarksOn(kind, sweep, isOfStartUp)))].slice(0, 2),
    assumed: scenario.assumed,
    description: scenario.description,
    axes: sweep.axes.map(({ written: _, ...axis }) => axis),
    points,
    scenarioAt: study.scenarioAt,
    seeds,
    metrics: [...metrics, ...ofFaults],
    ofFaults,
    asked: sweep.metrics ?? undefined,
    added: scenario.scorecard,
    pricePerGB: scenario.network.pricePerGB,
    runsOf: (point) => [...finishedAt(point)],
    measured: [...new Set(measured)],
    failed,
    isInterrupted,
    ...(isInterrupted || (scenario.expect.length === 0 && scenario.invariants === null)
      ? {}
      : {
          expect: {
            limits: scenario.expect.filter(
              (expectation) => expectation.share === undefined && hasUsualScope(expectation, scenario),
            ),
            judge: (point, runs) => judgePoint(study, point, runs),
          },
        }),
  };
}

const faultMetrics: readonly MetricName[] = ["fault.slowestUpdate", "fault.peakWirePerSecond"];

function remarksOn(scenario: Scenario, { axes }: Plan["study"]["sweep"], isOfStartUp: boolean): string[] {
  const { start, overlay } = scenario.cluster;
  const isFitted = (sizeAxisOf(axes)?.nodes.length ?? 0) > 2 && isOfStartUp;
  // On a fixed overlay, gossip often takes less time than the nodes take to start.
  const isFlattened = isFitted && overlay !== undefined && start.within > 0;
  const flattened = `membership.time includes the ${formatDuration(start.within)} within which nodes start, which lowers its exponent; --set cluster.start.within=0s leaves that out`;
  return [
    ...guessRemarks(scenario),
    ...(scenario.overlayRemarks ?? []),
    ...settingRemarks(scenario),
    ...(isFlattened ? [flattened] : []),
  ];
}

/**
 * Most studies ask for time against bytes: what an update of the user's keys takes and costs, if there are any. Unless
 * every point has that cost, the total rate stands in, or the total of runs that stop by themselves.
 */
function usualMetrics(
  kinds: readonly Scenario[],
  measured: readonly string[],
  runs: readonly MetricValues[],
): MetricName[] {
  const hasMembership = kinds.some(({ cluster }) => cluster.descriptors);
  // Protocols differ in what they add to their payload.
  const isOneProtocol = new Set(kinds.map(({ protocol }) => protocol.preset)).size === 1;
  const gauges = [...new Set(measured.filter(isGaugeTime))] as MetricName[];
  const time = hasMembership ? "membership.time" : "dissemination.t99.p99";
  const plane = (time: MetricName, bytes: MetricName): MetricName[] => [
    ...(gauges.length > 0 ? gauges : [time]),
    bytes,
  ];
  if (!runs.some((metrics) => metrics["workload.kinds"]))
    return plane(time, isOneProtocol ? "bytes.total" : "bytes.wire");
  const views = trafficViews(runs.map((metrics) => ({ metrics })));
  const cost = !views.includes("rates") ? updateCostMetric : views.includes("total") ? "bytes.wire" : "bytes.wireRate";
  return plane("dissemination.t99.p50", cost);
}

/** The settings that choose a protocol, a policy or an overlay, and those that move the window. */
const ofSubject = /^(?:protocol(?:\.(?:preset|module|program|policy|release))?|cluster\.overlay(?:\.kind|\.file)?)=/;
const ofWindow = /^(?:version|duration|warmup|stop|measure)\b/;

/** The scenario of one point for each combination of the matching settings. */
function kindsOfPoints({ sweep, settingsAt, scenarioAt }: Plan["study"], pattern: RegExp): Scenario[] {
  const kindOf = (point: number) => String(settingsAt(point).filter((setting) => pattern.test(setting)));
  return [...Map.groupBy(sweep.points.keys(), kindOf).values()].map(([first]) => scenarioAt(assertDefined(first)));
}
