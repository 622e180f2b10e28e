import { assertDefined } from "../../../kernel/assert.ts";
import type { Random } from "../../../kernel/random.ts";
import { type Duration, millisecond, type Time } from "../../../kernel/time.ts";
import { exactDuration } from "../../../kernel/units.ts";
import type { InventedKind } from "../../../scenario/explore/schema.ts";
import type { Scenario } from "../../../scenario/scenario.ts";
import type { WorkloadItem } from "../../../scenario/workload/settings.ts";
import type { FaultPlan } from "./fault-plan.ts";

/** A node, and a time at which something happens to it. */
interface Occasion {
  readonly node: number;
  readonly time: Time;
}

/**
 * One to five faults, as a scenario file has them. Bugs hide where events coincide, so many begin or end close to a
 * write or to another fault, on the same node. Half of the runs use only two kinds, so that a kind also meets itself
 * (swarm testing, Groce et al. 2012).
 */
export function inventFaults(scenario: Scenario, plan: FaultPlan, random: Random) {
  const inventor = new Inventor(scenario, plan, random);
  const kinds = inventor.kinds();
  return { kinds, faults: inventor.faults(kinds) };
}

/** Partitions and crashes have the most variants. */
const weights: Partial<Record<InventedKind, number>> = { partition: 3, crash: 3, loss: 2 };

class Inventor {
  readonly #scenario: Scenario;
  readonly #plan: FaultPlan;
  readonly #random: Random;
  readonly #nodes: readonly number[];
  readonly #latency: Duration;
  /** The beginnings and ends of the faults so far. */
  readonly #edges: Occasion[] = [];

  constructor(scenario: Scenario, plan: FaultPlan, random: Random) {
    this.#scenario = scenario;
    this.#plan = plan;
    this.#random = random;
    this.#nodes = scenario.cluster.nodes.map((_, index) => index + 1);
    this.#latency = scenario.network.latency.reduce((a, b) => Math.max(a, b), millisecond);
  }

  kinds(): InventedKind[] {
    const all = this.#plan.kinds.flatMap((kind) => new Array<InventedKind>(weights[kind] ?? 1).fill(kind));
    const allowed = this.#chance(0.5) ? all : [this.#pick(all), this.#pick(all)];
    const kinds = Array.from({ length: 1 + this.#random.below(5) }, () => this.#pick(allowed));
    // Delays multiply, and two could hold a packet back beyond the time to recover.
    return kinds.filter((kind, index) => kind !== "delay" || kinds.indexOf(kind) === index);
  }

  faults(kinds: readonly InventedKind[]): object[] {
    return kinds
      .map((kind) => ({ kind, ...this.#span(isOutage(kind)) }))
      .sort((a, b) => a.at - b.at)
      .map(({ kind, node, at, length }) => ({
        ...this.#effect(kind, node),
        at: exactDuration(at),
        ...(kind === "stop" && { drain: exactDuration(this.#drain()) }),
        [isOutage(kind) ? "restart" : "for"]: exactDuration(length),
      }));
  }

  #span(restarts: boolean): { readonly node: number; readonly at: Time; readonly length: Duration } {
    const last = this.#plan.calm - this.#drain();
    const first = Math.min(this.#scenario.cluster.start.within + last / 100, last / 2);
    const wanted = this.#chance(0.5) ? this.#random.uniform() * last : this.#anyScale(last / 500, last);
    const near = this.#edges.length > 0 && this.#chance(0.4) ? this.#pick(this.#edges) : this.#write();
    const endsThere = this.#chance(restarts ? 0.55 : 0.3);
    // A node is most fragile if it dies just after a write, or has to write just after its restart.
    const isAfter = this.#chance(restarts ? (endsThere ? 0.1 : 0.8) : 0.5);
    const time = near.time + (isAfter ? 1 : -1) * this.#anyScale(this.#latency / 2, last / 20);
    const clamped = (value: Time, from: Time, to: Time) => inMilliseconds(Math.max(from, Math.min(to, value)));
    const start = endsThere ? time - wanted : time;
    const at = clamped(start, first, 0.99 * last);
    const length = clamped(start + wanted - at, last / 500, last - at);
    const node = this.#chance(0.75) ? near.node : this.#pick(this.#nodes);
    this.#edges.push({ node, time: at }, { node, time: at + length });
    return { node, at, length };
  }

  /** One of the workload's writes, or at times any moment. */
  #write(): Occasion {
    const { workload } = this.#scenario;
    const { calm } = this.#plan;
    const random = this.#random;
    const any = { node: this.#pick(this.#nodes), time: random.uniform() * calm };
    if (workload.length === 0 || this.#chance(0.3)) return any;
    const writersOf = (one: WorkloadItem) => ("infos" in one ? Math.min(4, one.from.length) : 1);
    const item = this.#pick(workload.flatMap((one) => new Array<WorkloadItem>(writersOf(one)).fill(one)));
    if ("replay" in item) {
      const { node, at } = this.#pick(item.replay);
      return { node, time: at };
    }
    if (!("infos" in item) || item.at >= calm) return any;
    const { at, every, burst, from } = item;
    if (every !== null && (typeof every !== "number" || item.phase === "random")) return any;
    // Nothing overwrites the damage to the last write.
    const count = burst?.count ?? 1;
    const index = this.#chance(0.4) ? count - 1 : random.below(count);
    const round = every === null ? 0 : every * random.below(Math.ceil((calm - at) / every));
    return {
      node: this.#pick(from),
      time: at + round + (burst === null ? 0 : burst.spacing * index),
    };
  }

  #effect(kind: InventedKind, node: number): object {
    const { recovery } = this.#plan;
    switch (kind) {
      case "partition":
        return { partition: this.#sides(node) };
      case "crash":
        return { [this.#pick(["crash", "crash", "powerOff"])]: this.#chance(0.75) ? node : this.#groupWith(node) };
      case "stop":
      case "pause":
        return { [kind]: node };
      case "loss":
        return { degrade: { ...this.#links(node), loss: `${this.#pick([10, 30, 50, 80])} %` } };
      case "duplicate":
        return { degrade: { ...this.#links(node), duplicate: `${this.#pick([20, 50, 100])} %` } };
      case "delay": {
        const most = Math.min(1000, recovery / 4 / this.#latency);
        return {
          degrade: { ...this.#links(node), latency: `x${Math.max(2, Math.floor(this.#anyScale(most / 16, most)))}` },
        };
      }
      case "clock": {
        // What a fast clock has stamped wins until the true time has caught up.
        const offset = inMilliseconds(this.#anyScale(recovery / 32, recovery / 2));
        return { clock: { node, offset: `${this.#pick(["", "-"])}${exactDuration(offset)}` } };
      }
    }
  }

  /** A node or a group is cut off, in both directions or in one; or two nodes lose only each other. */
  #sides(node: number): object {
    const side = this.#chance(0.5) ? [node] : this.#groupWith(node);
    const rest = this.#nodes.filter((other) => !side.includes(other));
    if (this.#chance(0.6)) return [side, ["rest"]];
    return this.#pick([{ from: side, to: rest }, { from: rest, to: side }, [side, [this.#pick(rest)]]]);
  }

  #links(node: number): object {
    const peer = this.#pick(this.#nodes.filter((other) => other !== node));
    return this.#pick([{ nodes: node }, { nodes: "all" }, { from: node, to: peer }]);
  }

  /** Up to half of the cluster. */
  #groupWith(node: number): number[] {
    const others = this.#nodes.filter((other) => other !== node);
    const count = Math.ceil(this.#random.uniform() * Math.max(0, Math.floor(this.#nodes.length / 2) - 1));
    return [node, ...this.#random.sample(others, count)].sort((a, b) => a - b);
  }

  #drain(): Duration {
    return inMilliseconds(Math.min(500 * millisecond, this.#plan.calm / 50));
  }

  /** Each doubling is about as likely as any other. */
  #anyScale(from: number, to: number): number {
    const tops = [to];
    for (let top = to / 2; top > from; top /= 2) tops.push(top);
    return this.#pick(tops) * (1 - this.#random.uniform() / 2);
  }

  #chance(probability: number): boolean {
    return this.#random.uniform() < probability;
  }

  #pick<Value>(values: readonly Value[]): Value {
    return assertDefined(values[this.#random.below(values.length)]);
  }
}

function isOutage(kind: InventedKind): boolean {
  return kind === "crash" || kind === "stop";
}

function inMilliseconds(time: number): Duration {
  return Math.max(1, Math.floor(time / millisecond)) * millisecond;
}
