import type { Duration, Time } from "../../kernel/time.ts";
import type { SpreadVersion } from "./version.ts";

/** The path of one sampled update through the cluster. */
export interface SampleUpdate {
  readonly key: string;
  readonly publisher: number;
  readonly publishedAt: Time;
  /** The nodes that got the update or a newer value, as columns in order of arrival. An unknown sender is 0. */
  readonly arrivals: {
    readonly node: readonly number[];
    readonly delay: readonly Duration[];
    readonly sender: readonly number[];
  };
  /** The nodes that got the update only after a restart. Their delays reflect their outages, and are left out. */
  readonly restarted?: { readonly node: readonly number[]; readonly sender: readonly number[] };
  /** The nodes that never got the update because they were down. */
  readonly down: readonly number[];
}

/**
 * Follows one update of a run, node by node. It prefers those published after the warm-up and under the most faults,
 * and of these takes the first from `notBefore` on, or else the last. The outcome plays no part, so compared runs
 * follow the same update.
 */
export class UpdateSampler {
  version: SpreadVersion | null = null;
  readonly #notBefore: Time;
  readonly #arrivals = new Map<
    number,
    { readonly node: number; readonly time: Time; readonly wasDown: boolean; sender: number }
  >();
  readonly #faults = new Set<object>();
  #faultsAtPublication = 0;

  constructor(notBefore: Time) {
    this.#notBefore = notBefore;
  }

  fault(effect: object, isActive: boolean): void {
    if (isActive) this.#faults.add(effect);
    else this.#faults.delete(effect);
  }

  published(version: SpreadVersion): void {
    if (!this.#prefers(version)) return;
    this.version = version;
    this.#faultsAtPublication = this.#faults.size;
    this.#arrivals.clear();
  }

  reached(time: Time, node: number, wasDown: boolean): void {
    if (!this.#arrivals.has(node)) this.#arrivals.set(node, { node, time, wasDown, sender: 0 });
  }

  /** Notes the sender from which the node has just stored a value of the sampled key. */
  received(time: Time, node: number, sender: number): void {
    const arrival = this.#arrivals.get(node);
    if (arrival?.time === time) arrival.sender ||= sender;
  }

  /** Returns how the sampled update spread. `absent` lists the nodes whose outage explains why they may lack it. */
  measurement(absent: readonly number[]): SampleUpdate | null {
    if (this.version === null) return null;
    const { key, origin, publishedAt } = this.version;
    const all = [...this.#arrivals.values()];
    const [arrivals, restarted] = [all.filter(({ wasDown }) => !wasDown), all.filter(({ wasDown }) => wasDown)];
    return {
      key,
      publisher: origin,
      publishedAt,
      arrivals: {
        node: arrivals.map(({ node }) => node),
        delay: arrivals.map(({ time }) => time - publishedAt),
        sender: arrivals.map(({ sender }) => sender),
      },
      ...(restarted.length > 0 && {
        restarted: { node: restarted.map(({ node }) => node), sender: restarted.map(({ sender }) => sender) },
      }),
      down: absent.filter((node) => !this.#arrivals.has(node)),
    };
  }

  #prefers({ publishedAt, stage }: SpreadVersion): boolean {
    if (this.version === null) return true;
    if (stage !== this.version.stage) return stage === "timed";
    if (this.#faults.size !== this.#faultsAtPublication) return this.#faults.size > this.#faultsAtPublication;
    return this.version.publishedAt < Math.min(publishedAt, this.#notBefore);
  }
}
