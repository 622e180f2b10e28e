import type { Time } from "../../kernel/time.ts";
import { actionOf } from "../../scenario/faults/kinds.ts";
import { isLossy } from "../../scenario/network/rates.ts";
import type { Driver } from "../../simulation/driver.ts";
import type { Probe } from "../../simulation/trace.ts";
import type { TracedMessage } from "../../simulation/traced.ts";
import type { Miss, MissReason } from "../account.ts";
import type { ActiveFault, FaultLog } from "../impact/active-fault.ts";
import type { Paths } from "../paths.ts";
import { hasVersion } from "./sequence.ts";
import type { SpreadVersion } from "./version.ts";

/** Bounds the memory. Later losses go unrecorded, and a miss that they cause gets no cause. */
const maxLostMessages = 200_000;

/** A delivery that was missed, and when it was due. */
export interface Missed {
  readonly node: number;
  readonly version: SpreadVersion;
  readonly reason: MissReason;
  readonly due: Time;
}

/** Records what can stop an update, faults and lost messages, and finds those that lay on its way to a node. */
export class MissEvidence {
  readonly probes: readonly Probe[];
  readonly #driver: Driver;
  readonly #paths: Paths;
  readonly #faults: readonly ActiveFault[];
  /** The messages with updates that were sent to a running node, past all faults, and have not been received. */
  readonly #unreceived = new Map<TracedMessage, { readonly time: Time; readonly from: number; readonly to: number }>();

  constructor(driver: Driver, paths: Paths, faults: FaultLog) {
    const { scenario, hasOverlay } = driver;
    this.#driver = driver;
    this.#paths = paths;
    this.#faults = faults.all;
    const messages: Probe = {
      messageSent: (time, from, message, to) => {
        if (message.infoCount > 0 && this.#unreceived.size < maxLostMessages && paths.passes(from, to))
          this.#unreceived.set(message, { time, from, to });
      },
      messageReceived: (_time, _node, message) => void this.#unreceived.delete(message),
      isWaiting: () => false,
    };
    const drops = scenario.network.buffer !== undefined || scenario.faults.some((one) => actionOf(one) === "drops");
    // Lasting connections retransmit what is lost.
    this.probes = !hasOverlay && (drops || isLossy(scenario.network)) ? [messages] : [];
  }

  of(missed: Missed): Pick<Miss, "fault" | "lostCopies"> {
    const { version, reason, due } = missed;
    const since = this.#faults.filter(({ to }) => to === null || to > version.publishedAt);
    const inTime = since.filter(({ from }) => from <= due);
    const severing = (faults: ActiveFault[]) => faults.filter(({ severs }) => severs);
    const blocking = this.#separating(missed, severing(inTime));
    const lostCopies = blocking === undefined ? this.#lostCopies(missed) : undefined;
    // What delays or drops some messages cannot be the reason that nobody sent one.
    const mayDelay = this.#driver.hasOverlay || reason === "expired" || reason === "saturated";
    // Only lasting connections are sure to have gone on trying after the deadline.
    const mayBeCutLater = reason === "cutOff" && this.#driver.hasOverlay;
    const fault =
      blocking ??
      (lostCopies
        ? inTime.find((one) => one.action === "drops" && this.#hinders(one, lostCopies.from, lostCopies.to))
        : (this.#separating(
            missed,
            mayDelay ? inTime : inTime.filter(({ severs, effect }) => severs || "only" in effect),
          ) ?? (mayBeCutLater ? this.#separating(missed, severing(since)) : undefined)));
    return { ...(fault && { fault: this.#faults.indexOf(fault) }), ...(lostCopies && { lostCopies }) };
  }

  /** If these faults lie on all ways from the version's holders to the node: the nearest one that it has got to. */
  #separating({ node, version }: Missed, faults: readonly ActiveFault[]): ActiveFault | undefined {
    if (faults.length === 0) return undefined;
    // One that lasts is more to blame than one that has ended.
    const ranked = faults.toSorted((a, b) => Number(a.to !== null) - Number(b.to !== null));
    const on = (from: number, to: number) => ranked.find((fault) => this.#hinders(fault, from, to));
    if (!this.#paths.keepsToOverlay()) {
      const { nodes } = this.#driver.scenario.cluster;
      const isFree = (_: unknown, at: number) => holds(at + 1, version) && on(at + 1, node) === undefined;
      return nodes.some(isFree) ? undefined : on(version.origin, node);
    }
    const free = this.#search(node, (to, from) => on(from, to) === undefined);
    if ([...free].some((other) => other !== node && holds(other, version))) return undefined;
    // The origin had the version, even if it has lost its memory since.
    const had = (peer: number) => peer === version.origin || holds(peer, version);
    for (const lacking of this.#search(node, (_, peer) => !had(peer))) {
      for (const peer of this.#paths.neighboursOf(lacking) ?? []) {
        const fault = had(peer) ? on(peer, lacking) : undefined;
        if (fault !== undefined) return fault;
      }
    }
    return undefined;
  }

  /** A stream needs both directions, and a datagram only its own. */
  #hinders(fault: ActiveFault, from: number, to: number): boolean {
    return this.#paths.hasStreams ? fault.hits(from, to) : fault.hitsFrom(from, to);
  }

  /** The copies that were lost on their way to the node, or to nodes that could have passed them on to it. */
  #lostCopies({ node, version, reason, due }: Missed): Miss["lostCopies"] {
    // These close while copies may still be in flight.
    if (reason === "expired" || reason === "late") return undefined;
    const lacking = this.#search(node, (_, peer) => !holds(peer, version));
    const isCopy = ({ key, record }: TracedMessage["delta"][number]) =>
      key === version.key && record.time >= version.valueTime;
    const lost = [...this.#unreceived].filter(
      ([message, { time, to }]) => time <= due && lacking.has(to) && message.delta.some(isCopy),
    );
    const first = lost[0]?.[1];
    return first && { count: lost.length, from: first.from, to: first.to };
  }

  /** Searches the fixed overlay breadth first, and gives the nodes in the order found. */
  #search(start: number, crosses: (from: number, to: number) => boolean): Set<number> {
    const found = new Set([start]);
    for (const node of found) {
      for (const peer of this.#paths.neighboursOf(node) ?? []) {
        if (!found.has(peer) && crosses(node, peer)) found.add(peer);
      }
    }
    return found;
  }
}

/** A replacement that came too late does not count. */
function holds(node: number, version: SpreadVersion): boolean {
  return hasVersion(node, version) && !version.passedOverAt?.has(node);
}
