import { assertDefined } from "../../kernel/assert.ts";
import { sum, sumBy } from "../../kernel/sum.ts";
import { type Duration, millisecond, second, type Time } from "../../kernel/time.ts";
import type { RateLimit } from "../../network/fabric/host-queue.ts";
import type { Border } from "./borders.ts";

/** Wire bytes that wait for a link, and those of them that are bound for another site or region. */
export interface Waiting {
  wire: number;
  crossSiteWire: number;
  crossRegionWire: number;
}

/** A count of the bytes that one link has carried in the current bin. */
interface Meter {
  readonly limit: RateLimit;
  readonly id: number;
  /** The link's rate, rounded down to an integer that V8 need not box. */
  readonly bytesPerMillisecond: number;
  carried: number;
  /** The part of the link's `droppedBytes` that is accounted for. */
  dropped: number;
}

/** The bytes that wait for the same links. */
interface Flow {
  readonly meters: readonly Meter[];
  readonly border: Border;
  bytes: number;
  /** The bytes that each sender has added to the flow in all. */
  readonly added: Map<number, number>;
}

/**
 * The network reports bytes when a host queues them. This holds them back until every link on their way has room, so
 * that no bin counts more than a link can carry. It cannot read the network's queues, which acknowledgements bypass.
 * Of the bytes that it holds back, those that a full buffer has dropped wait for ever.
 */
export class WireBacklog {
  readonly #bin: Duration;
  readonly #start: Time;
  readonly #meters = new Map<RateLimit, Meter>();
  readonly #flows = new Map<string, Flow>();
  readonly #backlogs: Waiting[] = [];
  /** The meters of each node's own links, by node id, for `carriesAtOnce`. */
  readonly #uplinks: (Meter | undefined)[];
  readonly #downlinks: (Meter | undefined)[];
  /** Each sender's bytes that were added in this bin or waited at its start; `#charged` has the updates' part. */
  readonly #offered: Float64Array;
  readonly #charged: Float64Array;
  /** The waiting bytes that no update pays for, at the end of each bin. */
  readonly uncharged: number[] = [];
  readonly #dropped = {
    wire: 0,
    crossSiteWire: 0,
    crossRegionWire: 0,
    uncharged: 0,
    bySender: new Map<number, number>(),
  };

  /** `start` is the time in the run from which the times given to all methods count. */
  constructor(bin: Duration, nodes: number, start: Time) {
    this.#start = start;
    this.#bin = bin;
    this.#uplinks = new Array(nodes + 1);
    this.#downlinks = new Array(nodes + 1);
    this.#offered = new Float64Array(nodes + 1);
    this.#charged = new Float64Array(nodes + 1);
  }

  /** Charges this many of the bytes that the sender has added to updates. */
  charge(from: number, bytes: number): void {
    this.#charged[from] = (this.#charged[from] ?? 0) + bytes;
  }

  /** Remembers the sender's uplink and the receiver's downlink, in a network where only hosts have limits. */
  noteHosts(from: number, to: number, [up, down]: readonly RateLimit[]): void {
    if (up === undefined || down === undefined) return;
    this.#uplinks[from] = this.#meterOf(up);
    this.#downlinks[to] = this.#meterOf(down);
  }

  /** Does the work of `add` without look-ups if both hosts' links have room, and returns whether it did. */
  carriesAtOnce(time: Time, from: number, to: number, bytes: number): boolean {
    const up = this.#uplinks[from];
    const down = this.#downlinks[to];
    const elapsed = time - this.#backlogs.length * this.#bin;
    if (up === undefined || down === undefined || elapsed < 0 || elapsed >= this.#bin) return false;
    if (!surelyFits(up, elapsed, bytes) || !surelyFits(down, elapsed, bytes)) return false;
    up.carried += bytes;
    down.carried += bytes;
    this.#offered[from] = (this.#offered[from] ?? 0) + bytes;
    return true;
  }

  add(time: Time, from: number, limits: readonly RateLimit[], bytes: number, border: Border): void {
    this.#advance(time);
    this.#offered[from] = (this.#offered[from] ?? 0) + bytes;
    // An acknowledgement may be reported after its bin has closed. It has waited since, if anything has.
    for (let index = Math.floor(time / this.#bin); this.#backlogs[index]?.wire; index++)
      addTo(assertDefined(this.#backlogs[index]), bytes, border);
    const meters = limits.map((limit) => this.#meterOf(limit));
    const rest = bytes - this.#carry(time, meters, bytes);
    if (rest === 0) return;
    const key = `${border} ${meters.map(({ id }) => id)}`;
    const flow = this.#flows.get(key) ?? { meters, border, bytes: 0, added: new Map() };
    this.#flows.set(key, flow);
    flow.bytes += rest;
    flow.added.set(from, (flow.added.get(from) ?? 0) + rest);
  }

  /** What each node's links have carried of the bytes that it has `queued`, by its id - 1. */
  carriedOf(queued: Float64Array, time: Time): Float64Array {
    this.#advance(time);
    const carried = queued.slice();
    for (const [node, bytes] of [...this.#dropped.bySender, ...this.#waitingBySender()])
      carried[node - 1] = (carried[node - 1] ?? 0) - bytes;
    return carried;
  }

  #waitingBySender(): [node: number, bytes: number][] {
    return [...this.#flows.values()].flatMap((flow) => bySender(flow, flow.bytes));
  }

  waitingAt(time: Time): Waiting {
    this.#advance(time);
    return this.#drain(time);
  }

  /** Returns the bytes that wait at the end of each bin. The last bin may be cut short. */
  finish(time: Time): readonly Waiting[] {
    const last = this.waitingAt(time);
    if (time % this.#bin === 0) return this.#backlogs;
    this.#splitWaiting();
    return [...this.#backlogs, last];
  }

  /** Splits the waiting bytes. A queue favours nothing, so they have the mix of updates that their sender offered. */
  #splitWaiting(): void {
    this.#writeOffDrops();
    const waiting = this.#waitingBySender().map(([node, bytes]) => ({
      node,
      bytes,
      charged: this.#chargedOf(node, bytes),
    }));
    this.uncharged.push(this.#dropped.uncharged + sumBy(waiting, ({ bytes, charged }) => bytes - charged));
    this.#offered.fill(0);
    this.#charged.fill(0);
    for (const { node, bytes, charged } of waiting) {
      this.#offered[node] = (this.#offered[node] ?? 0) + bytes;
      this.charge(node, charged);
    }
  }

  #chargedOf(node: number, bytes: number): number {
    return bytes * Math.min(1, (this.#charged[node] ?? 0) / (this.#offered[node] || 1));
  }

  #writeOffDrops(): void {
    const dropped = this.#dropped;
    for (const flow of this.#flows.values())
      for (const meter of flow.meters) {
        const lost = Math.min(flow.bytes, meter.limit.droppedBytes - meter.dropped);
        if (lost === 0) continue;
        meter.dropped += lost;
        flow.bytes -= lost;
        addTo(dropped, lost, flow.border);
        for (const [node, bytes] of bySender(flow, lost)) {
          dropped.bySender.set(node, (dropped.bySender.get(node) ?? 0) + bytes);
          dropped.uncharged += bytes - this.#chargedOf(node, bytes);
        }
      }
    for (const meter of this.#meters.values()) meter.dropped = meter.limit.droppedBytes;
  }

  #meterOf(limit: RateLimit): Meter {
    let meter = this.#meters.get(limit);
    if (meter === undefined) {
      const bytesPerMillisecond = Math.min(limit.bitsPerSecond / 8000, 1e9) | 0;
      meter = { limit, id: this.#meters.size, bytesPerMillisecond, carried: 0, dropped: limit.droppedBytes };
      this.#meters.set(limit, meter);
    }
    return meter;
  }

  /** Returns how many of the bytes fit through all these links by `time`. */
  #carry(time: Time, meters: readonly Meter[], bytes: number): number {
    const elapsed = time - this.#backlogs.length * this.#bin;
    let fitting = bytes;
    for (const meter of meters) {
      const { liftedAt } = meter.limit;
      if (liftedAt === null || this.#start + time <= liftedAt) fitting = Math.min(fitting, capacityOf(meter, elapsed));
    }
    for (const meter of meters) meter.carried += fitting;
    return fitting;
  }

  #drain(time: Time): Waiting {
    const { wire, crossSiteWire, crossRegionWire } = this.#dropped;
    const waiting = { wire, crossSiteWire, crossRegionWire };
    for (const [key, flow] of this.#flows) {
      flow.bytes -= this.#carry(time, flow.meters, flow.bytes);
      if (flow.bytes === 0) this.#flows.delete(key);
      addTo(waiting, flow.bytes, flow.border);
    }
    return waiting;
  }

  #advance(time: Time): void {
    for (let end = (this.#backlogs.length + 1) * this.#bin; end <= time; end += this.#bin) {
      this.#backlogs.push(this.#drain(end));
      this.#splitWaiting();
      for (const meter of this.#meters.values()) meter.carried = 0;
    }
  }
}

/** Divides bytes of a flow among its senders, in proportion to what they added. */
function bySender({ added }: Flow, bytes: number): [node: number, bytes: number][] {
  const all = sum([...added.values()]);
  return [...added].map(([node, own]) => [node, bytes * (own / all)]);
}

/** The bytes that a link can still carry until so far into its bin. */
function capacityOf({ limit, carried }: Meter, elapsed: Duration): number {
  return Math.max(0, Math.floor((limit.bitsPerSecond * (elapsed / second)) / 8) - carried);
}

/** Whether the link surely has room for the bytes. This test is quicker and stricter than `capacityOf`. */
function surelyFits({ bytesPerMillisecond, carried }: Meter, elapsed: Duration, bytes: number): boolean {
  return (carried + bytes + 1) * millisecond <= bytesPerMillisecond * elapsed;
}

function addTo(waiting: Waiting, bytes: number, border: Border): void {
  waiting.wire += bytes;
  if (border !== null) waiting.crossSiteWire += bytes;
  if (border === "region") waiting.crossRegionWire += bytes;
}
