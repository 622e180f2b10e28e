import { sumBy } from "../kernel/sum.ts";
import type { Time } from "../kernel/time.ts";
import type { Probe } from "../simulation/trace.ts";
import type { Span } from "./phases.ts";
import { quantile } from "./statistics.ts";

/** When nodes were up. */
export class Uptime implements Probe {
  readonly #lives: { readonly from: Time; to: Time }[] = [];
  readonly #current = new Map<number, { to: Time }>();

  nodeUp(from: Time, node: number): void {
    const life = { from, to: Number.POSITIVE_INFINITY };
    this.#lives.push(life);
    this.#current.set(node, life);
  }

  nodeDown(time: Time, node: number): void {
    const life = this.#current.get(node);
    if (life !== undefined) life.to = time;
  }

  /** The mean number of live nodes. */
  meanIn({ from, to }: Span): number {
    return sumBy(this.#lives, (life) => Math.max(0, Math.min(to, life.to) - Math.max(from, life.from)) / (to - from));
  }

  /** Since when four in five of the nodes that are up just before `time` have been. */
  mostUpSince(time: Time): Time {
    return (
      quantile(
        this.#lives.filter(({ from, to }) => from < time && to >= time),
        80,
      )?.from ?? 0
    );
  }
}
