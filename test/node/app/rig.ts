import { vi } from "vitest";
import type { Neighbour } from "../../../src/gossip/extension/extension.ts";
import { stampOfLife } from "../../../src/gossip/extension/life.ts";
import type { Info, InfoFields } from "../../../src/gossip/info.ts";
import { encodeValue } from "../../../src/gossip/wire/checksum.ts";
import { memberKey } from "../../../src/node/app/keys.ts";
import { encodeMemberRecord, type MemberRecord } from "../../../src/node/app/member-record.ts";
import { Roster } from "../../../src/node/app/membership/roster.ts";
import type { NodeParts } from "../../../src/node/app/parts.ts";
import { defaultFailureTimeout, type Platform, timingOf } from "../../../src/node/app/platform.ts";
import { Replica } from "../../../src/node/app/store/replica.ts";
import { isRetained } from "../../../src/node/app/store/retention.ts";
import { unixTimeOf } from "../../../src/node/app/time.ts";
import { NodeTimers } from "../../../src/node/app/timers.ts";
import { dataOf } from "../../../src/node/app/values.ts";
import { addressOf, info, second, TestNode } from "../../gossip/support.ts";

export const empty = new Uint8Array();
export const text = (value: string) => dataOf("", value);

export type FakeLink = { -readonly [Name in keyof Neighbour]: Neighbour[Name] };

/** A real store on a manual clock, without any mechanism. A test adds one, and plays the peers. Times are seconds. */
export class Rig implements NodeParts {
  readonly platform: Platform;
  readonly extension;
  readonly replica: Replica;
  readonly roster: Roster;
  readonly timers: NodeTimers;
  /** Ids, in order. */
  readonly dialled: number[] = [];
  readonly leaves: string[] = [];
  /** Called with each info that enters the store. */
  onArrival: (info: Info) => void = () => {};
  clockOffset = 0;
  readonly environment;

  constructor(id = 1, { isHolding = false } = {}) {
    const { gossip, environment } = new TestNode({ nodeId: id, extension: { life: 7, isRetained } });
    this.environment = environment;
    environment.time = 100 * second;
    environment.wallTime = () => environment.time + this.clockOffset * second;
    this.platform = {
      gossip,
      id,
      address: addressOf(id),
      join: [],
      remembered: [],
      founders: () => [],
      isLegacy: false,
      timing: timingOf(defaultFailureTimeout),
      tieBreaker: id,
      clusterId: new Uint8Array(16),
      wallTime: () => environment.wallTime(),
      elapsed: () => environment.time,
      random: () => 0.5,
      isGuest: () => false,
      foreignOwner: () => null,
      describe() {},
      remember() {},
      doubt: () => null,
      publish: (info) => void gossip.addInfos([info]),
      after(delay, pass) {
        const activity = environment.activity({ pass });
        activity.setTimer(delay);
        return () => activity.clearTimer();
      },
      dial: (address) => {
        this.dialled.push(Number(/\d+/.exec(address)));
        this.link(0, { dialled: address });
      },
    } as Partial<Platform> as Platform;
    gossip.connect = (address) => this.platform.dial(address);
    this.extension = gossip.extension!;
    this.timers = new NodeTimers(this.platform);
    this.replica = new Replica(this.platform);
    this.roster = new Roster(this.platform, { join() {}, leave: ({ id }, why) => this.leaves.push(`${id} ${why}`) });
    this.roster.graph.set(id, 0);
    gossip.registerCallback(".*", (key) => this.#arrived(this.replica.stored(key)), { redundant: true });
    if (isHolding) return;
    this.replica.release(() => {});
    this.extension.phase = "complete";
  }

  get now(): number {
    return this.environment.time;
  }

  wait(seconds: number): void {
    this.environment.advance(Math.round(seconds * second));
  }

  /** Stores a peer's info. */
  receive(key: string, data: Uint8Array, { time = this.now, ...fields }: Partial<InfoFields> & { time?: number } = {}) {
    const made = info({ key, nodeId: 2, value: { bytes: encodeValue(key, data), time }, ...fields });
    this.platform.gossip.store.combineList([made], fields.peerId ?? 2);
    this.wait(0.001);
    return made;
  }

  receiveRecord(id: number, record: Partial<MemberRecord> = {}, fields: Parameters<Rig["receive"]>[2] = {}): void {
    const data = encodeMemberRecord({ ...recordOf(id), ...record });
    this.receive(memberKey(id), data, {
      nodeId: id,
      originStamp: stampOfLife((fields.time ?? this.now) + 1, 0),
      ...fields,
    });
  }

  /** Fills the roster, from each member's parent. */
  withMembers(parents: Record<number, number | null>): this {
    for (const [name, parent] of Object.entries(parents)) {
      const id = Number(name);
      if (id !== this.platform.id) this.roster.add(id, recordOf(id), 0);
      this.roster.graph.set(id, parent);
    }
    return this;
  }

  link(peerId: number, fields: Partial<Neighbour> = {}): FakeLink {
    const actions = { ping: vi.fn(), sendInAdvance: vi.fn(), hangUp: () => this.extension.links.delete(link) };
    const link = { peerId, dialled: null, since: 0, isPaced: true, ...actions, ...fields } as FakeLink;
    this.extension.links.add(link);
    return link;
  }

  /** The dial to that node. */
  linkTo(id: number): FakeLink {
    return [...this.extension.links].find(({ dialled }) => dialled === addressOf(id))!;
  }

  /** The keys whose stored version this node has published. */
  published(prefix = ""): string[] {
    return this.replica.keys(prefix).filter((key) => this.replica.stored(key)?.nodeId === this.platform.id);
  }

  #arrived(info: Info | undefined): void {
    if (info === undefined) return;
    this.replica.arrived(info);
    this.onArrival(info);
  }
}

export const unixTimeAt = (seconds: number) => unixTimeOf(seconds * second);

function recordOf(id: number): MemberRecord {
  return { address: addressOf(id), startedAt: unixTimeAt(0), foundedAt: unixTimeAt(0), parent: 0 };
}
