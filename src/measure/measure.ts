import { invariantsProbe } from "../invariants/invariants-probe.ts";
import type { Time } from "../kernel/time.ts";
import type { Scenario } from "../scenario/scenario.ts";
import type { Probe } from "../simulation/trace.ts";
import { ageProbe, type MeanAge } from "./age.ts";
import { batched } from "./batched.ts";
import { pathBounds } from "./bound.ts";
import { type BytesSoFar, bytesProbe } from "./bytes.ts";
import { callbackQueuesProbe } from "./callback-queues.ts";
import { connectivityProbe } from "./connectivity.ts";
import { membershipProbe, settledProbe } from "./convergence.ts";
import { countsProbe } from "./counts.ts";
import { detectionProbe } from "./detection.ts";
import type { DigestTrail } from "./digest-trail.ts";
import { disseminationProbe } from "./dissemination.ts";
import { measureExpectations } from "./expectations.ts";
import { faultWords } from "./fault-words.ts";
import { faultsProbe } from "./faults.ts";
import { fingerprint } from "./fingerprint.ts";
import type { BytesMeasurement, Measurements } from "./measurements.ts";
import { processorsProbe } from "./processors.ts";
import { stampsProbe } from "./stamps.ts";
import { steadySpan } from "./steady-span.ts";

/** Everything that is measured in one run: hand the probes to it, ask for the measurements after it. */
export function measure(scenario: Scenario): {
  readonly probes: readonly Probe[];
  measurements(): Measurements;
  fingerprint(): string;
  course(): DigestTrail;
  /** At the end of each bin; it is in no measurement, as it is long. */
  ages(): readonly MeanAge[];
} {
  const nodes = scenario.cluster.nodes.length;
  const clusters = scenario.cluster.nodes.map(({ cluster }) => cluster);
  const { settle, bin } = scenario.measure;
  let endTime: Time = 0;
  let coldStart: BytesSoFar | null = null;

  const bytes = bytesProbe({ places: scenario.cluster.nodes, bin });
  const membership = scenario.cluster.descriptors
    ? membershipProbe({
        nodes,
        onFirstComplete: (time) => {
          coldStart = bytes.soFar(time);
        },
      })
    : noMembership;
  const settled = settledProbe({ settle });
  const faults = faultsProbe(faultWords(scenario));
  const dissemination = disseminationProbe({ nodes, bounds: pathBounds(scenario), onSpread: faults.spread });
  const age = ageProbe({ clusters, bin });
  const counts = countsProbe();
  const callbackQueues = callbackQueuesProbe();
  const processors = processorsProbe({ nodes });
  const detection = detectionProbe();
  const stamps = stampsProbe({ nodes });
  const connectivity = connectivityProbe({ nodes, bin });
  const expectations = measureExpectations(scenario);
  const invariants = invariantsProbe(scenario);
  const digest = fingerprint();
  const rest: Probe = {
    ended: (time) => {
      endTime = time;
    },
  };

  const steady = (): BytesMeasurement["steady"] => {
    const span = steadySpan({
      endTime,
      settled: settled.measurement().time,
      known: membership.measurement().time,
      faults: faults.begins(),
      bin,
      round: scenario.protocol.clientsInterval,
    });
    if (span === null) return null;
    const { from, to } = span;
    const sums = bytes.between(from, to);
    const perSecond = (amount: number) => (amount * 1e9) / (to - from);
    return {
      from,
      to,
      bytesPerSecond: perSecond(sums.total),
      wireBytesPerSecond: perSecond(sums.wire),
      bytesPerSecondPerNode: perSecond(sums.total) / nodes,
      crossSiteBytesPerSecond: perSecond(sums.crossSite),
      messagesPerSecond: perSecond(sums.messages),
    };
  };

  return {
    probes: [
      bytes,
      membership,
      settled,
      // Before `faults`, which has to hear of spreads and faults in their order.
      batched([dissemination, age]),
      counts,
      callbackQueues,
      connectivity,
      processors,
      detection,
      stamps,
      faults,
      digest,
      rest,
      ...expectations.probes,
      ...invariants.probes,
    ],
    fingerprint: () => digest.digest(),
    course: () => digest.trail(),
    ages: () => age.series(),
    measurements() {
      const byteCounts = bytes.measurement();
      const sent = Object.values(byteCounts.byKind).reduce((sum, { infos }) => sum + infos, 0);
      const record = {
        membership: membership.measurement(),
        quiet: settled.quiet(),
      };
      const measured = {
        endTime,
        nodes,
        membership: record.membership,
        settled: { ...settled.measurement(), beforeFaults: null },
        dissemination: dissemination.measurement(),
        age: age.measurement(),
        bytes: {
          ...byteCounts,
          changedStamps: stamps.changedShare(),
          coldStart: coldStart === null ? null : { ...coldStart, perNode: coldStart.total / nodes },
          steady: steady(),
          steadyBeforeFaults: null,
        },
        infos: { sent, ...counts.received() },
        callbacks: counts.callbacks(),
        callbackQueues: callbackQueues.measurement(),
        hops: dissemination.hops(),
        connections: connectivity.measurement(),
        bound: dissemination.bound(byteCounts.total),
        processors: processors.measurement(),
        faults: faults.measurement(record),
        detection: detection.measurement(),
      };
      const expected = { expected: expectations.values(measured) };
      return scenario.invariants === null
        ? { ...measured, ...expected }
        : { ...measured, ...expected, invariants: invariants.broken() };
    },
  };
}

/** Without node descriptors there is no membership. */
const noMembership: ReturnType<typeof membershipProbe> = {
  measurement: () => ({ time: null, complete: false, changes: [], series: [], down: 0 }),
};
