import { encodeStoreDescriptor, filledNodeDescriptor, type NodeDescriptor } from "../gossip/descriptors.ts";
import type { Dialect } from "../gossip/info.ts";
import { KeyTable } from "../gossip/key-table.ts";
import { clusterIdKey } from "../gossip/keys.ts";
import { fixedPolicy } from "../gossip/policy/fixed.ts";
import type { PolicyFactory } from "../gossip/policy/policy.ts";
import { shippedPolicy } from "../gossip/policy/shipped.ts";
import { Records, type RecordsOptions } from "../gossip/records/records.ts";
import { Codec } from "../gossip/wire.ts";
import { present } from "../kernel/assert.ts";
import { Random } from "../kernel/random.ts";
import { Scheduler } from "../kernel/scheduler.ts";
import { second, type Time } from "../kernel/time.ts";
import type { Endpoint } from "../network/endpoint.ts";
import type { Network, NetworkOptions } from "../network/network.ts";
import { founderOf } from "../scenario/cluster/founder.ts";
import { filledIn, tiersOfGroups } from "../scenario/cluster/placeholders.ts";
import type { GroupHost, HostSettings } from "../scenario/host/settings.ts";
import { overlayNeighbours } from "../scenario/overlay/graph.ts";
import type { Scenario } from "../scenario/scenario.ts";
import { clusterRelease, type NodeRelease } from "../scenario/workload/group-releases.ts";
import { fitsAny, workloadKeys } from "../scenario/workload/published-keys.ts";
import type { BackgroundSettings } from "../scenario/workload/settings.ts";
import { addressOf } from "./address.ts";
import { snappyLengths } from "./compression.ts";
import { Host, type HostOptions } from "./host.ts";
import { JoinRound, joinList } from "./join.ts";
import { Rerouting } from "./links.ts";
import { Machine, type MachineOwner } from "./machine.ts";
import { createNetwork } from "./network.ts";
import { type Processor, SingleCore } from "./processor.ts";
import { ArrivalOrder, GoOrder } from "./run-queue.ts";
import { SeveralCores } from "./several-cores.ts";
import { AddressStorage, type BootstrapRecord } from "./storage.ts";
import type { Trace } from "./trace.ts";
import type { Publication, Publishers, Workload } from "./workload/publishers.ts";
import { createWorkload } from "./workload/workload.ts";

/** Hosts and a transport from outside the simulation, for a run on real sockets. */
export interface Outside {
  readonly createHost: (options: HostOptions) => Host;
  /** The rest of the network stays as the scenario describes it. */
  readonly network: Partial<Pick<NetworkOptions, "overhead" | "silence" | "observer">>;
}

export interface WorldOptions {
  readonly seed: number;
  readonly trace: Trace;
  /** Whether messages are really encoded and decoded on their way. */
  readonly encodes: boolean;
  readonly outside?: Outside | null;
  readonly onGrowth?: RecordsOptions["onGrowth"];
}

/** Everything that exists in one run: the network, a machine for each node, and the workloads that make nodes publish. */
export class World implements Publishers, MachineOwner {
  readonly scheduler = new Scheduler();
  readonly records: Records;
  readonly random: Random;
  readonly trace: Trace;
  readonly network: Network;
  /** Null where paths never change. */
  readonly rerouting: Rerouting | null;
  /** By node id - 1. */
  readonly machines: readonly Machine[];
  readonly descriptors: boolean;
  readonly #scenario: Scenario;
  #tiersOf: ReturnType<typeof tiersOfGroups> | undefined;
  readonly #byAddress: ReadonlyMap<string, Endpoint>;
  /** By node id - 1: whose addresses the node is given at its start. */
  readonly #joinLists: readonly (readonly number[])[];
  /** By node id - 1; null without a fixed overlay. */
  readonly #policies: readonly PolicyFactory[] | null;
  /** By cluster: the node that makes it, or has made it. */
  readonly #founders: ReadonlyMap<number, number>;
  /** By cluster: the addresses of its nodes. */
  readonly #bootstrapRecords = new Map<number, BootstrapRecord>();
  /** Nobody else publishes the key by which a joining node sees that it has found a cluster. */
  readonly #publishesClusterId: boolean;
  readonly #workloads: readonly Workload[];
  readonly #release: NodeRelease;
  readonly #groupReleases: ReadonlyMap<string, NodeRelease>;
  readonly #groupHosts: ReadonlyMap<string, GroupHost>;
  /** By node id. Stores repeat the descriptor of their node each time. */
  readonly #nodeDescriptors = new Map<
    number,
    { readonly software: NodeRelease; readonly descriptor: NodeDescriptor }
  >();
  /** Null while messages travel as records. */
  readonly #codecs: Readonly<Record<Dialect, Codec>> | null;
  readonly #compressedLength: ((payload: unknown) => number) | null;
  readonly #createHost: Outside["createHost"];
  /** The processor of all nodes; null when each has its own. */
  readonly #sharedProcessor: Processor | null;

  constructor(scenario: Scenario, { seed, trace, encodes, outside = null, onGrowth }: WorldOptions) {
    const { cluster, network, protocol, host } = scenario;
    this.#scenario = scenario;
    this.random = new Random(`seed ${seed}`);
    this.records = new Records({
      isChecked: scenario.invariants !== null,
      keys: new KeyTable({ isPermanent: true }),
      onGrowth,
    });
    this.trace = trace;
    this.descriptors = cluster.descriptors;
    this.#release = clusterRelease(protocol, scenario.workload);
    this.#groupReleases = new Map(scenario.groupReleases.map((release) => [release.group, release]));
    const codecs = { v1: new Codec("v1"), v2: new Codec("v2") };
    this.#codecs = encodes ? codecs : null;
    this.#compressedLength =
      network.transport.compression === "snappy" ? snappyLengths(codecs[protocol.dialect]) : null;
    this.#createHost = outside?.createHost ?? ((options) => new Host(options));
    this.network = createNetwork(scenario, this, outside?.network);
    const { links } = this.network;
    this.rerouting =
      links === null || network.reroute === undefined ? null : new Rerouting(network, links, this.scheduler);
    this.#groupHosts = new Map((scenario.groupHosts ?? []).map((own) => [own.group, own]));
    this.#sharedProcessor = host.processor === "shared" ? this.#newProcessor() : null;
    this.#joinLists = cluster.nodes.map((_, index) => this.#joinList(index + 1));
    this.#policies = fixedPolicies(cluster);
    this.#founders = this.#foundersOf(cluster);
    this.#publishesClusterId = cluster.start.ids !== "at-start" && !fitsAny(clusterIdKey, workloadKeys(scenario));
    this.machines = cluster.nodes.map((place, index) => this.#createMachine(index + 1, place));
    this.#byAddress = new Map(this.machines.map(({ id, endpoint }) => [addressOf(id), endpoint]));
    this.#workloads = scenario.workload.map((item, index) => createWorkload(item, index, this, scenario));
  }

  machine(id: number): Machine {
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
    for (const workload of this.#workloads) workload.nodeStopping(id);
  }

  // For workloads (see Publishers).

  get nodeCount(): number {
    return this.machines.length;
  }

  // An arrow function, since workloads hand it around.
  readonly publish = (node: number, publications: readonly Publication[]): void =>
    this.machine(node).publish(publications);

  publishDescriptor(node: number): void {
    const { host } = this.machine(node);
    host?.perform(() => host.gossip.setNodeDescriptor(this.#descriptor(node)));
  }

  background(node: number): BackgroundSettings {
    const { background } = this.machine(node).software;
    if (background === null) throw new Error(`node ${node} gossips nothing by itself`);
    return background;
  }

  storeDescriptor(node: number, store: { storeId: number; size: number; changes: number }): Uint8Array {
    const fields = this.machine(node).software.protocol.descriptorFields;
    return encodeStoreDescriptor({ ...store, node: this.#descriptor(node), fields });
  }

  restore(node: number, origin: number, { key, data }: Publication): void {
    const { host } = this.machine(node);
    host?.perform(() => host.gossip.restoreInfo(origin, key, data));
  }

  readonly clusterOf = (node: number): number => this.machine(node).place.cluster;

  hasStarted(node: number): boolean {
    const { life, isMember } = this.machine(node);
    return life > 0 && isMember;
  }

  isFounder(node: number): boolean {
    return this.#founders.get(this.clusterOf(node)) === node;
  }

  life(node: number): number | null {
    const { host, life } = this.machine(node);
    return host === null ? null : life;
  }

  reaches(from: number, to: number): boolean {
    const [a, b] = [this.machine(from), this.machine(to)];
    const bothRun = a.silentSince === null && b.silentSince === null;
    return bothRun && this.network.passes(a.endpoint, b.endpoint) && this.network.passes(b.endpoint, a.endpoint);
  }

  silentSince(node: number): Time | null {
    return this.machine(node).silentSince;
  }

  filledIn(text: string, node: number): string {
    return filledIn(text, node, this.machine(node).place, this.#scenario.network.sites);
  }

  // For machines (see MachineOwner).

  launch(machine: Machine): Host {
    const { id, place, endpoint, random, life, storage, isMember, software } = machine;
    const round = new JoinRound(this.#joinAddresses(machine));
    const host: Host = this.#createHost({
      id,
      nodeId: isMember ? id : 0,
      address: addressOf(id),
      clusterId: clusterIdOf(place.cluster),
      scheduler: this.scheduler,
      random: random.fork(`life ${life}`),
      endpoint,
      resolve: (address) => this.#byAddress.get(address) ?? null,
      gossip: software.protocol,
      policy: this.#policies?.[id - 1] ?? shippedPolicy,
      settings: this.#hostSettings(place),
      processor: this.#sharedProcessor ?? this.#newProcessor(),
      records: this.records,
      codec: this.#codecs?.[software.protocol.dialect] ?? null,
      compressedLength: this.#compressedLength,
      trace: this.trace,
      storage,
      onConnected: () => {
        if (machine.isMember) this.#announceConnected(machine);
        else this.#requestId(machine, host);
      },
      onOutsider: (address) => {
        const next = round.after(address);
        if (next !== undefined) host.perform(() => host.gossip.connect(next));
      },
    });
    return host;
  }

  startNode(machine: Machine, host: Host): void {
    host.start(this.#joinAddresses(machine), () => {
      if (machine.isMember) this.#startWork(machine, host);
    });
  }

  /** The node takes part: it describes itself, and publishes what the workloads say. */
  #startWork(machine: Machine, host: Host): void {
    const { id, place } = machine;
    if (this.descriptors) host.gossip.setNodeDescriptor(this.#descriptor(id));
    if (this.#publishesClusterId && this.#founders.get(place.cluster) === id) {
      machine.publish([{ key: clusterIdKey, data: clusterIdValue(place.cluster), ttl: 0 }]);
    }
    for (const workload of this.#workloads) workload.nodeStarted(id);
  }

  #joinList(id: number): readonly number[] {
    const { join, start, nodes, overlay } = this.#scenario.cluster;
    if (overlay !== undefined) return [];
    const random = this.random.fork(`node ${id}`).fork("join");
    return joinList(join, id, nodes.length, random).filter((peer) => start.dialSelf || peer !== id);
  }

  #joinAddresses({ id }: Machine): string[] {
    return present(this.#joinLists[id - 1]).map(addressOf);
  }

  #foundersOf({ nodes, start }: Scenario["cluster"]): ReadonlyMap<number, number> {
    const members = new Map<number, number[]>();
    for (const [index, { cluster }] of nodes.entries()) {
      const others = members.get(cluster);
      if (others === undefined) members.set(cluster, [index + 1]);
      else others.push(index + 1);
    }
    // Who has its id from the start needs nobody to find it.
    const founder = (ids: readonly number[]) =>
      start.ids === "at-start" ? present(ids[0]) : founderOf(ids, this.#joinLists);
    return new Map([...members].map(([cluster, ids]) => [cluster, founder(ids)]));
  }

  /**
   * A node that has found a cluster asks for an id, which is a write to the first range: that range is with the first member that runs. Asks again while
   * it cannot be reached.
   */
  #requestId(machine: Machine, host: Host): void {
    if (machine.host !== host) return;
    const { scheduler, network } = this;
    const holder = this.machines.find(
      (other) => other.place.cluster === machine.place.cluster && other.silentSince === null,
    );
    const [here, there] = [machine.endpoint, holder?.endpoint];
    if (there === undefined || !network.passes(here, there) || !network.passes(there, here)) {
      scheduler.schedule(second, () => this.#requestId(machine, host), machine.id);
      return;
    }
    const { ids } = this.#scenario.cluster.start;
    const wait = typeof ids === "number" ? ids : network.latency(here, there) + network.latency(there, here);
    const join = () => {
      machine.join();
      this.#startWork(machine, host);
      this.#announceConnected(machine);
    };
    scheduler.schedule(wait, () => host.perform(join), machine.id);
  }

  #announceConnected({ id }: Machine): void {
    for (const workload of this.#workloads) workload.nodeConnected(id);
  }

  #createMachine(id: number, place: Machine["place"]): Machine {
    const { cluster, host } = this.#scenario;
    return new Machine(this, {
      id,
      place,
      software: this.#groupReleases.get(place.group) ?? this.#release,
      endpoint: this.network.attach(id, place.site, this.#rates(place)),
      random: this.random.fork(`node ${id}`),
      storage: host.persistAddresses
        ? new AddressStorage([{ record: this.#knownBefore(place.cluster) }], this.scheduler)
        : null,
      isMember: cluster.start.ids === "at-start" || this.#founders.get(place.cluster) === id,
    });
  }

  /** What the node's group says of its hosts, or else the file of the sites. */
  #rates({ group, site }: Machine["place"]): { up?: number; down?: number } {
    const ofSite = this.#scenario.network.siteHosts?.find((host) => host.site === site);
    return { ...ofSite, ...this.#groupHosts.get(group)?.rates };
  }

  #hostSettings({ group }: Machine["place"]): HostSettings {
    const { host } = this.#scenario;
    const own = this.#groupHosts.get(group);
    return own === undefined ? host : { ...host, processing: own.processing };
  }

  /** What a node that restarts with its cluster has on its disk. */
  #knownBefore(cluster: number): BootstrapRecord | null {
    if (this.#scenario.cluster.start.as === "new") return null;
    let record = this.#bootstrapRecords.get(cluster);
    if (record === undefined) {
      const members = this.#scenario.cluster.nodes.flatMap((place, index) =>
        place.cluster === cluster ? [index + 1] : [],
      );
      record = { addresses: members.map(addressOf), time: 0 };
      this.#bootstrapRecords.set(cluster, record);
    }
    return record;
  }

  #newProcessor(): Processor {
    const { order, cores = 1 } = this.#scenario.host;
    const queue = order === "go" ? new GoOrder() : new ArrivalOrder();
    return cores === 1 ? new SingleCore(this.scheduler, queue) : new SeveralCores(this.scheduler, queue, cores);
  }

  #descriptor(nodeId: number): NodeDescriptor {
    const { software } = this.machine(nodeId);
    let known = this.#nodeDescriptors.get(nodeId);
    if (known?.software !== software) {
      const size = software.background?.nodeSize ?? 0;
      const plain = this.#plainDescriptor(nodeId);
      const { descriptorFields } = software.protocol;
      known = { software, descriptor: size === 0 ? plain : filledNodeDescriptor(plain, descriptorFields, size) };
      this.#nodeDescriptors.set(nodeId, known);
    }
    return known.descriptor;
  }

  #plainDescriptor(nodeId: number): NodeDescriptor {
    this.#tiersOf ??= tiersOfGroups(this.#scenario.cluster);
    const locality = this.#tiersOf(this.machine(nodeId).place.group);
    return {
      nodeId,
      address: addressOf(nodeId),
      attrs: [],
      locality: locality.map(({ key, value }) => ({ key, value: this.filledIn(value, nodeId) })),
      serverVersion: { major: 0, minor: 0, patch: 0, unstable: 0 },
      buildTag: "",
      startedAt: 0n,
      localityAddresses: [],
    };
  }
}

function fixedPolicies({ overlay, nodes }: Scenario["cluster"]): PolicyFactory[] | null {
  if (overlay === undefined) return null;
  return overlayNeighbours(overlay, nodes.length).map(({ dials, admits }) =>
    fixedPolicy({ dials: dials.map(addressOf), admits: admits.map(addressOf) }),
  );
}

/** All zero while there is only one cluster: a node without a cluster id is let in everywhere (V1). */
function clusterIdOf(cluster: number): Uint8Array {
  return new Uint8Array(16).fill(cluster);
}

function clusterIdValue(cluster: number): Uint8Array {
  return new Uint8Array(16).fill(1 + cluster);
}
