import type { Neighbour } from "../../../gossip/extension/extension.ts";
import { shuffled } from "../../../gossip/store/shuffle.ts";
import type { Member } from "../interface.ts";
import type { NodeParts } from "../parts.ts";
import { coverage } from "../repairs.ts";
import type { Deadlines } from "./deadlines.ts";
import { Dials } from "./dials.ts";

const maxDialsPerTick = 64;

/**
 * Looks for another path to members whose answer is late, as SWIM's indirect probes do. At first a few members dial
 * them. A tick later all do, which finds any member that reaches both sides. Trying every pair would
 * leave thousands of links when a partition heals. A link to a member behind a late one helps as much.
 */
export class IndirectProbes {
  readonly #parts: NodeParts;
  readonly #deadlines: Pick<Deadlines, "dueWithin" | "extend" | "isEmpty">;
  readonly #dials: Dials;
  /** The late members and those behind them whose records would show a new path, as of the last tick, and since when. */
  #missing = new Map<number, number>();
  /** The members heard during this search. A split watch graph keeps them "missing". */
  readonly #heard = new Set<number>();
  /** When each member was last heard, for as long as any deadline is pending. */
  readonly #heardAt = new Map<number, number>();

  constructor(parts: NodeParts, deadlines: Pick<Deadlines, "dueWithin" | "extend" | "isEmpty">) {
    this.#parts = parts;
    this.#deadlines = deadlines;
    this.#dials = new Dials(parts);
  }

  tick(): void {
    if (this.#deadlines.isEmpty) this.#heardAt.clear();
    const late = this.#dueWithin(4);
    if (late.length === 0 || this.#parts.platform.isGuest()) this.#stop();
    else this.#probe(new Set(late));
  }

  /**
   * A member has renewed its record. If it was missing, a new link has joined two parts of the overlay. Others may lie
   * beyond that part, which only now learns of the suspicions and begins its own search. So their time starts again,
   * unless the member has been heard since they were challenged, or went missing only after their time was up.
   */
  heardFrom(id: number): void {
    const missingSince = this.#missing.get(id);
    const lastHeardAt = this.#heardAt.get(id) ?? -Infinity;
    const isNews = !this.#heard.has(id);
    this.#heardAt.set(id, this.#parts.platform.elapsed());
    if (this.#missing.size > 0) this.#heard.add(id);
    if (missingSince === undefined) return;
    this.#missing.delete(id);
    const { suspicion } = this.#parts.platform.timing;
    if (this.#dueWithin(4).length === 0) this.#stop();
    else if (isNews) this.#deadlines.extend(suspicion, { set: lastHeardAt, due: missingSince });
  }

  /** A member that answered is worth another dial: it may have taken this link for a duplicate of a dead one. */
  closed({ peerId, dialled }: Neighbour): void {
    if (peerId !== 0) this.#dials.forget(dialled);
  }

  #stop(): void {
    this.#missing.clear();
    this.#heard.clear();
    this.#dials.cancel();
  }

  #probe(late: ReadonlySet<number>): void {
    const { platform, roster } = this.#parts;
    const near = roster.graph.isKnown ? roster.graph.distancesFrom(platform.id, late) : null;
    const missing = roster.others().filter(({ id }) => late.has(id) || near?.has(id) === false);
    // A policy changes links as it likes, so a member that names a new parent may never have been out of reach.
    // It also causes suspicions, whose answers can take over a tick on full links.
    const ids = platform.gossip.policyName === null ? missing.map(({ id }) => id) : this.#dueWithin(3);
    this.#missing = new Map(ids.map((id) => [id, this.#missing.get(id) ?? platform.elapsed()]));
    // Over distant links, a handshake, the challenge and its answer take nearly two ticks.
    const share = this.#dueWithin(3).length > 0 ? this.#shareOf(missing) : [];
    for (const member of new Set([...this.#sampleOf(missing, late), ...share])) {
      coverage.mark?.("indirect probe");
      this.#dials.add(member);
    }
  }

  /** The members on this side make a few dials a tick together, first to the late ones. */
  #sampleOf(missing: readonly Member[], late: ReadonlySet<number>): Member[] {
    const { platform, roster } = this.#parts;
    const budget = this.#dueWithin(3).length > 0 ? 16 : 4;
    const share = Math.floor(budget / (roster.size + 1 - missing.length) + platform.random());
    const untried = missing.filter(({ address }) => !this.#dials.has(address));
    const targets = [...shuffled(untried, { uniform: () => platform.random() })];
    return targets.sort((a, b) => Number(late.has(b.id)) - Number(late.has(a.id))).slice(0, share);
  }

  /** Pairs off the two sides by id, so that every member dials, and every missing one is dialled. */
  #shareOf(missing: readonly Member[]): Member[] {
    const { platform, roster } = this.#parts;
    const rank = roster.rank() - missing.filter(({ id }) => id < platform.id).length;
    const pairs = Math.min(missing.length, roster.size + 1 - missing.length);
    return missing
      .toSorted((a, b) => a.id - b.id)
      .filter(({ address }, index) => index % pairs === rank % pairs && !this.#dials.has(address))
      .slice(0, maxDialsPerTick);
  }

  #dueWithin(ticks: number): number[] {
    return this.#deadlines.dueWithin(ticks * this.#parts.platform.timing.tick);
  }
}
