import { Random } from "../kernel/random.ts";
import { Scheduler } from "../kernel/scheduler.ts";
import type { Network, NetworkOptions } from "../network/network.ts";
import type { BackgroundSettings } from "../protocols/settings.ts";
import { filledIn } from "../scenario/cluster/placeholders.ts";
import type { NodePlace } from "../scenario/cluster/settings.ts";
import type { GroupHost, HostSettings } from "../scenario/host/settings.ts";
import type { Scenario } from "../scenario/scenario.ts";
import type { ApplicationItem } from "../scenario/workload/settings.ts";
import { joinList } from "./join.ts";
import { Rerouting } from "./links.ts";
import { Machine, type MachineOwner } from "./machine.ts";
import { createNetwork } from "./network.ts";
import type { Process, ProcessOptions } from "./process.ts";
import { type Processor, SingleCore } from "./processor.ts";
import { ArrivalOrder, GoOrder } from "./run-queue.ts";
import { SeveralCores } from "./several-cores.ts";
import type { Trace } from "./trace.ts";
import type { Publication, Publishers, Workload } from "./workload/publishers.ts";
import { publishing } from "./workload/publishing.ts";
import { replay } from "./workload/replay.ts";

export interface WorldOptions {
  readonly seed: number;
  readonly trace: Trace;
  /** Whether messages are really encoded and decoded on their way. */
  readonly encodes: boolean;
  /** Called before memory outside the heap grows, with the bytes that it will take. */
  readonly onGrowth?: ((bytes: number) => void) | undefined;
}

/** Everything that exists in one run: the network, a machine for each node, and the workloads. A subclass says which processes the machines run. */
export abstract class World<Host extends Process = Process> implements Publishers, MachineOwner<Host> {
  readonly scenario: Scenario;
  readonly scheduler = new Scheduler();
  readonly random: Random;
  readonly trace: Trace;
  readonly network: Network;
  /** Null where paths never change. */
  readonly rerouting: Rerouting | null;
  /** By node id - 1. */
  abstract readonly machines: readonly Machine<Host>[];
  protected abstract readonly workloads: readonly Workload[];
  readonly #groupHosts: ReadonlyMap<string, GroupHost>;
  /** The processor of all nodes; null when each has its own. */
  readonly #sharedProcessor: Processor | null;

  constructor(scenario: Scenario, { seed, trace }: WorldOptions, transport?: Partial<NetworkOptions>) {
    const { network, host } = scenario;
    this.scenario = scenario;
    this.random = new Random(`seed ${seed}`);
    this.trace = trace;
    this.network = createNetwork(scenario, this, transport);
    const { links } = this.network;
    this.rerouting =
      links === null || network.reroute === undefined ? null : new Rerouting(network, links, this.scheduler);
    this.#groupHosts = new Map((scenario.groupHosts ?? []).map((own) => [own.group, own]));
    this.#sharedProcessor = host.processor === "shared" ? this.#newProcessor() : null;
  }

  abstract launch(machine: Machine<Host>): Host;
  abstract startNode(machine: Machine<Host>, host: Host): void;
  /** Called after the last event. */
  abstract finish(): void;

  /** Gives a machine another release, for its next process. */
  upgrade(_id: number, to: string): void {
    throw new Error(`${this.scenario.protocol.preset} has no release ${to}`);
  }

  /** What an inspection sees of a running node. */
  inspected(id: number, _host: Host): { readonly id: number } {
    return { id };
  }

  machine(id: number): Machine<Host> {
    const machine = this.machines[id - 1];
    if (machine === undefined) throw new RangeError(`there is no node ${id}`);
    return machine;
  }

  /** Ids of the nodes that run, ascending. */
  live(): number[] {
    return this.machines.filter(({ isRunning }) => isRunning).map(({ id }) => id);
  }

  /** Lets the node say that it is about to stop. */
  announceStop(id: number): void {
    for (const workload of this.workloads) workload.nodeStopping(id);
  }

  // An arrow function, since workloads hand it around.
  readonly publish = (node: number, publications: readonly Publication[]): void =>
    this.machine(node).publish(publications);

  hasStarted(node: number): boolean {
    const { life, isMember } = this.machine(node);
    return life > 0 && isMember;
  }

  filledIn(text: string, node: number): string {
    return filledIn(text, node, this.machine(node).place, this.scenario.network.sites);
  }

  /** The nodes whose addresses `cluster.join` gives to a node. */
  joinList(id: number): readonly number[] {
    const { join, start, nodes } = this.scenario.cluster;
    const random = this.random.fork(`node ${id}`).fork("join");
    return joinList(join, id, nodes.length, random).filter((peer) => start.dialSelf || peer !== id);
  }

  protected createMachines(isMember: (id: number, place: NodePlace) => boolean): Machine<Host>[] {
    return this.scenario.cluster.nodes.map((place, index) => {
      const id = index + 1;
      const endpoint = this.network.attach(id, place.site, this.#rates(place));
      const random = this.random.fork(`node ${id}`);
      return new Machine(this, { id, place, endpoint, random, isMember: isMember(id, place) });
    });
  }

  /** `own` makes the workloads that need more of a protocol than publishing. */
  protected createWorkloads(own: (item: ApplicationItem | BackgroundSettings, random: Random) => Workload): Workload[] {
    return this.scenario.workload.map((item, index) => {
      if ("replay" in item) return replay(item, this);
      const random = this.random.fork(`workload ${index}`);
      return "module" in item || "use" in item ? own(item, random) : publishing(item, random, this);
    });
  }

  protected processOptions({ id, place, endpoint }: Machine<Host>): ProcessOptions {
    const { scheduler, trace } = this;
    const processor = this.#sharedProcessor ?? this.#newProcessor();
    return { id, scheduler, trace, endpoint, processor, settings: this.#hostSettings(place) };
  }

  /** What the node's group says of its hosts, or else the file of the sites. */
  #rates({ group, site }: NodePlace): { up?: number; down?: number } {
    const ofSite = this.scenario.network.siteHosts?.find((host) => host.site === site);
    return { ...ofSite, ...this.#groupHosts.get(group)?.rates };
  }

  #hostSettings({ group }: NodePlace): HostSettings {
    const { host } = this.scenario;
    const own = this.#groupHosts.get(group);
    return own === undefined ? host : { ...host, processing: own.processing };
  }

  #newProcessor(): Processor {
    const { order, cores = 1 } = this.scenario.host;
    const queue = order === "go" ? new GoOrder() : new ArrivalOrder();
    return cores === 1 ? new SingleCore(this.scheduler, queue) : new SeveralCores(this.scheduler, queue, cores);
  }
}
