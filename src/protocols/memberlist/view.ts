// biome-ignore-all lint/style/noNonNullAssertion: a member table has three numbers for each member.

import { second, type Time } from "../../kernel/time.ts";
import type { Cancellable } from "../protocol.ts";
import type { MemberContext } from "./context.ts";
import type { Disseminator } from "./disseminator.ts";
import { type SuspicionBounds, suspicionBounds, suspicionTimeout } from "./scaling.ts";
import { type MemberNews, type MemberTable, standing } from "./wire/messages.ts";

/**
 * The library queues a refutation under the node's address instead of its name, so it replaces no other news about the
 * node. No node has this id.
 */
const refutationSlot = 0;

const consulReclaimTime = 30 * second;

/** SWIM's state machine: what news does to a node's view of a member. News that changes the view is passed on. */
export class MemberView {
  readonly suspicions = new Map<number, Suspicion>();
  /** Since when members are dead, purged or not; kept only where they are tried again. */
  readonly failed = new Map<number, Time>();
  readonly #context: MemberContext;
  readonly #disseminator: Disseminator;
  /** The member that last had each name; null unless names can move. */
  readonly #byName: Map<number, number> | null;

  constructor(context: MemberContext, disseminator: Disseminator) {
    this.#context = context;
    this.#disseminator = disseminator;
    this.#byName = context.identities.move ? new Map([[context.host.id, context.self]]) : null;
    context.members.set(context.self, standing.alive, 1);
    disseminator.queue(context.codec.alive(context.self, 1));
  }

  alive(news: MemberNews): void {
    if (!this.#context.members.knows(news.subject, news.incarnation)) this.#takeAlive(news);
  }

  #takeAlive(news: MemberNews): void {
    const { self, peers, members } = this.#context;
    const { subject, incarnation } = news;
    if (subject === self) {
      this.#refute(incarnation);
      return;
    }
    if (this.#byName !== null && !this.#claimName(subject, this.#byName)) return;
    const before = members.standingOf(subject);
    if (before === standing.suspect) this.#endSuspicion(subject);
    if (this.failed.size > 0) this.failed.delete(subject);
    members.set(subject, standing.alive, incarnation);
    this.#disseminator.queue(news);
    if (before !== standing.alive) peers.sees(subject, "alive");
  }

  /** A listed name moves to another address only if its member has left, or has been dead for long enough. */
  #claimName(claimant: number, byName: Map<number, number>): boolean {
    const { self, members, options, identities } = this.#context;
    const holder = this.#namesake(claimant);
    const state = members.standingOf(holder);
    if (holder !== claimant && state !== standing.unknown) {
      const { deadNodeReclaimTime: wait = options.delegate === "consul" ? consulReclaimTime : 0 } = options;
      const isFree = state === standing.left || (state === standing.dead && wait > 0 && members.goneFor(holder) > wait);
      if (!isFree) this.#context.count("addressConflicts");
      if (!isFree || holder === self) return false;
      members.move(holder, claimant);
    }
    this.failed.delete(holder);
    byName.set(identities.nameOf(claimant), claimant);
    return true;
  }

  /** Accusations carry a name without an address, so they hit whichever member has that name here. */
  #namesake(member: number): number {
    return this.#byName?.get(this.#context.identities.nameOf(member)) ?? member;
  }

  suspect(news: MemberNews): void {
    const { self, peers, members } = this.#context;
    const { incarnation, accuser } = news;
    const subject = this.#namesake(news.subject);
    if (!this.#concernsLiving(subject, incarnation)) return;
    const suspicion = this.suspicions.get(subject);
    if (suspicion !== undefined) {
      if (suspicion.confirm(accuser)) this.#disseminator.queue(news);
    } else if (subject === self) {
      this.#refute(incarnation);
    } else {
      members.set(subject, standing.suspect, incarnation);
      this.suspicions.set(subject, new Suspicion(this.#context, accuser, () => this.#expire(subject)));
      this.#disseminator.queue(news);
      peers.sees(subject, "suspect");
    }
  }

  dead(news: MemberNews): void {
    const { host, self, peers, members, options, identities } = this.#context;
    const { incarnation, accuser } = news;
    const subject = this.#namesake(news.subject);
    if (!this.#concernsLiving(subject, incarnation)) return;
    if (subject === self) {
      this.#refute(incarnation);
      return;
    }
    const state = identities.nameOf(accuser) === identities.nameOf(subject) ? "left" : "dead";
    this.#endSuspicion(subject);
    members.set(subject, standing[state], incarnation);
    if (state === "dead" && options.reconnectInterval > 0) this.failed.set(subject, host.now());
    this.#disseminator.queue(news);
    peers.sees(subject, state);
  }

  /** The node itself suspects a member. */
  accuse(subject: number, incarnation: number): void {
    const { codec, self } = this.#context;
    if (this.#concernsLiving(this.#namesake(subject), incarnation))
      this.suspect(codec.accusation("suspect", subject, incarnation, self));
  }

  /** Takes in another node's list. Those that it holds dead are only suspected, so that they can still refute. */
  merge(table: MemberTable): void {
    const { codec, members } = this.#context;
    for (let at = 0; at < table.length; at += 3) {
      const id = table[at]!;
      const state = table[at + 1];
      const incarnation = table[at + 2]!;
      if (state === standing.left) this.dead(codec.accusation("dead", id, incarnation, id));
      else if (state !== standing.alive) this.accuse(id, incarnation);
      else if (!members.knows(id, incarnation)) this.#takeAlive(codec.alive(id, incarnation));
    }
  }

  /** The node declares itself dead. */
  leave(): void {
    const { self, members, codec } = this.#context;
    const incarnation = members.incarnationOf(self);
    members.set(self, standing.left, incarnation);
    this.#disseminator.queue(codec.accusation("dead", self, incarnation, self));
  }

  #concernsLiving(subject: number, incarnation: number): boolean {
    const { members } = this.#context;
    return members.isLiving(subject) && incarnation >= members.incarnationOf(subject);
  }

  /** This is also how a restarted node overtakes the incarnation of its former life. */
  #refute(claimed: number): void {
    const { self, members, codec } = this.#context;
    if (!members.isLiving(self)) return;
    members.set(self, standing.alive, claimed + 1);
    this.#context.addToScore(1);
    this.#context.count("refutations");
    this.#disseminator.queue(codec.alive(self, claimed + 1), refutationSlot);
  }

  #expire(subject: number): void {
    const { self, members, codec } = this.#context;
    this.dead(codec.accusation("dead", subject, members.incarnationOf(subject), self));
  }

  #endSuspicion(subject: number): void {
    this.suspicions.get(subject)?.cancel();
    this.suspicions.delete(subject);
  }
}

/** One node's suspicion of one member, which expires sooner the more other accusers confirm it. */
class Suspicion {
  readonly #context: MemberContext;
  readonly #bounds: SuspicionBounds;
  readonly #since: Time;
  /** The first is no confirmation. */
  readonly #accusers: number[];
  readonly #expire: () => void;
  #timer: Cancellable;

  constructor(context: MemberContext, accuser: number, expire: () => void) {
    this.#context = context;
    this.#bounds = suspicionBounds(context.options, context.members.length);
    this.#since = context.host.now();
    this.#accusers = [accuser];
    this.#expire = expire;
    this.#timer = this.#startTimer();
  }

  /** Whether the accusation counts, and is therefore worth passing on. */
  confirm(accuser: number): boolean {
    if (this.#accusers.length > this.#bounds.expected || this.#accusers.includes(accuser)) return false;
    this.#accusers.push(accuser);
    this.#timer.cancel();
    this.#timer = this.#startTimer();
    return true;
  }

  cancel(): void {
    this.#timer.cancel();
  }

  #startTimer(): Cancellable {
    const end = this.#since + suspicionTimeout(this.#bounds, this.#accusers.length - 1);
    return this.#context.host.after(Math.max(0, end - this.#context.host.now()), this.#expire);
  }
}
