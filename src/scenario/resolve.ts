import { type Duration, second } from "../kernel/time.ts";
import { formatCount } from "../kernel/units.ts";
import { type ChartSettings, chosenFigures } from "./charts.ts";
import { resolveCluster, resolveLocalities } from "./cluster/cluster.ts";
import { resolveJoin } from "./cluster/join.ts";
import { resolveLayout } from "./cluster/layout.ts";
import { type NodeNames, resolveNodeNames } from "./cluster/node-names.ts";
import type { Join } from "./cluster/settings.ts";
import { withAutoDescriptors } from "./cockroach/auto-descriptors.ts";
import { writtenFieldsOf } from "./cockroach/library-defaults.ts";
import { type Context, checkBeforeEnd, checkWithinRun, createContext } from "./context.ts";
import { defaults } from "./defaults.ts";
import { resolveExpectations } from "./expect/expectations.ts";
import { resolveGate } from "./expect/threshold.ts";
import { resolveTolerances } from "./expect/tolerances.ts";
import { type Exploration, resolveExploration } from "./explore/exploration.ts";
import { namedTargets, resolveFaults } from "./faults/faults.ts";
import { checkCallbacks, resolveGroupHosts, resolveHost } from "./host/host.ts";
import { checkWindow, withUsualWindow } from "./measure-window.ts";
import { needs, traitsOf } from "./metrics/catalog.ts";
import { resolveGauges } from "./metrics/gauges.ts";
import { resolveScorecard } from "./metrics/named.ts";
import { withSharesFor } from "./metrics/timed-shares.ts";
import { namedFiles } from "./named-file.ts";
import { resolveNetwork } from "./network/network.ts";
import { numberedIndices } from "./overlay/file/node-ids.ts";
import { resolveOverlay } from "./overlay/overlay.ts";
import { Problems } from "./problems.ts";
import { chooseProtocol, publishedKeys, rulesOf } from "./protocol/choice.ts";
import { idleBuffer } from "./remarks.ts";
import type { Scenario } from "./scenario.ts";
import type { Declared } from "./schema.ts";
import { resolveSweep, type Sweep } from "./sweep/sweep.ts";
import { autoMarks } from "./timeline/auto-settings.ts";
import { type Timed, withTimeline } from "./timeline/timeline.ts";
import { resolveTuning, type Tuning } from "./tune/tuning.ts";
import {
  defaultLocality,
  oldDefaultsIn,
  withDefaultPublishers,
  withDefaultTimes,
  withVersionDefaults,
} from "./version-defaults.ts";
import { checkKeys } from "./workload/published-keys.ts";
import { resolveWorkload } from "./workload/workload.ts";
import { type FieldPath, show, type WrittenMapping, writtenAt } from "./written.ts";

/** More bins than this cannot be drawn, and cost memory for nothing. */
const maxBins = 100_000;

/** Three hours of seconds. */
const maxDefaultBins = 10_800;

const widthsInSeconds = [1, 2, 5, 10, 20, 30, 60, 120, 300, 600, 1200, 1800, 3600, 7200, 21_600, 43_200, 86_400];

/** The default width of the bins of series: 1 s, and in long runs wider, so that series take bounded memory. */
function defaultBinWidth(duration: Duration): Duration {
  const widths = widthsInSeconds.map((width) => width * second);
  return widths.find((width) => duration <= maxDefaultBins * width) ?? duration;
}

/** All that a scenario file says. */
export interface Resolved {
  readonly scenario: Scenario;
  readonly sweep: Sweep | null;
  readonly exploration: Exploration;
  readonly tuning: Tuning;
  /**
   * How each of its tables and graphs was read. No part of the scenario, whose digest would then depend on how its
   * files are written.
   */
  readonly readings: readonly string[];
  /** How the overlay's file was read, in short; null without one. */
  readonly overlayReading: string | null;
  readonly charts: ChartSettings;
}

export interface ResolveOptions {
  /** Without known sites, nothing is said of what refers to them. */
  readonly hasKnownSites?: boolean;
  /** A caller may yet pass a protocol as code, so the default one's limits are checked only when it runs. */
  readonly mayGetProtocol?: boolean;
}

/**
 * Turns checked fields into a complete scenario: names become node ids and site indices, presets are filled in, and
 * fields that contradict each other are found. `tree` gives the places. Throws `ScenarioError`.
 */
export function resolve(
  written: Declared,
  tree: WrittenMapping,
  read: (path: string) => string,
  options: ResolveOptions = {},
): Resolved {
  const declared = withVersionDefaults(written, tree);
  const marks = autoMarks({
    warmup: declared.warmup === "auto",
    "measure.from": Boolean(declared.warmup) && declared.measure.from === undefined,
    duration: declared.duration === Number.POSITIVE_INFINITY,
    "cluster.descriptors": declared.cluster.descriptors === "auto",
  });
  const resolveWith = (timed: Timed) => resolveTimed(timed, tree, read, { ...options, marks });
  return resolveWith(withTimeline(declared, tree, (timed) => resolveWith(timed).scenario));
}

function resolveTimed(
  written: Timed,
  tree: WrittenMapping,
  read: (path: string) => string,
  { hasKnownSites = true, mayGetProtocol = false, marks }: ResolveOptions & { readonly marks: readonly string[] },
): Resolved {
  const { warmup } = written;
  const problems = new Problems(tree);
  const context = createContext(tree, written.duration, problems);
  for (const [index, { startDelay = 0 }] of (written.cluster.groups ?? []).entries()) {
    checkBeforeEnd(startDelay, ["cluster", "groups", index, "startDelay"], context);
  }
  const readings: string[] = [];
  const readFileAt = namedFiles(tree, read, readings, context.remarks);
  const { declared, sites, named, nodes, graph } = resolveLayout(written, hasKnownSites, readFileAt, context);
  const localities = resolveLocalities({ ...defaultLocality(tree, nodes), ...declared.cluster }, nodes, problems);
  const names = resolveNodeNames(nodes, named, localities, problems, graph?.ids);
  const join = problems.attempt(() => resolveJoin(declared.cluster.join, nodes, names, readFileAt, problems), nobody);
  const choice = chooseProtocol(declared, tree, { readFileAt, context });
  const { settings: protocol, timers, ownWorkload } = choice;
  const rules = rulesOf({ protocol });
  const network = resolveNetwork(declared.network, { sites, readFileAt, context, timers });
  const fixed = problems.attempt(
    () => resolveOverlay(declared.cluster.overlay, { nodes, names, network }, graph?.edges, context),
    undefined,
  );
  const cluster = resolveCluster(declared.cluster, nodes, { join, overlay: fixed, localities, names }, problems);
  const published = withDefaultPublishers(declared.workload ?? rules.usualWorkload({ protocol }), tree, nodes, warmup);
  const items = withDefaultTimes(published, tree, warmup, names.seek);
  const workload = resolveWorkload(items, { nodes, names, readFileAt, context, ownWorkload });
  const host = resolveHost(declared.host);
  const { groups = [] } = declared.cluster;
  const groupHosts = resolveGroupHosts(groups, host);
  const complete = choice.complete({
    name: declared.name,
    description: declared.description,
    ...(declared.assumed?.length ? { assumed: declared.assumed } : {}),
    seeds: resolveSeeds(declared, problems),
    duration: declared.duration,
    ...(warmup > 0 && { warmup }),
    stop: declared.stop ?? null,
    ...(declared.maxEvents !== undefined && { maxEvents: declared.maxEvents }),
    cluster,
    network,
    host,
    protocol,
    workload,
    groupReleases: [],
    ...(groupHosts.length === 0 ? {} : { groupHosts }),
    ...resolveFaults(declared.faults, { count: nodes.length, names, network, context, readFileAt }),
    ...namedTargets(declared.faults, names, nodes),
    ...(graph && ownNames(graph.ids, nodes.length)),
    measure: resolveMeasure(declared, names, context),
    expect: [],
    invariants: null,
    tolerances: resolveTolerances(declared.baseline?.tolerance, problems),
    remarks: [],
    writtenFields: [...writtenFieldsOf(tree, groups), ...marks],
  });
  const scenario = declared.measure.from === undefined ? withUsualWindow(complete, context) : complete;
  checkTimes(scenario, context, tree);
  checkTimePasses(scenario, context);
  // The keys are unknown if a recording could not be read.
  const isRead = (item: object) => !("use" in item);
  if (workload.filter(isRead).length < items.filter(isRead).length) problems.throwIfAny();
  checkCallbacks(scenario, context);
  for (const pattern of scenario.measure.keys ?? []) {
    if (pattern !== "*") checkKeys(pattern, publishedKeys(scenario), ["measure", "keys"], problems);
  }
  const { invariants = null, ...expectations } = declared.expect;
  const expect = resolveExpectations(expectations, scenario, names, context);
  const isOpen = mayGetProtocol && writtenAt(tree, ["protocol"]) === undefined;
  for (const problem of invariants === "converge" && !isOpen
    ? rules.convergenceProblems(scenario, context.written(["duration"]))
    : [])
    problems.add(["expect", "invariants"], `cannot be converge: ${problem}`);
  const gate = resolveGate(declared, scenario, problems);
  const scorecard = resolveScorecard(declared.scorecard, problems);
  const sweep = resolveSweep(declared.sweep, tree, problems);
  const exploration = resolveExploration(declared.explore, tree, problems);
  const tuning = resolveTuning(declared.tune, tree, problems);
  problems.throwIfAny();
  const { assumed } = scenario;
  const ofSites = sites.warnings ?? [];
  const whole: Scenario = {
    ...scenario,
    remarks: [...ofSites, ...context.remarks, ...idleBuffer(scenario), ...rules.remarks(scenario)],
    ...(graph && graph.doubts.length > 0 && { overlayRemarks: graph.doubts }),
    expect: expect.map((one) => (assumed && traitsOf(one.metric).isBilled ? { ...one, assumed } : one)),
    invariants,
    ...gate,
    ...scorecard,
    ...oldDefaultsIn(tree, scenario),
  };
  const asked = askedMetrics(declared, sweep);
  const measuring = withSharesFor(whole, [...asked, ...namedMetrics(whole, tuning, declared.charts)]);
  return {
    scenario: declared.cluster.descriptors === "auto" ? withAutoDescriptors(measuring, asked) : measuring,
    sweep,
    exploration,
    tuning,
    overlayReading: graph?.reading ?? null,
    charts: declared.charts ?? {},
    readings: [...(sites.reading === undefined ? [] : [sites.reading]), ...readings, ...names.regions()],
  };
}

/** The metrics that the sweep, the exploration and the figures need. */
function askedMetrics({ explore, charts = {} }: Declared, sweep: Sweep | null): string[] {
  // A panel of a figure adds one step to its name.
  const drawn = [...chosenFigures(charts).keys()].filter((figure) =>
    [figure, figure.replace(/\.[^.]*$/, "")].some(
      (name) => ["membership", "replay.membership", "recovery.membership"].includes(name) || needs(name, "membership"),
    ),
  );
  return [
    ...(sweep?.metrics ?? []),
    ...(explore?.metric ? [explore.metric] : []),
    ...drawn.map(() => "membership.share"),
  ];
}

/** What the other sections name: metrics, patterns of them, and figures. */
function namedMetrics(
  { expect, scorecard = [], gate, tolerances }: Scenario,
  { objectives }: Tuning,
  charts: ChartSettings = {},
): string[] {
  return [
    ...expect.map(({ metric }) => metric),
    ...scorecard,
    ...(gate?.metrics ?? []),
    ...tolerances.map(({ metrics }) => metrics),
    ...objectives.map(({ metric }) => metric.name),
    ...chosenFigures(charts).keys(),
  ];
}

const nobody: Join = { kind: "nodes", nodes: [] };

/** Without any latency or processing time, nodes could exchange messages forever at the same moment. */
function checkTimePasses({ host, network }: Scenario, { problems }: Context): void {
  if (host.processing.message > 0 || (network.loopback > 0 && network.latency.every((latency) => latency > 0))) return;
  problems.add(["host", "processing", "message"], "expected more than 0 where a latency is 0: nothing would take time");
}

function resolveSeeds({ seed, seeds }: Declared, problems: Problems): number[] {
  if (seed !== undefined && seeds !== undefined) problems.addBoth([], "seed", "seeds");
  if (seeds === undefined) return [seed ?? defaults.seed];
  if (typeof seeds === "number") return Array.from({ length: seeds }, (_, index) => index + 1);
  const seen = new Set<number>();
  for (const [index, value] of seeds.entries()) {
    if (seen.has(value)) problems.add(["seeds", index], `duplicate seed ${value}`);
    seen.add(value);
  }
  return seeds;
}

/** A window's ends are absent at their defaults, so that the settings of scenarios without one keep their digest. */
function resolveMeasure({ measure, duration }: Declared, names: NodeNames, context: Context): Scenario["measure"] {
  checkWindow(measure, ["measure"], context);
  const { settle, bin, from = 0, to = Number.POSITIVE_INFINITY } = measure;
  return {
    settle,
    bin: bin === Number.POSITIVE_INFINITY ? defaultBinWidth(duration) : bin,
    ...(from === 0 ? {} : { from }),
    ...(to === Number.POSITIVE_INFINITY ? {} : { to }),
    ...(measure.deadline === undefined ? {} : { deadline: measure.deadline }),
    ...(measure.keys === undefined ? {} : { keys: [measure.keys].flat() }),
    ...(measure.gauges && { gauges: resolveGauges(measure.gauges, names, context.problems) }),
  };
}

/** Times that only make sense together with the duration of the run. */
function checkTimes({ duration, stop, cluster, measure }: Scenario, context: Context, tree: WrittenMapping): void {
  // Defaults are not the author's mistake, spelled out or not: a short run simply has one bin, and is never seen to
  // settle.
  const isOwn = (path: FieldPath, byDefault: string) =>
    writtenAt(tree, path) !== undefined && context.written(path) !== show(byDefault);
  const { startWithin, settle, bin } = defaults;
  if (isOwn(["cluster", "start", "within"], startWithin))
    checkWithinRun(cluster.start.within, ["cluster", "start", "within"], context);
  // Nor are the times of a scenario that `--set` or another file has shortened.
  const isBesideDuration = (path: FieldPath, byDefault: string) =>
    isOwn(path, byDefault) && writtenAt(tree, path)?.place.file === writtenAt(tree, ["duration"])?.place.file;
  if (isBesideDuration(["stop", "settle"], settle)) checkWithinRun(stop?.settle ?? 0, ["stop", "settle"], context);
  if (isBesideDuration(["measure", "settle"], settle)) checkWithinRun(measure.settle, ["measure", "settle"], context);
  if (isOwn(["measure", "bin"], bin)) checkWithinRun(measure.bin, ["measure", "bin"], context);
  const bins = Math.ceil(duration / measure.bin);
  if (bins > maxBins) {
    context.problems.add(
      ["measure", "bin"],
      `the run has ${formatCount(bins)} bins of this width, at most ${formatCount(maxBins)} are allowed`,
    );
  }
}

function ownNames(ids: ReadonlyMap<string, number>, count: number): Pick<Scenario, "nodeNames"> {
  // A file that counts from 0 would give each node two numbers.
  if (numberedIndices([...ids.keys()], count) !== null) return {};
  const byId = new Map([...ids].map(([name, id]) => [id, name]));
  return { nodeNames: Array.from({ length: count }, (_, index) => byId.get(index + 1) ?? `${index + 1}`) };
}
