import type { Duration, Time } from "../../kernel/time.ts";
import type { EndlessFaults } from "../../simulation/trace.ts";
import type { Conditions } from "../conditions.ts";
import type { ActiveFault } from "../impact/active-fault.ts";
import { entryOf } from "./entry-of.ts";
import type { CopyWatch } from "./forecast.ts";
import type { SpreadTracker } from "./tracker.ts";
import type { SpreadVersion } from "./version.ts";

/**
 * The deliveries that endless faults hold up at the end of a run. If the faults stopped with the run, these would
 * arrive for that reason alone. So the faults recur until a whole run's length passes without progress. An update that
 * arrives only after that was blocked, and one that still does not is lost.
 */
export class HeldUpDeliveries {
  readonly endless: EndlessFaults;
  readonly #tracker: SpreadTracker;
  readonly #runLength: Duration;
  /** The nodes that still lack each version. */
  readonly #lacking = new Map<SpreadVersion, number[]>();
  /** The versions on whose way the faults lay. */
  readonly #blocked = new Set<SpreadVersion>();
  /** While datagrams carry an update, any fault changes its luck, even one that is not on its way. */
  readonly #copies: CopyWatch | undefined;
  #lastProgress: Time;

  constructor(
    end: Time,
    endless: EndlessFaults,
    tracker: SpreadTracker,
    { evidence, forecast, paths }: Pick<Conditions, "evidence" | "forecast" | "paths">,
  ) {
    this.endless = endless;
    this.#tracker = tracker;
    this.#runLength = end;
    this.#lastProgress = end;
    this.#copies = paths.hasStreams ? undefined : forecast.watchCopies(end);
    for (const { node, version } of tracker.unmade(end)) {
      if (tracker.deliveries.isOpen(end, node, version)) entryOf(this.#lacking, version, () => []).push(node);
    }
    // Outside a fixed topology an outage blocks no other node, and more churn would only hide split views.
    const blocksAgain = ({ source, action }: ActiveFault): boolean =>
      endless.indices.includes(source) && (action !== "stops" || paths.keepsToOverlay());
    for (const [version, nodes] of this.#lacking) {
      const faults = evidence.faultsAgainst(nodes.map((node) => ({ node, version, reason: "overdue", due: end })));
      if (faults.some(blocksAgain)) this.#blocked.add(version);
    }
  }

  /** To be called at each moment at which the run goes on. */
  wait(time: Time): void {
    if (this.endless.haveStopped()) return;
    let isAnyAffected = false;
    for (const [version, nodes] of this.#lacking) {
      const left = nodes.filter((node) => this.#tracker.deliveries.isOpen(time, node, version));
      if (left.length < nodes.length) this.#lastProgress = time;
      if (left.length === 0) {
        this.#lacking.delete(version);
        continue;
      }
      this.#lacking.set(version, left);
      const copies = this.#copies?.(time, version, left) ?? "none";
      if (copies === "travelling") this.#lastProgress = time;
      isAnyAffected ||= copies !== "none" || this.#blocked.has(version);
    }
    if (isAnyAffected && time - this.#lastProgress < this.#runLength) this.endless.extend();
  }

  /** Whether this arrival completes a delivery that was held up until the faults stopped. */
  arrivesOnlyWithoutFaults(time: Time, node: number, arrived: SpreadVersion): boolean {
    if (!this.endless.haveStopped()) return false;
    for (const [version, nodes] of this.#lacking) {
      const isCovered = version.key === arrived.key && version.publishedAt <= arrived.publishedAt;
      if (!isCovered || !this.#blocked.has(version)) continue;
      if (nodes.includes(node) && this.#tracker.deliveries.isOpen(time, node, version)) return true;
    }
    return false;
  }
}
