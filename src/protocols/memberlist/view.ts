// biome-ignore-all lint/style/noNonNullAssertion: a member table has three numbers for each member.

import type { Time } from "../../kernel/time.ts";
import type { MemberContext } from "./context.ts";
import type { Disseminator } from "./disseminator.ts";
import { Suspicion } from "./suspicion.ts";
import { type MemberNews, type MemberTable, standing } from "./wire/messages.ts";

/**
 * The library queues a refutation under the node's address instead of its name, so it replaces no other news about the
 * node. No node has this id.
 */
const refutationSlot = 0;

/** SWIM's state machine: what news does to a node's view of a member. News that changes the view is passed on. */
export class MemberView {
  readonly suspicions = new Map<number, Suspicion>();
  /** Since when members are dead, purged or not; kept only where they are tried again. */
  readonly failed = new Map<number, Time>();
  readonly #context: MemberContext;
  readonly #disseminator: Disseminator;

  constructor(context: MemberContext, disseminator: Disseminator) {
    this.#context = context;
    this.#disseminator = disseminator;
    context.members.set(context.host.id, standing.alive, 1);
    disseminator.queue(context.codec.alive(context.host.id, 1));
  }

  alive(news: MemberNews): void {
    if (!this.#context.members.knows(news.subject, news.incarnation)) this.#takeAlive(news);
  }

  #takeAlive(news: MemberNews): void {
    const { host, members } = this.#context;
    const { subject, incarnation } = news;
    if (subject === host.id) {
      this.#refute(incarnation);
      return;
    }
    const before = members.standingOf(subject);
    if (before === standing.suspect) this.#endSuspicion(subject);
    if (this.failed.size > 0) this.failed.delete(subject);
    members.set(subject, standing.alive, incarnation);
    this.#disseminator.queue(news);
    if (before !== standing.alive) host.sees(subject, "alive");
  }

  suspect(news: MemberNews): void {
    const { host, members } = this.#context;
    const { subject, incarnation, accuser } = news;
    if (!this.#concernsLiving(subject, incarnation)) return;
    const suspicion = this.suspicions.get(subject);
    if (suspicion !== undefined) {
      if (suspicion.confirm(accuser)) this.#disseminator.queue(news);
    } else if (subject === host.id) {
      this.#refute(incarnation);
    } else {
      members.set(subject, standing.suspect, incarnation);
      this.suspicions.set(subject, new Suspicion(this.#context, accuser, () => this.#expire(subject)));
      this.#disseminator.queue(news);
      host.sees(subject, "suspect");
    }
  }

  dead(news: MemberNews): void {
    const { host, members, options } = this.#context;
    const { subject, incarnation, accuser } = news;
    if (!this.#concernsLiving(subject, incarnation)) return;
    if (subject === host.id) {
      this.#refute(incarnation);
      return;
    }
    const state = accuser === subject ? "left" : "dead";
    this.#endSuspicion(subject);
    members.set(subject, standing[state], incarnation);
    if (state === "dead" && options.reconnectInterval > 0) this.failed.set(subject, host.now());
    this.#disseminator.queue(news);
    host.sees(subject, state);
  }

  /** The node itself suspects a member. */
  accuse(subject: number, incarnation: number): void {
    const { codec, host } = this.#context;
    if (this.#concernsLiving(subject, incarnation))
      this.suspect(codec.accusation("suspect", subject, incarnation, host.id));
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
    const { host, members, codec } = this.#context;
    const incarnation = members.incarnationOf(host.id);
    members.set(host.id, standing.left, incarnation);
    this.#disseminator.queue(codec.accusation("dead", host.id, incarnation, host.id));
  }

  #concernsLiving(subject: number, incarnation: number): boolean {
    const { members } = this.#context;
    return members.isLiving(subject) && incarnation >= members.incarnationOf(subject);
  }

  /** This is also how a restarted node overtakes the incarnation of its former life. */
  #refute(claimed: number): void {
    const { host, members, codec } = this.#context;
    if (!members.isLiving(host.id)) return;
    members.set(host.id, standing.alive, claimed + 1);
    this.#context.addToScore(1);
    this.#context.count("refutations");
    this.#disseminator.queue(codec.alive(host.id, claimed + 1), refutationSlot);
  }

  #expire(subject: number): void {
    const { host, members, codec } = this.#context;
    this.dead(codec.accusation("dead", subject, members.incarnationOf(subject), host.id));
  }

  #endSuspicion(subject: number): void {
    this.suspicions.get(subject)?.cancel();
    this.suspicions.delete(subject);
  }
}
