import type { Activity, ClientStream, ClientStreamHandler, Loops } from "../environment.ts";
import type { LinkOwner } from "../extension/extension.ts";
import type { LinkFacts } from "../policy/link-policy.ts";
import type { Sleeper } from "../store/callback-queue.ts";
import { type Inbound, type InboundHandler, PeerLink } from "../store/link.ts";
import type { Alternate, Request, Response } from "../wire/messages.ts";
import type { Breakers } from "./breaker.ts";
import { closeCodeOf, closeTexts, isRejection, routineReasons } from "./close-reason.ts";
import { Metrics } from "./metrics.ts";
import type { NodeView } from "./node-view.ts";
import type { ProbingBreakers } from "./probing-breaker.ts";

/** What a client needs of its node. */
export interface ClientNode extends NodeView {
  readonly breakers: Breakers;
  /** Take the place of `breakers` where the release has them. */
  readonly probingBreakers: ProbingBreakers | null;
  /** The client has learned the id of its peer. */
  peerKnown(client: Client): void;
  /** The server has answered without forwarding the client, so the node may now count as connected (Q3). */
  responded(): void;
  /** Whether there is a connection with that node, in either direction. */
  isPeer(nodeId: number): boolean;
  isIncoming(nodeId: number): boolean;
  disconnected(client: Client, reason: string): void;
}

/** Servers before v2.1 may stay silent, so after this long the client sends without a Response (L3). */
const firstSendAtLatest = 1_000_000_000;

/**
 * A stream that this node opens to another one.
 *
 * When several signals are pending, CockroachDB's loop picks one at random (B.15). Here a close always wins over a
 * pending send, with one exception: the environment decides whether a client sends before it learns that it is refused,
 * and a client that is already waiting for its batch always does (L6).
 *
 * Rules: L1 to L7.
 */
export class Client implements ClientStreamHandler, Sleeper, Loops, InboundHandler, LinkOwner {
  readonly address: string;
  /** As `Environment.elapsed`. */
  readonly since: number;
  readonly metrics = new Metrics();
  /** 0 until the first Response. */
  peerId = 0;
  /** The alternate to which the server forwarded it. */
  forwardAddress: string | null = null;
  readonly #node: ClientNode;
  readonly #link: PeerLink<Request>;
  #stream: ClientStream | null = null;
  #sender: Activity | null = null;
  #unregister: (() => void) | null = null;
  #cameUp = false;
  #ended = false;
  #isSignalledAgain = false;
  /**
   * Whether the client sends before it learns if it is refused. The environment decides that race at the first Response
   * with infos.
   */
  #sendsAhead: boolean | null | undefined;
  /** Whether it has sent its first delta. */
  #hasSent = false;
  /** It is sleeping through `batchDelay`, and notices nothing until it has sent. */
  #awaitsBatch = false;
  /** Why it will hang up after that batch. */
  #refusal: string | null = null;

  constructor(node: ClientNode, address: string) {
    this.#node = node;
    this.address = address;
    this.since = node.environment.elapsed();
    this.#link = new PeerLink(node, this.metrics, this);
  }

  /** The stream as a policy with a name sees it; null under any other. */
  get link(): LinkFacts | null {
    return this.#link.facts;
  }

  get stream(): ClientStream | null {
    return this.#stream;
  }

  get dialled(): string {
    return this.address;
  }

  keepOnly(nodeIds: ReadonlySet<number>): void {
    if (!this.#ended) this.#link.keepOnly(nodeIds);
  }

  /** Dials, unless a breaker is open (L1). */
  start(): void {
    const { environment } = this.#node;
    if (this.#mayDial()) this.#stream = environment.dial(this.address, this);
    this.#sender = environment.activity(this, this.#stream);
    if (this.#stream === null) this.#sender.signal();
  }

  #mayDial(): boolean {
    const { breakers, probingBreakers, environment, options } = this.#node;
    if (probingBreakers !== null) return probingBreakers.allows(this.address);
    return options.dialBreaker === false || breakers.isReady(this.address, environment.elapsed());
  }

  opened(): void {
    const { breakers, options } = this.#node;
    this.#cameUp = true;
    breakers.succeeded(this.address);
    // A client that was closed while it dialled may still get to send this.
    const isLate = this.#ended;
    const link = isLate ? new PeerLink<Request>(this.#node, this.metrics, this) : this.#link;
    link.send(this.#stream, "request-first");
    if (isLate) link.close();
    if (options.firstSend === "at-once") this.#startSending();
    else this.#sender?.setTimer(firstSendAtLatest);
  }

  closed(reason: string | null): void {
    // A node without an id stands for one that asks to join, which the original does outside its RPC layer.
    if (!this.#ended && this.#node.nodeId !== 0 && !isRejection(closeCodeOf(reason)))
      this.#node.probingBreakers?.trip(this.address);
    this.#end(this.#refusal ?? reason ?? "closed by the server");
  }

  received(response: Response): void {
    if (this.#ended || this.#refusal !== null) return;
    this.metrics.received(response);
    this.#link.receive(response, this);
  }

  /** Takes in a Response, and hangs up if it was refused or is redundant (L2). */
  handle(response: Inbound): void {
    const link = this.#link;
    link.learn(response);
    const hasInfos = link.combine(response);
    if (hasInfos) this.#node.signalTighten();
    if (this.peerId === 0 && link.senderOf(response) !== 0) {
      this.peerId = link.senderOf(response);
      this.#node.peerKnown(this);
      if (this.#stream !== null) link.establish(this.#stream, this, "request-delta");
    }
    const alternate = link.alternateOf(response);
    if (alternate !== null) {
      this.#refused(alternate);
      return;
    }
    this.#node.responded();
    // One of two mutual connections survives: the one from the lower id to the higher.
    if (this.peerId === this.#node.nodeId) this.hangUp(routineReasons.loopback);
    else if (this.#node.nodeId > this.peerId && this.#node.isIncoming(this.peerId))
      this.hangUp(routineReasons.redundant);
    else if (this.#unregister === null && this.#maySend(hasInfos)) this.#sender?.signal();
  }

  /** The server is full and has named another node. A send that is already due still goes out (L2, L6). */
  #refused(alternate: Alternate): void {
    const { batchDelay } = this.#node.options;
    if (this.#sendsAhead === true && !this.#hasSent) {
      if (batchDelay === 0) this.#sendDelta();
      else this.wake();
    }
    const reason = this.#noteForward(alternate);
    // A library node keeps its batch for the peer that will accept it, and watch it.
    if (this.#awaitsBatch && this.#node.extension === null) this.#refusal = reason;
    else this.hangUp(reason);
  }

  /** Keeps the address if it is worth a dial. Returns the reason to hang up with. */
  #noteForward({ nodeId, address }: Alternate): string {
    const { environment, options } = this.#node;
    if (this.#node.isPeer(nodeId)) return closeTexts.forwardedToPeer;
    if (options.dialsUnresolved !== "all" && !environment.resolves(address)) return closeTexts.forwardedNowhere;
    this.forwardAddress = address;
    return `${closeTexts.forwarded} ${nodeId}`;
  }

  /**
   * A Response without infos acknowledges the Request. Before that, the client may send without knowing that it is
   * refused.
   */
  #maySend(hasInfos: boolean): boolean {
    if (this.#sendsAhead !== undefined || !hasInfos) return true;
    this.#sendsAhead = this.#node.environment.scheduling?.sendsAhead() ?? null;
    return this.#sendsAhead !== false;
  }

  /**
   * One turn of the sending loop (L4). The first turn follows a Response or `firstSendAtLatest`, or ends a client whose
   * breaker is open.
   */
  pass(): void {
    if (this.#stream === null) this.#end("breaker open");
    else if (this.#unregister === null && this.#refusal === null) this.#startSending();
    else this.#sendDelta();
    if (this.#refusal !== null) this.hangUp(this.#refusal);
    if (!this.#isSignalledAgain) return;
    this.#isSignalledAgain = false;
    this.#sender?.signal();
  }

  hangUp(reason: string): void {
    this.#stream?.close();
    this.#end(reason);
  }

  /** From now on each change of the store triggers a send, and the infos already there trigger the first (L3, K2). */
  #startSending(): void {
    if (this.#unregister !== null) return;
    const { store } = this.#node;
    this.#sender?.clearTimer();
    this.#unregister = store.registerSleeper(this);
  }

  /**
   * An info has entered the store. A signal that comes after the sender was woken, but before it runs, makes it send
   * again. Only a sender that repeats infos then has any to send.
   */
  wake(): void {
    if (this.#link.wake()) return;
    const { batchDelay, resend } = this.#node.options;
    this.#awaitsBatch = batchDelay > 0;
    if (batchDelay > 0) this.#sender?.signalAfter(this.#link.batchWait(batchDelay));
    else if (this.#sender?.signal() === false && resend === "replace") this.#isSignalledAgain = true;
  }

  #sendDelta(): void {
    this.#hasSent = true;
    this.#awaitsBatch = false;
    this.#link.sendDelta(this.#stream, "request-delta", false);
  }

  /** Frees its records, once. */
  dispose(reason: string | null = null): void {
    if (!this.#ended) this.#link.close(reason);
    this.#ended = true;
  }

  /** The stream is over, or never came up (L6). */
  #end(reason: string): void {
    if (this.#ended) return;
    this.dispose(reason);
    const { breakers, environment, observer } = this.#node;
    if (!this.#cameUp && this.#stream !== null && this.#node.probingBreakers === null)
      breakers.failed(this.address, environment.elapsed(), environment.uniform());
    this.#sender?.stop();
    this.#unregister?.();
    observer?.connection({
      type: "hung-up",
      address: this.address,
      peerId: this.peerId,
      reason,
      code: closeCodeOf(reason),
    });
    this.#node.disconnected(this, reason);
  }
}
