import type { Duration } from "../../kernel/time.ts";
import type { Protocol, ProtocolDeclarations, ShippedProtocol } from "../../protocols/protocol.ts";
import type { DeclaredCluster } from "../cluster/schema.ts";
import type { Context } from "../context.ts";
import type { ReadFileAt } from "../named-file.ts";
import type { Scenario } from "../scenario.ts";
import type { KeyForm, Publishing } from "../workload/published-keys.ts";
import type { DeclaredOwnWorkload, DeclaredWorkload } from "../workload/schema.ts";
import type { WorkloadItem } from "../workload/settings.ts";
import type { FieldPath } from "../written.ts";

/**
 * An entry of the registry. A protocol whose code is large has only its declarations here, and `runner/drivers.ts` adds
 * its code.
 */
export interface RegisteredProtocol extends Omit<ShippedProtocol, "protocol"> {
  readonly protocol: Protocol | ProtocolDeclarations;
  /** The rules of a protocol with fields of its own in the scenario format (`scenario/cockroach`). */
  readonly rules?: ScenarioRules;
}

/** How a scenario is completed and checked for a protocol. */
export interface ScenarioRules {
  /** Whether nodes get their ids from their cluster, so that `cluster.start.ids` and `listen` have an effect. */
  readonly assignsIds: boolean;
  /** `protocol` is what the protocol's own schema has read. */
  choose(protocol: { readonly preset: string }, cluster: DeclaredCluster, reading: ScenarioReading): ProtocolChoice;
  /** The workload of a scenario that has none. */
  usualWorkload(scenario: Pick<Scenario, "protocol">): DeclaredWorkload[];
  /** What presets supply outside `protocol`, in base units, for the mapping at a path such as `workload[].use`. */
  supplied(path: string, scenario: Scenario): { readonly preset: string; readonly options: object } | null;
  /** All the keys that can be published, by the nodes themselves or as the workload says. */
  keys(scenario: Publishing): KeyForm[];
  /** Warnings about a scenario that runs, but probably does not do what its author wants. */
  remarks(scenario: Scenario): string[];
  /** Why `invariants: converge` cannot be judged. `end` is the duration as a message quotes it. */
  convergenceProblems(scenario: Scenario, end: string): string[];
}

export interface ScenarioReading {
  readonly readFileAt: ReadFileAt;
  readonly context: Context;
}

/** The protocol of a scenario whose other parts are still to be resolved. */
export interface ProtocolChoice {
  readonly settings: Scenario["protocol"];
  /** Where `network` sets none. */
  readonly timers: { readonly heartbeat: Duration; readonly connectTimeout: Duration };
  /** Resolves an item that needs more of the protocol than publishing; to nothing if it lapses. */
  ownWorkload(item: DeclaredOwnWorkload, path: FieldPath): WorkloadItem | readonly [];
  /** Makes the protocol's changes to the resolved scenario. */
  complete(scenario: Scenario): Scenario;
}
