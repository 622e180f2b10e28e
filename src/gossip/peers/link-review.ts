import type { Activity, Environment, Loops, Observer } from "../environment.ts";
import type { LinkFacts } from "../policy/link-policy.ts";
import type { Policy } from "../policy/policy.ts";
import type { LinkList, PolicyLink } from "../store/policy-link.ts";
import type { Client } from "./client.ts";

/** What the review needs of its node. */
export interface ReviewedNode {
  readonly environment: Environment;
  readonly observer: Observer | null;
  readonly policy: Policy;
  readonly clients: readonly Client[];
  /** Dials the policy's peers that are missing. */
  redial(): void;
}

const defaultInterval = 1_000_000_000;
const minInterval = 10_000_000;

/**
 * The links of a node whose policy has a name, and the loop that asks that policy whom to dial and whom to hang up on:
 * at intervals, and whenever a link comes or goes.
 *
 * Rules: P5.
 */
export class LinkReview implements LinkList, Loops {
  /** In the order in which they came up. */
  facts: readonly LinkFacts[] = [];
  #links: readonly PolicyLink[] = [];
  readonly #node: ReviewedNode;
  readonly #timer: Activity;
  readonly #review: Activity;
  #isStopped = false;

  constructor(node: ReviewedNode) {
    this.#node = node;
    this.#timer = node.environment.activity(this, null);
    this.#review = node.environment.activity(this, null);
  }

  start(): void {
    this.#timer.setTimer(Math.max(minInterval, Math.round(this.#node.policy.reviewInterval ?? defaultInterval)));
  }

  stop(): void {
    this.#isStopped = true;
    this.#timer.stop();
    this.#review.stop();
    for (const link of this.#links) link.stop();
  }

  add(link: PolicyLink): boolean {
    if (!this.#isStopped) this.#change(this.#links.concat(link));
    return !this.#isStopped;
  }

  remove(link: PolicyLink): void {
    if (this.#links.includes(link)) this.#change(this.#links.filter((other) => other !== link));
  }

  #change(links: readonly PolicyLink[]): void {
    this.#links = links;
    this.facts = links.map(({ facts }) => facts);
    this.#review.signal();
  }

  pass(loop: Activity): void {
    const { policy, observer } = this.#node;
    if (loop === this.#timer) this.start();
    this.#node.redial();
    for (const client of this.#node.clients) {
      const { link } = client;
      if (link === null || !this.facts.includes(link) || policy.keeps?.(link) !== false) continue;
      observer?.connection({ type: "culled", peerId: link.peerId });
      client.hangUp("culled");
    }
  }
}
