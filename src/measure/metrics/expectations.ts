import type { Time } from "../../kernel/time.ts";
import type { Scope } from "../../scenario/expect/settings.ts";
import type { Driver } from "../../simulation/driver.ts";
import type { Probe } from "../../simulation/trace.ts";
import { bytesProbe } from "../bytes/bytes.ts";
import type { Span } from "../bytes/phases.ts";
import { calmSince, type SteadyState } from "../bytes/steady.ts";
import { CostProbe } from "../costs/cost-probe.ts";
import { costsOf } from "../costs/costs.ts";
import { countsProbe, protocolCountsProbe } from "../counts/counts.ts";
import { connectivityProbe } from "../members/connectivity.ts";
import { ViewsProbe } from "../members/views.ts";
import { ReadableProbe } from "../readable/readable-probe.ts";
import { DisseminationProbe } from "../spread/dissemination.ts";
import { ageProbe } from "../updates/age.ts";
import { CopiesProbe } from "../updates/copies.ts";
import type { Conditions } from "../world/conditions.ts";
import { callbackQueuesProbe } from "../world/load.ts";
import type { Uptime } from "../world/uptime.ts";
import {
  accusedValues,
  ageValues,
  boundValues,
  bytesValues,
  callbackQueueValues,
  censoredOfCosts,
  censoredOfSpread,
  connectionsValues,
  costValues,
  disseminationValues,
  hopsValues,
  type MetricValues,
  ownValues,
  perUpdateValues,
  readableValues,
  receivedValues,
  spreadTimeValues,
  steadyValues,
  timedUpdates,
  viewValues,
} from "./metric-values.ts";
import { everything, includingWarmUp, type Part, partOf, within } from "./part.ts";
import { ownReadingOf, type PartReading, type ReadingName, type Readings } from "./readings.ts";

/** What is known when the run has ended, besides its measurements. */
interface RunEnding extends Pick<Readings, "detection" | "least"> {
  readonly steadyIn: (window: Span) => SteadyState;
  readonly uptime: Pick<Uptime, "lastRunning">;
}

/**
 * Measures the metrics that a scenario has expectations of. The window of `measure` is measured anyway. Each other part
 * of the run that an expectation covers gets the probes that it needs, which see that part alone.
 */
export function measureExpectations(
  driver: Driver,
  conditions: Conditions,
): { readonly probes: readonly Probe[]; readings(ending: RunEnding): Readings } {
  const parts = new Map<string, Instrument & { readonly scope: Scope }>();
  for (const expectation of driver.scenario.expect) {
    const { scope } = expectation;
    const own = ownReadingOf(expectation, driver.scenario);
    if (own !== null && !parts.has(own.id))
      parts.set(own.id, { scope, ...instruments(driver, conditions, partOf(scope))[own.instrument]() });
  }
  return {
    probes: [...parts.values()].flatMap(({ probes }) => probes),
    readings(ending) {
      const { detection, least, uptime, steadyIn } = ending;
      const read = [...parts].map(([id, part]) => [
        id,
        { ...part.read(ending), lastRunning: uptime.lastRunning(part.scope.nodes) },
      ]);
      const { unsteady } = steadyIn(everything);
      return { detection, least, lastRunning: uptime.lastRunning(null), unsteady, parts: Object.fromEntries(read) };
    },
  };
}

interface Instrument {
  readonly probes: readonly Probe[];
  readonly read: (ending: RunEnding) => Omit<PartReading, "lastRunning">;
}

/** The instruments that can measure metrics over a part of a run, by name. */
function instruments(driver: Driver, conditions: Conditions, part: Part): Record<ReadingName, () => Instrument> {
  const { scenario, kinds } = driver;
  const { clusters } = conditions;
  const { bin } = scenario.measure;
  const { hasKey, hasNode: isOf, from, to } = part;
  const inPart = <P extends Probe>(probe: P, values: (probe: P) => MetricValues): Instrument => ({
    probes: [within(part, probe)],
    read: () => ({ metrics: values(probe) }),
  });
  return {
    infos: () => inPart(infosProbe(hasKey), (probe) => probe.metrics()),
    bytes: () =>
      inPart(bytesProbe({ scenario, kinds, bin, from, to, isOf }), (probe) => bytesValues(probe.measurement())),
    protocol() {
      const [bytes, counts] = [bytesProbe({ scenario, kinds, bin, from, to, isOf }), protocolCountsProbe(driver)];
      const read = () => ({ metrics: ownValues(bytes.measurement().byKind, counts.measurement()) });
      return { probes: [within(part, bytes), within(part, counts)], read };
    },
    views() {
      const probe = new ViewsProbe(clusters.length, includingWarmUp(part, scenario), conditions);
      return {
        probes: [probe],
        read: () => ({ metrics: { ...viewValues(probe.counts()), ...accusedValues(probe.accused()) } }),
      };
    },
    counts: () =>
      inPart(countsProbe(), (probe) => ({ ...receivedValues(probe.received()), callbacks: probe.callbacks() })),
    callbackQueues: () => inPart(callbackQueuesProbe(), (probe) => callbackQueueValues(probe.measurement())),
    connections: () =>
      inPart(connectivityProbe({ nodes: clusters.length, bin }), (probe) => connectionsValues(probe.counts())),
    steady: () => ({
      probes: [],
      read: ({ steadyIn }) => ({ metrics: steadyValues(steadyIn(part)), unsteady: steadyIn(part).unsteady }),
    }),
    // The instruments below need events from outside their part of the run too, and select what counts themselves.
    spread: () => spreadInstrument(conditions, part, { keepsTimes: false }),
    times: () => spreadInstrument(conditions, part, { keepsTimes: true }),
    copies() {
      const probe = new CopiesProbe(conditions.keys, part);
      const spread = new DisseminationProbe({ ...conditions, part });
      return {
        probes: [probe, spread],
        read: () => ({ metrics: { "infos.copies": probe.measurement(spread.firstArrivals()) } }),
      };
    },
    costs: () => costsInstrument(driver, conditions, part),
    readable() {
      const probe = new ReadableProbe(driver, conditions.keys, part);
      return { probes: [probe], read: () => ({ metrics: readableValues(probe.measurement()) }) };
    },
    age: () => {
      const probe = ageProbe({ clusters, bin, part });
      return { probes: [probe], read: () => ({ metrics: ageValues(probe.measurement()) }) };
    },
  };
}

function spreadInstrument(conditions: Conditions, part: Part, { keepsTimes }: { keepsTimes: boolean }): Instrument {
  const probe = new DisseminationProbe({ ...conditions, part });
  const sent = { bytes: 0, messages: 0, infos: 0 };
  const counter: Probe = {
    borrowsMessages: true,
    messageSent(_, __, { length, delta }) {
      sent.bytes += length;
      sent.messages++;
      sent.infos += delta.length;
    },
  };
  return {
    probes: [probe, within(part, counter)],
    read() {
      const samples = probe.samples();
      const [measured, bounds] = [probe.measurement(), samples.bound(sent.bytes)];
      return {
        metrics: {
          ...disseminationValues(measured),
          ...hopsValues(probe.hops()),
          ...boundValues(bounds),
          ...perUpdateValues(sent, conditions.clusters.length * timedUpdates(measured)),
        },
        censored: censoredOfSpread(measured, bounds),
        least: spreadTimeValues(samples.leastTimes()),
        ...(keepsTimes && { times: samples.timeCounts() }),
        spread: measured,
      };
    },
  };
}

function costsInstrument({ scenario, kinds }: Driver, conditions: Conditions, part: Part): Instrument {
  const { from, to } = part;
  const counting = { scenario, kinds, bin: scenario.measure.bin };
  const [whole, window] = [bytesProbe({ ...counting, earlyUntil: from }), bytesProbe({ ...counting, from, to })];
  const probe = new CostProbe(conditions, part, whole, { probe: () => spread, flush() {} });
  const spread: DisseminationProbe = new DisseminationProbe({
    ...conditions,
    part,
    onStoredAtOrigin: (time, info, version) => probe.storedAtOrigin(time, info, version),
    onFinished: (version) => probe.finished(version),
  });
  return {
    probes: [spread, probe, whole, within(part, window)],
    read({ steadyIn }) {
      // Measuring the spread closes its account, which counts the updates that the costs need.
      const measured = spread.measurement();
      const steadyFrom = (time: Time) => steadyIn({ from: Math.max(time, from), to });
      const traffic = { whole: whole.wireRecord(), window: window.wireRecord(), steadyFrom };
      const { costs, steady = steadyFrom(0) } = costsOf(scenario, probe.charges(), traffic) ?? {};
      const metrics = costValues({
        ...window.busiestSince(calmSince(steadyFrom(0))),
        ...(costs && { costs }),
        steady: steady.traffic,
      });
      return { metrics, censored: censoredOfCosts(costs), spread: measured };
    },
  };
}

/** Counts the infos of some keys: how many were sent, the bytes of their entries, and how many were accepted. */
function infosProbe(hasKey: Part["hasKey"]): Probe & { metrics(): MetricValues } {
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
    metrics: () => ({ "bytes.infos": bytes, "infos.sent": sent, "infos.fresh": fresh }),
  };
}
