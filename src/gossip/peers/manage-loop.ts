import type { Activity, DialCause, Environment, Loops, Observer } from "../environment.ts";
import type { Policy } from "../policy/policy.ts";
import type { GossipOptions } from "../releases/options.ts";
import type { Client } from "./client.ts";

/** What the manage loop needs of its node. */
export interface ManagedNode {
  readonly options: GossipOptions;
  readonly environment: Environment;
  readonly observer: Observer | null;
  readonly policy: Policy;
  /** In the order of their dials. */
  readonly clients: readonly Client[];
  dial(address: string, cause: DialCause): void;
  /** The client's connection is gone: the node forgets it. */
  ended(client: Client): void;
  /** Dials the policy's peers that are missing. */
  redial(): void;
  checkStatus(): void;
  publishClients(): void;
}

type Timer = "cull" | "stall" | "clients";
type Signal = Timer | "tighten";

/**
 * The loop that looks after a node's outgoing connections. It reacts to one event at a time; where several are ready,
 * which one comes first is drawn (B.15). The node's policy decides whom it dials and drops; with the shipped one:
 *
 * - A client has ended: the loop follows the forward, if the server gave one, and checks whether the node is cut off.
 * - `tighten`: a node more than `maxHops` away is dialled directly.
 * - `cull`, once a minute: a full node drops its least useful connection.
 * - `stall`: checks whether the node is cut off.
 * - `clients`: publishes whom the node is connected to.
 *
 * Rules: M1 to M6.
 */
export class ManageLoop implements Loops {
  readonly #node: ManagedNode;
  readonly #loop: Activity;
  /** In the order in which they start (M1). */
  readonly #timers: ReadonlyMap<Activity, Timer>;
  #disconnected: readonly Client[] = none;
  /** In the order in which they were signalled, each once. */
  #ready: readonly Signal[] = none;
  /** After a cull, the loop handles nothing else until a client has ended (M4). */
  #awaitsDisconnect = false;
  /** The jittered intervals, in releases that draw them once for a process's whole life (M1). */
  #drawnIntervals: Map<Timer, number> | null = null;

  constructor(node: ManagedNode) {
    const { environment } = node;
    this.#node = node;
    this.#loop = environment.activity(this, null);
    this.#timers = new Map(
      (["cull", "stall", "clients"] as const).map((name) => [environment.activity(this, null), name]),
    );
  }

  start(): void {
    for (const [timer, name] of this.#timers) this.#restart(timer, name);
  }

  stop(): void {
    this.#loop.stop();
    for (const timer of this.#timers.keys()) timer.stop();
  }

  /** Distances may have grown: the loop looks for nodes that are too far away. */
  signalTighten(): void {
    this.#signal("tighten");
  }

  disconnected(client: Client): void {
    this.#disconnected = this.#disconnected.concat(client);
    this.#loop.signal();
  }

  pass(activity: Activity): void {
    const timer = activity === this.#loop ? undefined : this.#timers.get(activity);
    if (timer === undefined) {
      this.#handleOne();
    } else {
      this.#signal(timer);
      this.#restart(activity, timer);
    }
  }

  #signal(signal: Signal): void {
    const ready = this.#ready;
    if (signal === "tighten" && (ready === none || ready === onlyTighten)) this.#ready = onlyTighten;
    else if (!ready.includes(signal)) this.#ready = [...ready, signal];
    if (!this.#awaitsDisconnect) this.#loop.signal();
  }

  #restart(timer: Activity, name: Timer): void {
    const interval = this.#interval(name);
    if (Number.isFinite(interval)) timer.setTimer(interval);
  }

  /** The time until a timer next fires (M1). */
  #interval(timer: Timer): number {
    const { options, environment } = this.#node;
    if (timer === "clients") return options.clientsInterval;
    const drawn = this.#drawnIntervals?.get(timer);
    if (drawn !== undefined) return drawn;
    const mean = timer === "cull" ? options.cullInterval : options.stallInterval;
    const interval = Math.round(mean * (1 - options.jitter + 2 * options.jitter * environment.uniform()));
    if (!options.redrawsIntervals) this.#drawnIntervals = new Map(this.#drawnIntervals).set(timer, interval);
    return interval;
  }

  #handleOne(): void {
    const event = this.#nextEvent();
    switch (event) {
      case undefined:
        return;
      case "tighten":
        this.#tighten();
        break;
      case "cull":
        this.#cull();
        break;
      case "stall":
        this.#node.checkStatus();
        break;
      case "clients":
        this.#node.publishClients();
        break;
      default:
        this.#handleDisconnected(event);
    }
    if (this.#disconnected.length > 0 || (!this.#awaitsDisconnect && this.#ready.length > 0)) this.#loop.signal();
  }

  #nextEvent(): Signal | Client | undefined {
    const ready = this.#awaitsDisconnect ? 0 : this.#ready.length;
    const lost = this.#disconnected.length > 0 ? 1 : 0;
    // Nearly always there is only one, and nothing to draw.
    const index = ready + lost < 2 ? 0 : Math.floor(this.#node.environment.uniform() * (ready + lost));
    const event = index < ready ? this.#ready[index] : this.#disconnected[0];
    if (index < ready) this.#ready = without(this.#ready, index);
    else this.#disconnected = without(this.#disconnected, 0);
    return event;
  }

  /** Frees an ended client's slot, follows its forward if it got one, and checks for a stall (M2). */
  #handleDisconnected(client: Client): void {
    this.#awaitsDisconnect = false;
    this.#node.ended(client);
    const { forwardAddress } = client;
    if (forwardAddress !== null && this.#node.policy.followsForward(forwardAddress)) {
      this.#node.dial(forwardAddress, "forward");
    }
    this.#node.redial();
    this.#node.checkStatus();
    this.#node.publishClients();
  }

  #tighten(): void {
    const address = this.#node.policy.shortcut();
    if (address !== null) this.#node.dial(address, "tighten");
  }

  #cull(): void {
    const { policy, clients, observer } = this.#node;
    const culled = policy.cull();
    const client = clients.find(({ peerId }) => peerId === culled);
    if (client === undefined) return;
    observer?.connection({ type: "culled", peerId: client.peerId });
    this.#awaitsDisconnect = true;
    client.hangUp("culled");
  }
}

// Nearly every message signals `tighten`, and nothing else is ready: all nodes share these lists.
const none: readonly never[] = [];
const onlyTighten: readonly Signal[] = ["tighten"];

function without<T>(list: readonly T[], index: number): readonly T[] {
  return list.length < 2 ? none : list.toSpliced(index, 1);
}
