import { assertDefined, notNull } from "../kernel/assert.ts";
import type { Duration } from "../kernel/time.ts";
import type { Expectation, Scope } from "../scenario/expect/settings.ts";
import { measureWindow } from "../scenario/measure-window.ts";
import { metricByName } from "../scenario/metrics/catalog.ts";
import type { Driver } from "../simulation/driver.ts";
import type { Probe } from "../simulation/trace.ts";
import { ageProbe } from "./age.ts";
import { bytesProbe } from "./bytes.ts";
import { callbackQueuesProbe } from "./callback-queues.ts";
import type { Conditions } from "./conditions.ts";
import { connectivityProbe } from "./connectivity.ts";
import { countsProbe } from "./counts.ts";
import { leftUndecided, noteOn, totalOutage } from "./expectation-notes.ts";
import type { ExpectedValue, Measurements } from "./measurements.ts";
import {
  ageValues,
  boundValues,
  bytesValues,
  callbackQueueValues,
  censoredOfSpread,
  connectionsValues,
  disseminationValues,
  hopsValues,
  infosValues,
  isCensored,
  type MetricValues,
  ownValues,
  type RunMetrics,
  receivedValues,
  runMetrics,
  spreadTimeValues,
  steadyValues,
  viewValues,
} from "./metric-values.ts";
import { type Part, partOf, within } from "./part.ts";
import type { Span } from "./phases.ts";
import { protocolCountsProbe } from "./protocol-counts.ts";
import { DisseminationProbe } from "./spread/dissemination.ts";
import type { SpreadSamples } from "./spread/samples.ts";
import type { SteadyState } from "./steady.ts";
import type { Uptime } from "./uptime.ts";
import { ViewsProbe } from "./views.ts";

/** What is known when the run has ended, beside its measurements. */
export interface RunEnding {
  /** The times of detections as limits see them: censored only by those that were missed. */
  readonly detection: RunMetrics;
  /** See `Reading`; of all keys and nodes, in the window of `measure`. */
  readonly least: MetricValues;
  readonly steadyIn: (window: Span) => SteadyState;
  readonly uptime: Pick<Uptime, "lastRunning">;
}

/**
 * Measures the metrics that a scenario has expectations of. Those of the window of `measure` are measured anyway; each
 * other part of the run that expectations are about has probes of its own, which see that part alone, and only those
 * that it takes.
 */
export function measureExpectations(
  driver: Driver,
  conditions: Conditions,
): {
  readonly probes: readonly Probe[];
  /** In the order of `expect`. */
  values(whole: Omit<Measurements, "expected">, ending: RunEnding): ExpectedValue[];
} {
  const { scenario } = driver;
  const usual = idOf({ keys: null, nodes: null, ...measureWindow(scenario) });
  const idFor = ({ metric, scope, share }: Expectation) => {
    // The metrics of the whole run do not keep the single versions.
    if (share !== undefined) return `share ${idOf(scope)}`;
    return metricByName.get(metric)?.qualifiers.length ? idOf(scope) : usual;
  };
  const wanted = new Map<string, { readonly scope: Scope; readonly names: string[] }>();
  for (const expectation of scenario.expect) {
    const id = idFor(expectation);
    if (id !== usual)
      wanted.set(id, { scope: expectation.scope, names: [...(wanted.get(id)?.names ?? []), expectation.metric] });
  }
  const parts = new Map(
    [...wanted].map(([id, { scope, names }]) => [id, instrumentsFor(driver, conditions, scope, names)]),
  );
  return {
    probes: [...parts.values()].flat().flatMap(({ probes }) => probes),
    values(whole, ending) {
      if (scenario.expect.length === 0) return [];
      const ofWhole = { ...runMetrics(whole), least: ending.least, spread: whole.dissemination };
      const ofDetection = {
        ...ofWhole,
        ...ending.detection,
        metrics: { ...ofWhole.metrics, ...ending.detection.metrics },
      };
      const ofParts = new Map([...parts].map(([id, used]) => [id, merged(used.map(({ read }) => read(ending)))]));
      return scenario.expect.map((expectation) => {
        const reading =
          ofParts.get(idFor(expectation)) ?? (expectation.metric.startsWith("detection.") ? ofDetection : ofWhole);
        const found = expectedValue(expectation, reading, whole);
        const doubt =
          totalOutage(expectation, ending.uptime, whole.endTime) ?? leftUndecided(expectation, reading.spread);
        if (found.value !== null && doubt !== null) return { value: null, why: "never", note: doubt };
        const note = noteOn(expectation, found, { scenario, whole, spread: reading.spread, steadyIn: ending.steadyIn });
        return note === null ? found : { ...found, note };
      });
    },
  };
}

function idOf({ keys, nodes, from, to }: Scope): string {
  return JSON.stringify([keys, nodes, from, String(to)]);
}

interface Reading extends RunMetrics {
  /** The least that times can come to, counting what is still under way too. */
  readonly least?: MetricValues;
  readonly samples?: SpreadSamples | undefined;
  readonly spread?: Measurements["dissemination"] | undefined;
}

interface Instrument {
  readonly probes: readonly Probe[];
  readonly read: (ending: RunEnding) => Reading;
}

function merged(readings: readonly Reading[]): Reading {
  return {
    metrics: Object.assign({}, ...readings.map(({ metrics }) => metrics)),
    censored: readings.flatMap(({ censored = [] }) => censored),
    least: Object.assign({}, ...readings.map(({ least }) => least)),
    samples: readings.find(({ samples }) => samples !== undefined)?.samples,
    spread: readings.find(({ spread }) => spread !== undefined)?.spread,
  };
}

/** `names`: the metrics that are wanted. */
function instrumentsFor(driver: Driver, conditions: Conditions, scope: Scope, names: readonly string[]): Instrument[] {
  const all = instruments(driver, conditions, partOf(scope));
  const wanted = new Set(
    names.map((name) => assertDefined(all.find(({ of }) => of.some((start) => name.startsWith(start))))),
  );
  return [...wanted].map(({ make }) => make());
}

/**
 * What measures metrics over a part of a run; `of`: how their names begin. A metric is measured by the first that has
 * it.
 */
function instruments(
  driver: Driver,
  conditions: Conditions,
  part: Part,
): readonly { readonly of: readonly string[]; readonly make: () => Instrument }[] {
  const { scenario, kinds } = driver;
  const places = scenario.cluster.nodes;
  const clusters = places.map(({ cluster }) => cluster);
  const { bin } = scenario.measure;
  const { hasKey, hasNode: isOf, from, to } = part;
  const inPart = <P extends Probe>(probe: P, values: (probe: P) => MetricValues): Instrument => ({
    probes: [within(part, probe)],
    read: () => ({ metrics: values(probe) }),
  });
  return [
    {
      of: ["bytes.infos", "infos.sent", "infos.fresh"],
      make: () => inPart(infosProbe({ hasKey }), (probe) => infosValues(probe.measurement())),
    },
    {
      of: ["bytes.", "messages.", "wire."],
      make: () =>
        inPart(bytesProbe({ scenario, kinds, bin, from, to, isOf }), (probe) => bytesValues(probe.measurement())),
    },
    {
      of: ["protocol."],
      make() {
        const [bytes, counts] = [bytesProbe({ scenario, kinds, bin, from, to, isOf }), protocolCountsProbe(driver)];
        const read = () => ({ metrics: ownValues(bytes.measurement().byKind, counts.measurement()) });
        return { probes: [within(part, bytes), within(part, counts)], read };
      },
    },
    {
      of: ["membership."],
      make() {
        const probe = new ViewsProbe(places.length, part);
        return { probes: [probe], read: () => ({ metrics: viewValues(probe.counts()) }) };
      },
    },
    {
      of: ["infos.", "redundancy", "callbacks"],
      make: () =>
        inPart(countsProbe(), (probe) => ({ ...receivedValues(probe.received()), callbacks: probe.callbacks() })),
    },
    {
      of: ["callbackQueue."],
      make: () => inPart(callbackQueuesProbe(), (probe) => callbackQueueValues(probe.measurement())),
    },
    {
      of: ["connections."],
      make: () =>
        inPart(connectivityProbe({ nodes: places.length, bin }), (probe) => connectionsValues(probe.counts())),
    },
    {
      of: ["steady."],
      make: () => ({ probes: [], read: ({ steadyIn }) => ({ metrics: steadyValues(steadyIn(part)) }) }),
    },
    // These two need events from outside their part of the run too, and select what counts themselves.
    { of: ["dissemination.", "hops.", "bound."], make: () => spreadInstrument(conditions, part) },
    {
      of: ["age."],
      make: () => {
        const probe = ageProbe({ clusters, bin, part });
        return { probes: [probe], read: () => ({ metrics: ageValues(probe.measurement()) }) };
      },
    },
  ];
}

function spreadInstrument(conditions: Conditions, part: Part): Instrument {
  const probe = new DisseminationProbe({ ...conditions, part });
  let bytes = 0;
  const counter: Probe = {
    borrowsMessages: true,
    messageSent(_, __, { length }) {
      bytes += length;
    },
  };
  return {
    probes: [probe, within(part, counter)],
    read() {
      const samples = probe.samples();
      const [measured, bounds] = [probe.measurement(), samples.bound(bytes)];
      return {
        metrics: { ...disseminationValues(measured), ...hopsValues(probe.hops()), ...boundValues(bounds) },
        censored: censoredOfSpread(measured, bounds),
        least: spreadTimeValues(samples.leastTimes()),
        samples,
        spread: measured,
      };
    },
  };
}

function expectedValue(
  { metric, scope, max, share }: Expectation,
  reading: Reading,
  whole: Omit<Measurements, "expected">,
): ExpectedValue {
  if (scope.from > 0 && whole.endTime <= scope.from) return { value: null, why: "ended" };
  if (share !== undefined) return shareInTime(metric, notNull(max), assertDefined(reading.samples));
  const value = reading.metrics[metric];
  if (value === undefined) throw new Error(`nobody measures ${metric} over a part of a run`);
  if (value !== null && isCensored(reading, metric)) return { value, censored: true };
  // What is under way counts only once it has outlived the limit.
  const least = reading.least?.[metric] ?? 0;
  if (max !== null && least > max && (value ?? 0) <= max) return { value: least, censored: true };
  return value === null ? { value, why: reasonFor(metric, reading.metrics, whole) } : { value };
}

/** `metric` is such as `dissemination.t99.9.max`. */
function shareInTime(metric: string, limit: Duration, samples: SpreadSamples): ExpectedValue {
  const percent = Number(metric.slice("dissemination.t".length, -".max".length));
  const { within, count } = samples.within(Math.round(10 * percent), limit);
  return count === 0 ? { value: null, why: "nothing" } : { value: within / count, count };
}

/** Distinguishes versions that did not arrive from no versions at all, and faults without recovery from no faults. */
function reasonFor(
  metric: string,
  values: MetricValues,
  { faults, isSplit }: Pick<Measurements, "faults" | "isSplit">,
): "nothing" | "never" {
  if (metric === "recovery.bytes") return "nothing";
  if (metric.startsWith("recovery.")) {
    return faults.some(({ recovery }) => isSplit || recovery !== null) ? "never" : "nothing";
  }
  if (metric.startsWith("detection.")) return values["detection.undetected"] === 0 ? "nothing" : "never";
  if (metric.startsWith("dissemination.") || metric.startsWith("bound.")) {
    return values["dissemination.published"] === 0 ? "nothing" : "never";
  }
  return happensOnce.test(metric) ? "never" : "nothing";
}

const happensOnce = /^(?:membership\.time|settled\.time|coldStart\..*|overlay\.diameter)$/;

/** Infos of some keys: how many were sent, the bytes of their entries, and how many were accepted from others. */
function infosProbe(options: { hasKey: (key: string) => boolean }): Probe & {
  measurement(): { readonly bytes: number; readonly sent: number; readonly fresh: number };
} {
  const { hasKey } = options;
  let bytes = 0;
  let sent = 0;
  let fresh = 0;
  return {
    borrowsMessages: true,
    messageSent(_, __, { delta }) {
      for (const info of delta) {
        if (!hasKey(info.key)) continue;
        bytes += info.entryLength;
        sent++;
      }
    },
    stored(_, __, info) {
      if (info.peerId !== 0 && hasKey(info.key)) fresh++;
    },
    measurement: () => ({ bytes, sent, fresh }),
  };
}
