import { type Duration, second } from "../../kernel/time.ts";
import type { ProtocolDeclarations } from "../../protocols/protocol.ts";
import { doublings, type Timing } from "../../protocols/timing.ts";
import { cockroachTiming } from "../cockroach/timing.ts";
import { overlayDepth, overlayNeighbours } from "../overlay/graph.ts";
import type { Scenario } from "../scenario.ts";
import { volumesOf } from "../workload/volume.ts";
import { shippedIn } from "./registry.ts";
import { isCockroach, isProgram, isUsersProtocol } from "./settings.ts";

interface LoadedModule {
  readonly protocol: ProtocolDeclarations;
  readonly options: Record<string, unknown>;
}

/** The periods of a scenario's protocol. Those of a user's module are known only once it is `loaded`. */
export function protocolTiming(scenario: Scenario, loaded?: LoadedModule): Timing {
  const { protocol, cluster, workload } = scenario;
  if (isCockroach(protocol)) return cockroachTiming(scenario);
  const updates = volumesOf(workload).flatMap(({ every, ...rest }) => (every === null ? [] : { every, ...rest }));
  const shipped = shippedIn(scenario)?.timing?.(protocol.options, { nodes: cluster.nodes.length, updates });
  if (shipped !== undefined) return shipped;
  return timingOfRounds(cluster, (loaded && roundOf(loaded)) || second);
}

/** The periods of a user's module for as long as it sets no timer. Undefined for other protocols, or if it has a period. */
export function timingWithoutTimers({ protocol, cluster }: Scenario, loaded: LoadedModule): Timing | undefined {
  return isUsersProtocol(protocol) && !isProgram(protocol) && roundOf(loaded) === 0
    ? timingOfRounds(cluster, 0)
    : undefined;
}

function timingOfRounds(cluster: Scenario["cluster"], round: Duration): Timing {
  const periodic = [{ name: "the protocol's rounds", period: round }];
  return { hops: pushRounds(cluster), round, join: 0, detection: 10 * round, warmUp: round, periodic };
}

/** 0 for a module that says nothing of its rounds. */
function roundOf({ protocol, options }: LoadedModule): Duration {
  const declared = protocol.period?.(options) ?? 0;
  if (declared > 0 && Number.isFinite(declared)) return declared;
  const durations = Object.entries(protocol.options ?? {}).filter(([, { type }]) => type === "duration");
  const intervals = durations.filter(([name]) => /interval|period|round|tick|every/i.test(name));
  const values = (intervals.length > 0 ? intervals : durations).map(([name]) => Number(options[name]));
  return Math.max(0, ...values.filter(Number.isFinite));
}

/**
 * Enough rounds for the slowest common protocol, a push to one random peer: it needs log2 n + ln n on average (Pittel,
 * 1987), and each further round cuts the chance of a straggler by e. In an overlay, a hub serves its peers in turn.
 */
function pushRounds({ nodes: { length }, overlay }: Scenario["cluster"]): number {
  const rounds = 2 * doublings(length) + 10;
  if (overlay === undefined) return rounds;
  const degrees = overlayNeighbours(overlay, length).map(({ dials, admits }) => dials.length + admits.length || 1);
  const skew = degrees.reduce((a, b) => Math.max(a, b)) / degrees.reduce((a, b) => Math.min(a, b));
  return Math.ceil(skew * (rounds + 3 * overlayDepth(overlay, length)));
}
