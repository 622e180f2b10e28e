import { sumBy } from "../kernel/sum.ts";
import type { Time } from "../kernel/time.ts";
import { LivenessProbe } from "./liveness.ts";
import type { Span } from "./phases.ts";
import { quantile } from "./statistics.ts";

/** When nodes were live. */
export class Uptime extends LivenessProbe {
  readonly #lives: { readonly from: Time; to: Time }[] = [];
  readonly #current = new Map<number, { to: Time }>();
  /** When each node last went down or was paused; infinity while it runs. */
  readonly #runsUntil = new Map<number, Time>();

  protected liveChanged(time: Time, node: number, isLive: boolean): void {
    if (isLive) {
      const life = { from: time, to: Number.POSITIVE_INFINITY };
      this.#lives.push(life);
      this.#current.set(node, life);
    } else {
      const life = this.#current.get(node);
      if (life !== undefined) life.to = time;
      this.paused(time, node);
    }
  }

  override nodeUp(time: Time, node: number): void {
    this.resumed(time, node);
  }

  paused(time: Time, node: number): void {
    this.#runsUntil.set(node, Math.min(time, this.#runsUntil.get(node) ?? 0));
  }

  override resumed(time: Time, node: number): void {
    super.resumed(time, node);
    this.#runsUntil.set(node, Number.POSITIVE_INFINITY);
  }

  /** When the last of these nodes (null: all) stopped running; infinity if one still runs. */
  lastRunning(nodes: readonly number[] | null): Time {
    return (nodes ?? [...this.#runsUntil.keys()]).reduce(
      (last, node) => Math.max(last, this.#runsUntil.get(node) ?? 0),
      0,
    );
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
