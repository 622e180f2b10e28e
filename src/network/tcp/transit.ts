import { notNull } from "../../kernel/assert.ts";
import type { Random } from "../../kernel/random.ts";
import type { Duration, Time } from "../../kernel/time.ts";
import type { Endpoint } from "../endpoint.ts";
import type { HostQueue } from "../fabric/host-queue.ts";
import type { Path } from "../fabric/path.ts";
import type { Waypoint } from "../observer.ts";
import { fullSegment } from "./overhead.ts";
import { MessagePacket, type Packet } from "./packet.ts";
import { type LossyLink, Recovery } from "./recovery.ts";
import type { Transport } from "./transport.ts";

/** The direction of a connection that has more than a latency between its hosts. */
export interface TransitLink extends LossyLink {
  readonly from: Endpoint;
  readonly to: Endpoint;
  /** Schedules a packet's arrival at the next point on its way. */
  post(time: Time, packet: Packet, hostId: number): void;
  /** The packet's bytes keep moving until `time`. */
  flows(time: Time, packet: Packet): void;
  reach(waypoint: Waypoint, packet: Packet, time?: Time): void;
}

/**
 * Takes the packets of one direction over a path, from queue to queue. A packet whose segments are dropped travels on
 * without them, so that the receiver finds the gap in its place.
 */
export class Transit {
  path: Path;
  /** Null where nothing is ever lost. */
  recovery: Recovery | null = null;
  readonly #network: Transport;
  readonly #link: TransitLink;
  readonly #jitter: Random | null;
  /** Draws which segments arrive twice; null where none ever does. */
  #duplicates: Random | null = null;
  #routeChanges: number;
  /** Packets on the path, which may only be rerouted while there are none: they would overtake each other. */
  #underWay = 0;

  constructor(network: Transport, link: TransitLink, path: Path) {
    this.#network = network;
    this.#link = link;
    this.#jitter = network.jitterStream(link.from, link.to);
    this.#routeChanges = network.routeChanges;
    this.path = path;
    this.follow(path);
  }

  /** The packets that leave from now on take this path. */
  follow(path: Path): void {
    const network = this.#network;
    const { from, to } = this.#link;
    this.path = path;
    if (path.mayLose || network.buffer !== null)
      this.recovery ??= new Recovery(network.scheduler, this.#link, network.stream("loss", from, to));
    if (path.mayHave("duplication")) this.#duplicates ??= network.stream("duplicate", from, to);
  }

  isLossy(): boolean {
    const { from, to } = this.#link;
    const network = this.#network;
    return this.path.loss() > 0 || (network.buffer !== null && network.limitsBetween(from.id, to.id).length > 0);
  }

  /** Bytes still in the path's queues count as unsent for their stream, since TCP's window would hold them back. */
  send(packet: Packet): void {
    const { now } = this.#network.scheduler;
    const { up } = this.#link.from;
    const path = this.#currentPath();
    const departure = up.isUnlimited ? now : up.send(now, this.#admit(packet, up, 0));
    packet.path = path;
    packet.hop = 0;
    this.#underWay++;
    this.#link.reach("departed", packet, departure);
    if (packet instanceof MessagePacket && !this.recovery?.isSentAgain(packet)) {
      if (path.length > 0) packet.sender.stall(packet.compressedBytes);
      else if (departure > now) packet.sender.departs(departure, packet.compressedBytes);
    }
    this.#travel(packet, path, departure);
  }

  /** Passes the packet through the queue that it has reached; false if it has reached the receiver's host instead. */
  forward(packet: Packet): boolean {
    const { path } = packet;
    if (path === null) return false;
    if (packet.hop === path.length) {
      this.#underWay--;
      return false;
    }
    this.#pass(packet, path);
    return true;
  }

  /** Decides which segments are lost or duplicated; returns how many bytes enter the queue of the receiver's host. */
  arrive(packet: Packet): number {
    const { down } = this.#link.to;
    if (!down.isUnlimited) this.#admit(packet, down, this.path.spread(this.#bytesOf(packet)));
    const bytes = this.recovery?.draw(packet) ?? packet.bytes;
    return this.#duplicates === null ? bytes : bytes + this.#duplicate(packet, bytes, this.#duplicates);
  }

  #currentPath(): Path {
    const { routeChanges } = this.#network;
    if (routeChanges === this.#routeChanges || this.#underWay > 0) return this.path;
    this.#routeChanges = routeChanges;
    this.path = notNull(this.#network.path(this.#link.from, this.#link.to));
    return this.path;
  }

  /**
   * From the point that it leaves at `time`, through the queues that it reaches at once, to the next queue or to the
   * receiver.
   */
  #travel(packet: Packet, path: Path, time: Time): void {
    const link = this.#link;
    const arrival = path.arrival(packet.hop, time, this.#jitter);
    const isLast = packet.hop === path.length;
    if (isLast || arrival > this.#network.scheduler.now) link.post(arrival, packet, link.senderId);
    else this.#pass(packet, path);
    // There may be room for the next message, which is to arrive after this one.
    if (isLast && path.length > 0 && packet instanceof MessagePacket) packet.sender.check();
  }

  /** Through the queue that it has reached, and onwards. */
  #pass(packet: Packet, path: Path): void {
    const { scheduler, buffer } = this.#network;
    const queue = buffer === null ? null : path.queueAt(packet.hop);
    if (queue !== null) this.#admit(packet, queue, path.spread(this.#bytesOf(packet), packet.hop));
    const departure = path.pass(packet.hop, scheduler.now, this.#bytesOf(packet));
    const throttle = path.throttleAt(packet.hop++);
    if (throttle === null) {
      this.#leave(packet, path, departure);
      return;
    }
    this.#link.flows(departure, packet);
    throttle.hold(departure, this.#link.senderId, this.#leave.bind(this, packet, path));
  }

  #leave(packet: Packet, path: Path, departure: Time): void {
    if (packet.hop === path.length && packet instanceof MessagePacket && !this.recovery?.isSentAgain(packet)) {
      const { sender, compressedBytes } = packet;
      sender.unstall(compressedBytes);
      if (departure > this.#network.scheduler.now) sender.departs(departure, compressedBytes);
    }
    this.#travel(packet, path, departure);
  }

  #bytesOf(packet: Packet): number {
    return this.recovery?.underWay(packet) ?? packet.bytes;
  }

  /** Drops the segments for which the queue's buffer is too full; returns how many bytes are left. */
  #admit(packet: Packet, queue: HostQueue, spread: Duration): number {
    const { buffer, scheduler } = this.#network;
    const bytes = this.#bytesOf(packet);
    const admitted = buffer === null ? bytes : queue.admit(buffer, scheduler.now, bytes, spread);
    if (admitted === bytes) return bytes;
    notNull(this.recovery).overflowed(packet, bytes - admitted);
    if (this.#link.sendQueue !== null) queue.heldBack(scheduler.now, this.#link.sendQueue);
    return admitted;
  }

  /** Draws which of these bytes arrive twice, by segment; returns how many. */
  #duplicate({ payer }: Packet, bytes: number, random: Random): number {
    const share = this.path.share("duplication");
    let copied = 0;
    for (let rest = bytes; share > 0 && rest > 0; rest -= fullSegment) {
      if (random.uniform() >= share) continue;
      copied += Math.min(rest, fullSegment);
      this.#link.countDuplicate(Math.min(rest, fullSegment), payer);
    }
    return copied;
  }
}
