import { decodeNodeDescriptor, type NodeDescriptor, type Tier } from "../../gossip/descriptors.ts";
import type { Gossip } from "../../gossip/gossip.ts";
import { clusterIdKey, nodeIdOfKey, nodeKey } from "../../gossip/keys.ts";
import { draining } from "../../gossip/readable-values.ts";
import { backgrounds, pingIntervalOf, type Release, releases } from "../../gossip/versions.ts";
import type { HostPort } from "../../grpc/address.ts";
import type { Credentials } from "../../grpc/credentials.ts";
import type { Log } from "../../grpc/log.ts";
import { NetworkNode } from "../../grpc/network-node.ts";
import type { Random } from "../../kernel/random.ts";
import { Background } from "../../simulation/workload/background.ts";
import { imitationMark, isImitationCluster } from "./imitation-cluster.ts";
import { OwnPublishers } from "./own-publishers.ts";
import { ProcessTimetable } from "./process-timetable.ts";

export interface NodeProcessSettings {
  readonly listen: HostPort;
  /** The advertised address; null: the listening address. */
  readonly advertise: HostPort | null;
  /** Addresses of nodes of the cluster; none: the node makes a new cluster. */
  readonly join: readonly string[];
  /** Null: 1 in a new cluster, else the first id that is free. */
  readonly nodeId: number | null;
  readonly release: Release;
  readonly locality: readonly Tier[];
  readonly imitates: boolean;
  readonly credentials: Credentials | null;
  readonly random: Random;
  readonly log: Log;
}

/** Why a node has to be stopped and started again. */
export type Ended = "another node has chosen the same id" | "internal error";

/**
 * One life of a node: it joins, gets an id, and publishes its descriptor and what nodes of its release publish by themselves.
 *
 * In CockroachDB the cluster assigns ids, by a write to its first range. Here a node takes the first one that nobody is known to have. When two nodes
 * choose the same one, the one that started later gives way.
 */
export class NodeProcess {
  /** The advertised address. */
  readonly address: string;
  readonly listensAt: HostPort;
  readonly gossip: Gossip;
  readonly #settings: NodeProcessSettings;
  readonly #node: NetworkNode;
  readonly #clusterId: Uint8Array;
  readonly #ended: (reason: Ended) => void;
  readonly #timetable = new ProcessTimetable();
  readonly #startedAt = BigInt(Date.now()) * 1_000_000n;
  #workload: { readonly background: Background; readonly publishers: OwnPublishers } | null = null;
  #nodeId = 0;
  #hasWarned = false;

  /** Rejects with the system's error if it cannot listen. After `ended` the node has to be stopped; `start` may then be called again. */
  static async start(settings: NodeProcessSettings, ended: (reason: Ended) => void): Promise<NodeProcess> {
    const { release, random, join, log } = settings;
    const clusterId = join.length === 0 ? newUuid(random.fork("cluster id")) : new Uint8Array(16);
    const dice = random.fork("dice");
    const node: NetworkNode = await NetworkNode.listen({
      ...settings,
      nodeId: 0,
      clusterId,
      // Erasing the previous owner of an address is the cluster's business: this node cannot tell which of the two is alive.
      options: { ...releases[release], addressReuse: "keep" },
      compresses: true,
      pingInterval: pingIntervalOf(release) / 1e6,
      uniform: () => dice.uniform(),
      onConnected: () => started.#connected(),
      failed: (error) => {
        log("warning", "internal error", { reason: String((error as Error).stack ?? error) });
        ended("internal error");
      },
    });
    const started: NodeProcess = new NodeProcess(settings, { node, clusterId, ended });
    node.gossip.start(join);
    if (join.length === 0) started.#work(settings.nodeId ?? 1, true);
    return started;
  }

  private constructor(
    settings: NodeProcessSettings,
    own: { readonly node: NetworkNode; readonly clusterId: Uint8Array; readonly ended: (reason: Ended) => void },
  ) {
    this.#settings = settings;
    this.#node = own.node;
    this.#clusterId = own.clusterId;
    this.#ended = own.ended;
    this.address = own.node.address;
    this.listensAt = own.node.listensAt;
    this.gossip = own.node.gossip;
  }

  /** Announces that it is draining, waits until that has spread, and stops. */
  async drain(): Promise<void> {
    if (this.#workload !== null) this.gossip.addInfo(`distsql-draining:${this.#nodeId}`, draining(true), 0);
    await new Promise((resolve) => setTimeout(resolve, drainTime));
    await this.stop();
  }

  async stop(): Promise<void> {
    this.#timetable.stop();
    await this.#node.stop();
  }

  /** The node has learnt the id of the cluster, and all that its first peer knew. */
  #connected(): void {
    this.#clusterId.set(this.gossip.getInfo(clusterIdKey)?.subarray(0, 16) ?? []);
    if (this.#nodeId === 0) {
      const { nodeId, imitates, random } = this.#settings;
      const isOwn = imitates || isImitationCluster(this.gossip);
      // A real cluster hands out the next free id itself.
      this.#work(nodeId ?? (isOwn ? this.#freeId() : 1_000_000 + random.below(2e9)), isOwn);
    }
    this.#workload?.background.nodeConnected(this.#nodeId);
  }

  #freeId(): number {
    const known = this.gossip.store.infos().flatMap(({ key, nodeId }) => [nodeId, nodeIdOfKey(key) ?? 0]);
    return 1 + known.reduce((most, id) => Math.max(most, id), 0);
  }

  #work(nodeId: number, imitates: boolean): void {
    const { release, random, join, log } = this.#settings;
    this.#nodeId = nodeId;
    this.gossip.assignId(nodeId);
    log("info", "node id", { nodeId });
    if (!imitates) {
      this.gossip.setNodeDescriptor(this.#descriptor());
      return;
    }
    const publishers = new OwnPublishers({
      gossip: this.gossip,
      descriptor: this.#descriptor(),
      protocol: releases[release],
      background: { ...backgrounds[release], use: release },
      clusterId: this.#clusterId,
      isFounder: join.length === 0,
      scheduler: this.#timetable,
      random,
    });
    const background = new Background(publishers.background(), random.fork("background"), publishers);
    this.#workload = { background, publishers };
    publishers.publishDescriptor();
    this.gossip.registerCallback({ prefix: "node" }, (key) => this.#checkOwner(key));
    this.gossip.registerCallback({ prefix: "liveness" }, (key) => this.#checkOrigin(key));
    background.nodeStarted(nodeId);
  }

  /** Another node may describe itself by this one's id, or declare it removed, as when that node had its address before. */
  #checkOwner(key: string): void {
    const value = key === nodeKey(this.#nodeId) ? this.gossip.getInfo(key) : undefined;
    if (value === undefined || this.#hasWarned) return;
    const { address, startedAt } = decodeNodeDescriptor(value);
    if (address === this.address) return;
    const { nodeId, log } = this.#settings;
    const isSettling = this.#isSettling;
    const isEarlier = startedAt < this.#startedAt || (startedAt === this.#startedAt && address < this.address);
    if (isSettling && (address === "" || !isEarlier)) {
      this.#workload?.publishers.publishDescriptor();
    } else if (isSettling && nodeId === null) {
      this.#ended("another node has chosen the same id");
    } else {
      this.#hasWarned = true;
      log("warning", "another node has changed this node's descriptor", { nodeId: this.#nodeId, address });
    }
  }

  /**
   * Two nodes with one id do not get each other's infos unless these are newer than all of their own. So a descriptor may never arrive, but some liveness
   * record does. The own descriptor is then published again: being newer, it arrives too.
   */
  #checkOrigin(key: string): void {
    const info = this.gossip.store.get(key);
    const isFromOutside = info?.nodeId === this.#nodeId && info.hops > 0;
    if (isFromOutside && this.#isSettling) this.#workload?.publishers.publishDescriptor();
  }

  get #isSettling(): boolean {
    return BigInt(Date.now()) * 1_000_000n - this.#startedAt < settleTime;
  }

  #descriptor(): NodeDescriptor {
    const { locality, release } = this.#settings;
    const [, major, minor] = /-(\d+)\.(\d+)$/.exec(release) ?? ["", "2", "0"];
    return {
      nodeId: this.#nodeId,
      address: this.address,
      attrs: [imitationMark],
      locality,
      serverVersion: { major: Number(major), minor: Number(minor), patch: 0, unstable: 0 },
      buildTag: imitationMark,
      startedAt: this.#startedAt,
      localityAddresses: [],
    };
  }
}

/** Milliseconds. */
const drainTime = 300;

/** Nanoseconds within which two nodes that have chosen the same id learn about each other. */
const settleTime = 30_000_000_000n;

/** A random UUID (version 4). */
function newUuid(random: Random): Uint8Array {
  const bytes = Uint8Array.from({ length: 16 }, () => random.below(256));
  bytes[6] = 0x40 | ((bytes[6] ?? 0) & 0x0f);
  bytes[8] = 0x80 | ((bytes[8] ?? 0) & 0x3f);
  return bytes;
}
