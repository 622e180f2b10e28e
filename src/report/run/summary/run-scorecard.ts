import { withKindMetrics } from "../../../measure/metrics/kind-metrics.ts";
import { gaugeIn, isGaugeTime } from "../../../scenario/metrics/gauge-settings.ts";
import { taskOf } from "../../compare/task.ts";
import { formatShortfall } from "../../delivery.ts";
import { absentMetric } from "../../format.ts";
import { defectsOf } from "../../health/defect.ts";
import { untilReached } from "../../scorecard/footnotes.ts";
import { beforeHeading } from "../../scorecard/groups.ts";
import { busiestNodes, rowsFor } from "../../scorecard/rows.ts";
import { type Scorecard, scorecardOf } from "../../scorecard/scorecard.ts";
import { withSentences } from "../../scorecard/sentences.ts";
import { formatSetUp } from "../../scorecard/set-up.ts";
import type { ScoredSide } from "../../scorecard/standing.ts";
import { formatDeliveries, formatDetections, rateWarnings } from "../causes/unfinished.ts";
import { formatTypical, typicalOf } from "../key-metrics.ts";
import { isPending, type Report } from "../report.ts";
import { formatGauge } from "./gauge-rows.ts";
import { formatAccused, formatMembership } from "./rows.ts";

/** A report as a nameless side, without the metrics that an interrupt has left open. */
export function sideOf(report: Report): ScoredSide {
  const task = taskOf(report.scenario);
  const runs = report.runs
    .map(withKindMetrics)
    .map(({ seed, metrics, censored = [], measurements: { neverDelivers } }) => {
      const decided = Object.entries(metrics).filter(([name]) => !isPending(name, report));
      const open = report.interrupted?.isCutShort && { "steady.needs": null };
      return {
        seed,
        task,
        censored,
        measurements: { neverDelivers },
        metrics: { ...Object.fromEntries(decided), ...open },
      };
    });
  return {
    name: "",
    runs,
    breaksInvariant: report.verdicts.some(({ subject, met }) => subject === "invariants" && !met),
    defects: defectsOf(runs, report.scenario),
    pricePerGB: report.scenario.network.pricePerGB,
    hasFaults: report.runs.some(({ measurements }) => measurements.faults.length > 0),
  };
}

/** The scorecard of one scenario. A row that shows trouble has the particulars beside it. */
export function runScorecard(report: Report): Scorecard {
  const { scorecard, assumed, expect, cluster } = report.scenario;
  const side = sideOf(report);
  const whyUnsteady = report.interrupted?.isCutShort
    ? "the run was interrupted"
    : new Map(rateWarnings(report)).get("not steady");
  const definitions = rowsFor(side.runs, scorecard);
  const options = { assumed, whyUnsteady, hasLimits: expect.length > 0, isDrawn: cluster.overlay === undefined };
  const card = withSentences(scorecardOf([side], definitions, options), [formatSetUp([report])]);
  const firstTime = card.rows.find(
    (row) => !row.isDetail && definitions.some(({ metric, timesUpdates }) => timesUpdates && metric === row.metric),
  );
  const rows = card.rows.map((row) => {
    if (row.isDetail || row.cells[0]?.text.startsWith("node ")) return row;
    const name = row.metric ?? "";
    const particulars = isGaugeTime(name) ? formatGauge(report, gaugeIn(name) ?? "") : notes[name]?.(report);
    // The particulars are those of the whole run.
    const note = (row.group === beforeHeading ? null : particulars) ?? (row === firstTime ? untilReached : null);
    return note ? { ...row, notes: [note] } : row;
  });
  return { ...card, rows };
}

/** A total, beside a cell that has the mean. */
function inAllSeeds(count: string | null, { runs }: Report): string | null {
  return count !== null && runs.length > 1 ? `over ${runs.length} seeds, ${count}` : count;
}

function worstNode({ runs }: Report, name: string, id: string): string | null {
  const { seed, metrics } = runs.reduce((a, b) => ((b.metrics[name] ?? 0) > (a.metrics[name] ?? 0) ? b : a));
  return metrics[name] && metrics[id] ? `varies; at worst node ${metrics[id]} in seed ${seed}` : null;
}

const notes: Readonly<Record<string, (report: Report) => string | null>> = {
  "dissemination.delivered"(report) {
    const accounts = report.runs.flatMap(({ measurements }) => measurements.dissemination.account ?? []);
    const shortfall = formatShortfall(report.runs.map(withKindMetrics), report.scenario.measure.deadline);
    return (
      inAllSeeds(shortfall, report) ??
      (accounts.some(({ done, owed }) => done < owed) ? formatDeliveries(report) : null)
    );
  },
  ...Object.fromEntries([...busiestNodes].map(([name, id]) => [name, (report: Report) => worstNode(report, name, id)])),
  "workload.overtaken": () => "a newer value came first; `{seq}` in the key keeps each one",
  "dissemination.beforeEnd": () => "rates and totals leave out the deliveries after `duration`",
  "membership.falseDeaths": (report) => inAllSeeds(formatAccused(report), report),
  "detection.undetected": formatDetections,
  // Lower bounds alone say nothing of the nodes that were reached.
  "dissemination.t99.p50"(report) {
    const [mean, last] = ["mean", "max"].map((name) => formatTypical(report, `dissemination.arrival.${name}`));
    const isUntimed = typicalOf(report, "dissemination.t99.p50").censored && mean !== absentMetric("");
    return isUntimed ? `the deliveries made took ${mean} on average, the last ${last}` : null;
  },
  "membership.time"({ runs }) {
    const run = runs.find(({ metrics }) => metrics["membership.lost"]);
    return run
      ? `membership ${formatMembership(run.measurements)}${runs.length > 1 ? ` (seed ${run.seed})` : ""}`
      : null;
  },
};
