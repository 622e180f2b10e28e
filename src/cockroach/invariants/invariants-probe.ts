import type { Response } from "../../gossip/wire/messages.ts";
import type { Duration, Time } from "../../kernel/time.ts";
import { isLibraryCluster, libraryNodesOf } from "../../scenario/cockroach/library-nodes.ts";
import { recoveryOf } from "../../scenario/cockroach/recovery.ts";
import type { Scenario } from "../../scenario/scenario.ts";
import type { BrokenInvariant } from "../../simulation/traced.ts";
import type { CockroachProbe } from "../probe.ts";
import { agreement } from "./agreement.ts";
import { convergence } from "./convergence.ts";
import type { NodeRecord } from "./ledger.ts";
import { Ledger } from "./ledger.ts";
import { OverlayChecks } from "./overlay-checks.ts";
import { PeerChecks } from "./peer-checks.ts";
import { checkStored, PrefixCheck } from "./store-checks.ts";
import { StreamChecks } from "./stream-checks.ts";
import { must, seconds, Violation } from "./violation.ts";

/** Watches the invariants that a scenario expects (`expect.invariants`), until the first one that does not hold. */
export function invariantsProbe(scenario: Scenario): {
  readonly probes: readonly CockroachProbe[];
  /** The first; null while all hold. */
  broken(): BrokenInvariant | null;
} {
  const { invariants } = scenario;
  if (invariants === null) return { probes: [], broken: () => null };
  let broken: BrokenInvariant | null = null;
  /** Calls a handler of a probe while nothing is broken. */
  const call = (handle: (time: Time, ...rest: unknown[]) => void, time: Time, rest: unknown[]): void => {
    if (broken !== null) return;
    try {
      handle(time, ...rest);
    } catch (error) {
      if (!(error instanceof Violation)) throw error;
      broken = { invariant: error.invariant, text: error.message, time };
    }
  };
  const guarded = (probe: CockroachProbe): CockroachProbe =>
    Object.fromEntries(
      Object.entries(probe).map(([event, handle]) => [
        event,
        (time: Time, ...rest: unknown[]) => call(handle as Parameters<typeof call>[0], time, rest),
      ]),
    );
  const ledger = new Ledger(() => clockError(scenario));
  const { overlay, nodes } = scenario.cluster;
  const fixed = overlay === undefined ? null : new OverlayChecks(overlay, nodes.length);
  const probes = [watch(ledger, fixed)];
  if (invariants === "converge") {
    if (libraryNodesOf(scenario) !== undefined) probes.push(agreement(ledger, isLibraryCluster(scenario)));
    if (!isLibraryCluster(scenario)) probes.push(convergence(ledger, recoveryOf(scenario), fixed !== null));
  }
  return { probes: probes.map(guarded), broken: () => broken };
}

/** How far the clocks of a scenario may be from the true time, either way. */
function clockError({ faults, duration }: Scenario): Duration {
  return faults.reduce((sum, fault) => {
    if (fault.kind !== "clock") return sum;
    // Skews add up, and so does each time that a fault comes again before it is over.
    return sum + fault.times * (Math.abs(fault.offset) + Math.ceil(Math.abs(fault.drift) * duration));
  }, 0);
}

/**
 * Watches a run and throws a `Violation` at the first invariant of the protocol that does not hold. It replays each
 * node's state from the trace and compares; everything that a node does in one step is checked at its next message, and
 * at the end.
 */
export function watch(ledger: Ledger, overlay: OverlayChecks | null = null): CockroachProbe {
  const streams = new StreamChecks(ledger);
  const peers = new PeerChecks(overlay);
  const prefix = new PrefixCheck(ledger);
  let now = 0;

  const running = (time: number, id: number): NodeRecord => {
    must(time >= now, "time never goes back", () => `from ${seconds(now)} to ${seconds(time)}`);
    now = time;
    const node = ledger.nodes.get(id);
    must(node !== undefined, "only live nodes act", () => `node ${id} at ${seconds(time)}`);
    must(!node.isPaused, "paused nodes do nothing", () => `node ${id} at ${seconds(time)}`);
    if (node.state.nodeId !== 0) node.memberSince ??= time;
    return node;
  };
  const finished = (time: number, node: NodeRecord) => {
    peers.check(time, node);
    prefix.check(time, node);
  };

  return {
    nodeUp: (time, id, state, load) => ledger.up(time, id, state, load),
    nodeDown: (_, id) => ledger.down(id),
    paused: (_, id) => ledger.paused(id),
    resumed: (time, id) => ledger.resumed(time, id),
    stored(time, id, info) {
      const node = running(time, id);
      checkStored(ledger, time, node, info);
      ledger.stored(time, node, info);
    },
    messageSent: (time, id, message, _, end) => streams.sent(time, running(time, id), message, end),
    messageReceived(time, id, message, _, end) {
      const node = running(time, id);
      finished(time, node);
      streams.received(time, node, message, end);
      if (message.kind.startsWith("response")) peers.responded(node, message as Response);
    },
    connection: (time, id, event) => peers.happened(time, running(time, id), event),
    ended(time) {
      for (const node of ledger.nodes.values()) if (!node.isPaused) finished(time, node);
      streams.ended(time);
      peers.ended(time, ledger.nodes, ledger.streams.values());
    },
  };
}
