import { Slabs } from "../../kernel/slabs.ts";
import { second, type Time } from "../../kernel/time.ts";
import { libraryNodesOf } from "../../scenario/cockroach/library-nodes.ts";
import type { Driver } from "../../simulation/driver.ts";
import type { FaultEffect } from "../../simulation/faults/fault-effect.ts";
import type { TracedInfo, TracedWrite } from "../../simulation/traced.ts";
import { everything, type Part } from "../metrics/part.ts";
import { ByKey } from "../updates/key-group.ts";
import { type KeyClasses, kindOfTemplate } from "../updates/measured-keys.ts";
import { clocksProbe } from "../world/clocks.ts";
import { LivenessProbe } from "../world/liveness.ts";
import { growthByKind, KeyHistory } from "./growth.ts";

/** What live nodes can read of one kind of the user's keys: values that have neither expired nor been deleted. */
export interface ReadableKind {
  /** The pattern of the kind's keys, as in `dissemination.byKey`. */
  readonly pattern: string;
  /** The number of keys at one node, averaged over all the time for which nodes were live. */
  readonly keys: number;
  /** The number of keys for whose first value a node was still waiting, averaged like `keys`. */
  readonly pending: number;
  /** The number of keys at one node, averaged over the nodes that are live at the end. */
  readonly atEnd: number;
  /** The keys per minute that a node still gains for good at the end; 0 for a bounded store. */
  readonly growth: number;
}

/** A key that no live node holds at the end, with its last holder and the time at which that went down. */
export interface LostKey {
  readonly key: string;
  readonly node: number;
  readonly time: Time;
}

interface Kind {
  /** The time for which keys were readable, over all nodes. An interval subtracts its start, and later adds its end. */
  keyTime: number;
  pendingTime: number;
  /** When each publisher created its first key of this kind. */
  readonly firstWrites: Map<number, Time>;
  atEnd: number;
  /** The histories of the kind's keys, leaving out those whose number the scenario fixes. */
  readonly histories: KeyHistory[];
}

interface HeldKey {
  readonly text: string;
  readonly kind: Kind;
  readonly history: KeyHistory;
  /** Whether an application writes the key. Any other publication under such a key is a repair. */
  isWritten: boolean;
  isEphemeral: boolean;
  /** The last node that went down while it could read the key. */
  lastHolder: Omit<LostKey, "key"> | null;
  /** Whether the key has ever been deleted. Until then no arrival is a tombstone, so values need not be read. */
  wasDeleted: boolean;
  /** When each node's value expires by the node's own clock, at index `at` + node id. */
  readonly expiries: Float64Array;
  /** Whether each node has a readable interval whose end is still to be booked, indexed like `expiries`. */
  readonly isOpen: Uint8Array;
  readonly at: number;
}

/** The expiry that marks a deleted value; `unseen` marks a value that has not arrived. */
const absent = Number.NEGATIVE_INFINITY;
const unseen = -Number.MAX_VALUE;

/** Integrates the number of readable keys exactly. It needs no timer: an expiry is booked at the key's next use. */
export class ReadableProbe extends LivenessProbe {
  readonly #nodes: number;
  readonly #readsClocks: boolean;
  readonly #classes: KeyClasses;
  readonly #part: Part;
  /** Tests for keys with random publishers. Such keys form one series, so a node's first one is not its set-up. */
  readonly #drawn: readonly ((key: string) => boolean)[];
  readonly #clocks = clocksProbe();
  /** The expiries and the flags are allocated in step, so that one offset serves both. */
  readonly #expiries = new Slabs<Float64Array>(Float64Array);
  readonly #flags = new Slabs<Uint8Array>(Uint8Array);
  readonly #kinds = new Map<string, Kind>();
  readonly #keys: HeldKey[] = [];
  /** The keys by their text, kept only for library nodes, whose writes carry no key index. */
  readonly #byText: Map<string, HeldKey> | null;
  readonly #byIndex = new ByKey<HeldKey | null>();
  /** Whether each node is live and belongs to the part, by node id. */
  readonly #live: Uint8Array;
  readonly #liveSince: Float64Array;
  /** The time for which nodes were live, summed like `keyTime`. */
  #nodeTime = 0;
  #liveCount = 0;
  #endTime: Time | null = null;

  constructor({ scenario, hasOverlay }: Driver, classes: KeyClasses, part: Part) {
    super();
    this.#nodes = scenario.cluster.nodes.length;
    this.#readsClocks = hasOverlay;
    this.#classes = classes;
    this.#part = part;
    this.#drawn = scenario.workload.flatMap((item) =>
      "infos" in item && item.drawn !== undefined
        ? item.infos.map(({ key }) => kindOfTemplate(key, scenario).fits)
        : [],
    );
    this.#byText = libraryNodesOf(scenario) === undefined ? null : new Map();
    this.#liveSince = new Float64Array(this.#nodes + 1);
    this.#live = new Uint8Array(this.#nodes + 1);
  }

  protected liveChanged(time: Time, node: number, isLive: boolean): void {
    this.#liveSince[node] = time;
    if (this.#isOver(time)) return;
    const holder = { node, time };
    const now = this.#clocks.wallTime(node, time);
    if (!isLive)
      for (const key of this.#keys) if ((key.expiries[key.at + node] ?? absent) > now) key.lastHolder = holder;
    this.#setLive(time, node, isLive);
  }

  protected override memoryLost(_: Time, node: number): void {
    for (const { expiries, at } of this.#keys) expiries[at + node] = unseen;
  }

  /** Applies a clock fault. A node judges expiry by its own clock, so a step can hide values or show them again. */
  fault(time: Time, effect: FaultEffect, isActive: boolean, source: number): void {
    if (effect.kind !== "clock" || !this.#readsClocks || this.#isOver(time)) return;
    const live = effect.nodes.filter((node) => this.#live[node] === 1);
    for (const node of live) this.#setLive(time, node, false);
    this.#clocks.fault?.(time, effect, isActive, source);
    for (const node of live) this.#setLive(time, node, true);
  }

  /** Records an application's write, which its node can read even before it may publish it. */
  wrote(time: Time, node: number, write: TracedWrite): void {
    const key = this.#follow(time, node, write.key);
    if (key === null) return;
    key.isWritten = true;
    key.isEphemeral = write.isEphemeral === true;
    this.#record(time, node, key, expiryOf(write));
    this.#hold(time, node, key, expiryOf(write));
  }

  stored(time: Time, node: number, info: TracedInfo): void {
    let key = this.#byIndex.get(info.keyIndex);
    if (key === undefined) {
      key = this.#follow(time, node, info.key);
      this.#byIndex.set(info.record.key, key);
    }
    if (key === null || this.#isOver(time)) return;
    if (info.peerId === 0) {
      key.wasDeleted ||= info.isEmpty;
      if (!key.isWritten) this.#record(time, node, key, expiryOf(info));
    }
    this.#hold(time, node, key, key.wasDeleted ? expiryOf(info) : Number(info.ttlStamp));
  }

  ephemeralChanged(time: Time, node: number, text: string, isReadable: boolean): void {
    const key = this.#follow(time, node, text);
    if (key !== null) this.#hold(time, node, key, isReadable ? Number.POSITIVE_INFINITY : absent);
  }

  ended(runEnd: Time): void {
    if (this.#endTime !== null) return;
    const time = Math.min(runEnd, this.#part.to);
    this.#endTime = time;
    const live = [...this.#live.keys()].filter((node) => this.#live[node] === 1);
    this.#nodeTime += live.length * this.#elapsed(time);
    for (const key of this.#keys) {
      key.history.readers = this.#closeAt(time, live, key) / Math.max(1, live.length);
      key.kind.atEnd += key.history.readers;
    }
  }

  /** The readable keys after the run, or undefined if the user has neither keys nor code that could publish any. */
  measurement(): ReadableKind[] | undefined {
    const isAsked = this.#classes.expectsUsers || this.#part.hasKey !== everything.hasKey;
    if (this.#kinds.size === 0 && !isAsked) return undefined;
    const kinds = [...this.#kinds];
    const histories = kinds.map(([, kind]) => kind.histories);
    const growth = growthByKind(histories, this.#endTime ?? 0);
    return kinds.map(([pattern, { keyTime, pendingTime, atEnd }], index) => ({
      pattern,
      keys: this.#nodeTime > 0 ? keyTime / this.#nodeTime : 0,
      pending: this.#nodeTime > 0 ? pendingTime / this.#nodeTime : 0,
      atEnd,
      growth: growth[index] ?? 0,
    }));
  }

  /** The keys that went down with their last holder, and are not meant to be gone by the end. */
  unheld(): LostKey[] {
    return this.#keys.flatMap(({ text, lastHolder, isEphemeral, history: { readers, endsAt } }) =>
      lastHolder && readers === 0 && !isEphemeral && endsAt > (this.#endTime ?? 0) ? { key: text, ...lastHolder } : [],
    );
  }

  #isOver(time: Time): boolean {
    if (time >= this.#part.to) this.ended(time);
    return this.#endTime !== null;
  }

  #follow(time: Time, node: number, text: string): HeldKey | null {
    if (this.#isOver(time)) return null;
    const known = this.#byText?.get(text);
    if (known !== undefined) return known;
    const { isUsers, isMeasured, isFixed, kindOf } = this.#classes;
    const { hasKey } = this.#part;
    const isChosen = hasKey === everything.hasKey ? isMeasured : hasKey;
    if (!isUsers(text) || (isChosen !== isUsers && !isChosen(text))) return null;
    const kind = this.#kinds.getOrInsertComputed(kindOf(text), () => ({
      keyTime: 0,
      pendingTime: 0,
      firstWrites: new Map(),
      atEnd: 0,
      histories: [],
    }));
    const source = this.#drawn.some((fits) => fits(text)) ? 0 : node;
    const firstWrite = kind.firstWrites.getOrInsert(source, time);
    // A publisher's first keys are awaited from the start, so that the phase of its timer does not matter.
    if (time - firstWrite < second) kind.pendingTime += this.#nodeTime + this.#liveCount * this.#elapsed(time);
    const at = this.#expiries.take(this.#nodes + 1);
    this.#flags.take(this.#nodes + 1);
    const expiries = this.#expiries.current.fill(unseen, at, at + this.#nodes + 1);
    const key = {
      text,
      kind,
      history: new KeyHistory(time, source),
      isWritten: false,
      isEphemeral: false,
      lastHolder: null,
      wasDeleted: false,
      expiries,
      isOpen: this.#flags.current,
      at,
    };
    if (!isFixed(text)) kind.histories.push(key.history);
    this.#keys.push(key);
    this.#byText?.set(text, key);
    return key;
  }

  #record(time: Time, node: number, { history }: HeldKey, expiry: Time): void {
    if (expiry === absent) history.deleted(time);
    else history.written(time, time + expiry - this.#clocks.wallTime(node, time));
  }

  #setLive(time: Time, node: number, isLive: boolean): void {
    if (!this.#part.hasNode(node)) return;
    this.#live[node] = Number(isLive);
    this.#liveCount += isLive ? 1 : -1;
    this.#nodeTime += isLive ? -this.#elapsed(time) : this.#elapsed(time);
    for (const key of this.#keys) this.#hold(time, node, key, key.expiries[key.at + node] ?? absent);
  }

  #hold(time: Time, node: number, key: HeldKey, expiry: Time): void {
    const now = this.#clocks.wallTime(node, time);
    const cell = key.at + node;
    const isReadable = expiry > now && this.#live[node] === 1;
    const isRenewed = isReadable && key.isOpen[cell] === 1 && (key.expiries[cell] ?? absent) > now;
    if (!isRenewed) {
      this.#close(time, now, node, key);
      if (isReadable) key.kind.keyTime -= this.#elapsed(time);
      if (isReadable && key.expiries[cell] === unseen)
        key.kind.pendingTime +=
          this.#elapsed(time) - this.#elapsed(Math.max(key.history.createdAt, this.#liveSince[node] ?? 0));
      key.isOpen[cell] = isReadable ? 1 : 0;
    }
    key.expiries[cell] = expiry;
  }

  /** Closes the key's intervals at these nodes, and returns how many of them can still read it. */
  #closeAt(time: Time, nodes: readonly number[], key: HeldKey): number {
    let readers = 0;
    for (const node of nodes) if (this.#close(time, this.#clocks.wallTime(node, time), node, key)) readers++;
    return readers;
  }

  /** Books the end of the open interval, if any, and returns whether it has lasted. `now` is on the node's clock. */
  #close(time: Time, now: Time, node: number, { kind, expiries, isOpen, at }: HeldKey): boolean {
    if (isOpen[at + node] === 0) return false;
    const expiry = expiries[at + node] ?? absent;
    if (expiry > now) {
      kind.keyTime += this.#elapsed(time);
      return true;
    }
    const clockRate = (this.#clocks.wallTime(node, time + second) - now) / second;
    kind.keyTime += this.#elapsed(time - (now - expiry) / clockRate);
    return false;
  }

  #elapsed(time: Time): Time {
    return Math.max(0, time - this.#part.from);
  }
}

function expiryOf({ isEmpty, ttlStamp }: Pick<TracedInfo, "isEmpty" | "ttlStamp">): Time {
  return isEmpty ? absent : Number(ttlStamp);
}
