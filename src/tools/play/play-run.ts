import { assertDefined } from "../../kernel/assert.ts";
import { second } from "../../kernel/time.ts";
import { formatCount, formatDuration } from "../../kernel/units.ts";
import { countOf } from "../../kernel/words.ts";
import { measure } from "../../measure/measure.ts";
import { recorder } from "../../measure/recording/recorder.ts";
import { maxCurvePoints } from "../../measure/updates/convergence-curves.ts";
import { formatLoss } from "../../report/compare/delivery-gap.ts";
import { seriesOf } from "../../report/compare/drawn-runs.ts";
import { packRunData } from "../../report/html/run-data.ts";
import { whyUnconverged } from "../../report/run/causes/causes.ts";
import { incidentsOf } from "../../report/run/faults/incidents.ts";
import { buildReport, type Report } from "../../report/run/report.ts";
import { type Row, remarkRows, runHeading, warningRows } from "../../report/run/summary/rows.ts";
import { runScorecard, sideOf } from "../../report/run/summary/run-scorecard.ts";
import { shownRows } from "../../report/scorecard/layout.ts";
import { formatExpected } from "../../report/scorecard/sentences.ts";
import { shippedDriver } from "../../runner/shipped-driver.ts";
import { scenarioOfSeed } from "../../scenario/overlay/of-seed.ts";
import { formatShape } from "../../scenario/overlay/overlay-words.ts";
import { effectiveValue } from "../../scenario/print.ts";
import type { Scenario } from "../../scenario/scenario.ts";
import { ScenarioError } from "../../scenario/scenario-error.ts";
import { isAuto } from "../../scenario/timeline/auto-settings.ts";
import { steadyDuration } from "../../scenario/timeline/duration.ts";
import { plainValue } from "../../scenario/written.ts";
import { run } from "../../simulation/run.ts";
import {
  editedFile,
  type PlayOutcome,
  type PlayOutline,
  type PlayProgress,
  type PlayRequest,
  type PlayResult,
} from "./messages.ts";
import { readPlayable } from "./playable.ts";

/** What a run may take without asking: a few seconds. Size does not show a heavy workload, so events count too. */
const unasked = { nodes: 300, connections: 5000, nodeSeconds: 50_000, events: 3_000_000, bytes: 256 * 1024 * 1024 };

class TooLarge extends Error {}

/** Runs the playground's scenario. */
export function playRun(
  { text, files, fields, isApproved }: PlayRequest,
  report: (progress: PlayProgress) => void,
): PlayOutcome {
  const read = (path: string) => {
    const content = new Map(files).get(path);
    if (content === undefined)
      throw new Error('it is not in this page; "gossipsim play FILE" includes the files that FILE names');
    return content;
  };
  try {
    const root = readPlayable({ file: editedFile, text, read });
    const { scenario } = root;
    const nodes = scenario.cluster.nodes.length;
    const { overlay } = scenario.cluster;
    const described: Record<string, string> = overlay ? { "cluster.overlay": formatShape(overlay) } : {};
    const values = fields.flatMap((field) => {
      const value = field === "cluster.nodes" ? nodes : (effectiveValue(root, field.split(".")) ?? described[field]);
      return value === undefined ? [] : [[field, String(value)]];
    });
    const outline = {
      name: scenario.name,
      nodes,
      fault: usualFault(scenario),
      written: Object(plainValue(root.tree)),
      values: Object.fromEntries(values),
    };
    report({ kind: "valid", outline });
    if (!isApproved) checkSize(scenario);
    const result = runSeeds(scenario, !isApproved, (share) => report({ kind: "progress", share }));
    return { kind: "done", text, outline, result };
  } catch (error) {
    if (error instanceof TooLarge)
      return { kind: "large", problem: `This is a large run (${error.message}). It may take minutes.` };
    if (!(error instanceof ScenarioError))
      return { kind: "failed", problem: `The run failed: ${(error as Error).message}` };
    const line = error.file === editedFile && error.line > 0 ? `line ${error.line}: ` : "";
    const problem = `Not run: ${line}${error.problem.slice(0, 300)}`;
    return { kind: "invalid", problem, mistakes: error.mistakes.slice(0, 10) };
  }
}

/** It starts once a steady rate has been measured or, in a run that is too short for that, halfway through the window. */
function usualFault(scenario: Scenario): PlayOutline["fault"] {
  const { warmup = 0, duration } = scenario;
  const end = isAuto(scenario, "duration") ? Number.POSITIVE_INFINITY : duration;
  const half = (span: number) => Math.floor(span / 2 / second) * second || Math.round(span / 2);
  // The faults that it has already must not move the default.
  const steady = steadyDuration({ ...scenario, faults: [] }, undefined, 1);
  const at = steady < end ? steady : warmup + half(end - warmup);
  return { at, length: Math.min(10 * second, half(end - at)) };
}

function checkSize({ cluster, duration, seeds }: Scenario): void {
  const [nodes, connections] = [cluster.nodes.length, cluster.overlay?.connections.length ?? 0];
  if (connections > unasked.connections) throw new TooLarge(countOf(connections, "connection"));
  if (nodes > unasked.nodes || nodes * seeds.length * Math.max(10, duration / second) > unasked.nodeSeconds)
    throw new TooLarge(
      `${countOf(nodes, "node")} for ${formatDuration(duration)} with ${countOf(seeds.length, "seed")}`,
    );
}

function runSeeds(scenario: Scenario, isLimited: boolean, onShare: (share: number) => void): PlayResult {
  const { seeds, duration } = scenario;
  let earlierEvents = 0;
  let recording: Uint8Array | undefined;
  const runs = seeds.map((seed, index) => {
    const driver = shippedDriver(scenarioOfSeed(scenario, seed));
    const measured = measure(driver);
    const recorded = index === 0 ? [recorder(driver, seed)] : [];
    const { events } = run(driver, {
      seed,
      probes: [...measured.probes, ...recorded.flatMap((probe) => [probe, probe.afterEnd])],
      onProgress(time, _, events) {
        if (isLimited && earlierEvents + events > unasked.events)
          throw new TooLarge(`over ${formatCount(unasked.events)} events`);
        onShare((index + Math.min(1, time / duration)) / seeds.length);
      },
      onGrowth(bytes) {
        if (isLimited && bytes > unasked.bytes) throw new TooLarge("it needs a lot of memory");
      },
    });
    earlierEvents += events;
    const result = {
      seed,
      fingerprint: measured.fingerprint(),
      course: measured.course(),
      measurements: measured.measurements(),
    };
    recording ??= recorded[0]?.recording(measured.ages());
    return result;
  });
  return playResultOf(buildReport(scenario, runs), assertDefined(recording));
}

/** What the playground shows of a report, in the words of the command line. */
function playResultOf(report: Report, recording: Uint8Array): PlayResult {
  const { scenario, runs, verdicts } = report;
  const first = assertDefined(runs[0]);
  const loss = formatLoss(runs);
  const card = runScorecard(report);
  const violated = verdicts.find(({ met }) => !met);
  return {
    heading: runHeading(report),
    side: sideOf(report),
    addedRows: scenario.scorecard ?? [],
    rows: [
      ...shownRows(card).flatMap(({ label, notes = [] }) => notes.map((note): Row => [label, note])),
      ...card.footnotes.map((note): Row => ["note", note]),
      ...incidentsOf(report),
      ...verdicts.map((verdict): Row => [verdict.met ? "✓ met" : "✗ violated", formatExpected(verdict)]),
    ],
    remarks: [...warningRows(report), ...remarkRows(report)].map(([, text]) => text),
    warning: whyUnconverged(report) ?? loss ?? (violated ? formatExpected(violated) : null),
    series: { ...seriesOf(report, maxCurvePoints), loss: loss && "incomplete" },
    fingerprint: first.fingerprint,
    runData: packRunData(scenario.name, first, report),
    recording,
  };
}
