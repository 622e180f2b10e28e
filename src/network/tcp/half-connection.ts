// biome-ignore-all lint/style/noNonNullAssertion: indices are in range by construction, and this code runs for every event or message.

import { Alarm, type Alarmed } from "../../kernel/alarm.ts";
import { assert, notNull } from "../../kernel/assert.ts";
import type { Random } from "../../kernel/random.ts";
import { Slabs } from "../../kernel/slabs.ts";
import { type Duration, millisecond, type Time } from "../../kernel/time.ts";
import type { Endpoint, HostedConnection, Socket } from "../endpoint.ts";
import type { Path } from "../fabric/path.ts";
import type { NetworkObserver, PacketContent, TransportComponent, Waypoint } from "../observer.ts";
import type { Rule } from "../rules/rules.ts";
import { Backlog, type BlockedLink } from "./backlog.ts";
import { CongestionWindow, type WindowedLink } from "./congestion.ts";
import { fullSegment } from "./overhead.ts";
import { ControlPacket, type MessageEnd, MessagePacket, type Packet, splitOff } from "./packet.ts";
import { type LossyLink, Recovery } from "./recovery.ts";
import type { Side, StreamCarrier } from "./stream.ts";
import type { Transport } from "./transport.ts";

/** How long an acknowledgement waits for a packet to travel with (RFC 1122 4.2.3.2; Linux's minimum). */
const acknowledgementDelay: Duration = 40 * millisecond;

/**
 * The times that change with each packet are a record:
 *
 *     | offset | type | meaning                                             | unit |
 *     | 0      | f64  | when the packet arrives that the sender sent last   | ns   |
 *     | 1      | f64  | when the sender last received anything              | ns   |
 *     | 2      | f64  | when the sender last received a packet with payload | ns   |
 */
const slabs = new Slabs<Float64Array>(Float64Array);
const lastArrivalAt = 0;
const lastReceivedAt = 1;
const lastPayloadAt = 2;

/** The connection as its two directions see it. */
export interface WholeConnection extends HostedConnection {
  /** The handshake is done. */
  readonly isUp: boolean;
  /** Checks whether the keepalive timeout of that side has expired. */
  watch(side: Side): void;
}

/**
 * One direction of a connection, from the queue of the sender's host to the receiver: packets arrive in the order in
 * which they left, what is lost is sent again (recovery.ts, backlog.ts), and what arrives is acknowledged.
 *
 * Each message passes through here twice. So all that this needs is in one object, and what never changes, such as a
 * latency without jitter, is looked up once.
 */
export class HalfConnection implements StreamCarrier, Socket, LossyLink, BlockedLink, WindowedLink, Alarmed {
  readonly connection: WholeConnection;
  /** The sender's side. */
  readonly side: Side;
  readonly from: Endpoint;
  readonly to: Endpoint;
  readonly senderId: number;
  /** The other direction. */
  reverse!: HalfConnection;
  olderSocket: Socket | null = null;
  isAlive = true;
  /** When the connection came to be for the sender. */
  establishedAt: Time;
  readonly #at = slabs.take(3);
  readonly #times = slabs.current;
  readonly #network: Transport;
  readonly #toId: number;
  readonly #onWaypoint: NetworkObserver["messageReached"];
  /** Do packets wait in the queue of the sender's host, and in that of the receiver's? */
  readonly #queuesUp: boolean;
  readonly #queuesDown: boolean;
  /** The mean latency, where there is no path. */
  readonly #latency: Duration;
  readonly #random: Random | null;
  /** Null where there is nothing but a latency between the hosts. */
  #path: Path | null;
  #routeChanges: number;
  /** Packets on the path, which may only change while there are none: they would overtake each other. */
  #underWay = 0;
  /** Null where nothing is ever lost. */
  #recovery: Recovery | null;
  /** Null where the hosts are so close that it would change nothing. */
  readonly #window: CongestionWindow | null;
  /** Draws which segments arrive twice; null where none ever does. */
  #duplicates: Random | null;
  /** How many packets the receiver's queue is taking in. */
  #waiting = 0;
  /** When the last packet of several segments will have arrived. Kept only with `Endpoint.watchesProgress`. */
  #flowsUntil: Time | null = null;
  /** Null while packets get through. */
  #backlog: Backlog | null = null;
  #silenceAlarm: Alarm | null = null;
  // Acknowledgements of what the sender received from the other side:
  #ackPending = false;
  /** The sender tends to answer at once, so that its acknowledgements wait for the answer. */
  #answersQuickly = false;

  constructor(network: Transport, connection: WholeConnection, ends: { side: Side; from: Endpoint; to: Endpoint }) {
    const { side, from, to } = ends;
    this.connection = connection;
    this.side = side;
    this.from = from;
    this.to = to;
    this.establishedAt = network.scheduler.now;
    this.#times[this.#at + lastReceivedAt] = network.scheduler.now;
    this.#times[this.#at + lastPayloadAt] = Number.NEGATIVE_INFINITY;
    this.#network = network;
    this.senderId = from.id;
    this.#toId = to.id;
    this.#onWaypoint = network.observer?.messageReached ?? null;
    this.#queuesUp = from !== to && !from.up.isUnlimited;
    this.#queuesDown = from !== to && !to.down.isUnlimited;
    this.#latency = network.latency(from, to);
    this.#random = network.jitterStream(from, to);
    this.#path = network.path(from, to);
    this.#routeChanges = network.routeChanges;
    this.#recovery = this.#path?.mayLose
      ? new Recovery(network.scheduler, this, network.stream("loss", from, to))
      : null;
    this.#window = network.hasCongestionWindow(from, to) ? new CongestionWindow(network.scheduler, this) : null;
    this.#duplicates = this.#path?.mayHave("duplication") ? network.stream("duplicate", from, to) : null;
  }

  /** Applies a rule that was added after the connection was opened, to the packets that leave from now on. */
  adopt(rule: Rule): void {
    const { from, to } = this;
    const network = this.#network;
    const current = rule.link.includes(from.id, to.id) ? network.path(from, to) : null;
    if (current === null) return;
    const path =
      this.#path?.withRule(rule, rule.queues(from.id, to.id)) ?? current.behind(this.#times[this.#at + lastArrivalAt]!);
    this.#path = path;
    if (path.mayLose) this.#recovery ??= new Recovery(network.scheduler, this, network.stream("loss", from, to));
    if (path.mayHave("duplication")) this.#duplicates ??= network.stream("duplicate", from, to);
  }

  now(): Time {
    return this.#network.scheduler.now;
  }

  /** When the sender last received anything from the other side. */
  get lastReceived(): Time {
    return this.#times[this.#at + lastReceivedAt]!;
  }

  /**
   * The other side's last sign of life. A large packet arrives here in one event, but a real one trickles in, and its
   * receiver keeps answering meanwhile.
   */
  get lastHeard(): Time {
    const { reverse, lastReceived } = this;
    const flowsUntil = Math.max(this.#flowsUntil ?? 0, reverse.#flowsUntil ?? 0);
    if (flowsUntil <= lastReceived) return lastReceived;
    const answers = reverse.isAlive && !this.to.isPaused && this.passes() && reverse.passes();
    return answers ? Math.min(flowsUntil, this.now()) : lastReceived;
  }

  /** Schedules a packet's arrival at the next point on its way. */
  #post(time: Time, packet: Packet, hostId: number): void {
    if (packet.bytes > fullSegment && this.from.watchesProgress && !this.#recovery?.isSentAgain(packet))
      this.#flowsUntil = Math.max(this.#flowsUntil ?? 0, time);
    this.#network.scheduler.post(time, packet, hostId);
  }

  get isUp(): boolean {
    return this.connection.isUp;
  }

  get isReceiverAlive(): boolean {
    return this.reverse.isAlive;
  }

  get isOver(): boolean {
    return !this.isAlive && !this.reverse.isAlive;
  }

  passes(): boolean {
    return this.#network.rules.passes(this.senderId, this.#toId);
  }

  latency(): Duration {
    return this.#path === null ? this.#latency : this.#path.latency();
  }

  returnLatency(): Duration {
    return this.reverse.latency();
  }

  loss(): number {
    return notNull(this.#path).loss();
  }

  // Sending

  sendMessage(packet: MessagePacket, end: MessageEnd, number: number): void {
    const { messages, overhead } = this.#network;
    messages.sent++;
    messages.inFlight++;
    packet.leaveFrom(end, number, overhead);
    this.#reach("accepted", packet);
    this.transmit(packet);
  }

  transmit(packet: Packet): void {
    if (this.#window === null) this.launch(packet);
    else this.#window.send(packet);
  }

  launchPart(packet: Packet, bytes: number): void {
    this.countAttempt(packet, packet.bytes);
    packet.wasSent = false;
    this.launch(splitOff(packet, bytes));
  }

  launch(packet: Packet): void {
    if (this.#backlog === null && this.passes()) {
      this.put(packet);
      return;
    }
    if (packet instanceof MessagePacket) packet.sender.stall(packet.compressedBytes);
    if (this.#backlog === null) this.#backlog = new Backlog(this.#network.scheduler, this, packet);
    else this.#backlog.add(packet);
  }

  unblocked(): void {
    this.#backlog = null;
  }

  /** Out through the queue of the sender's host, over the wire, in through the queue of the receiver's. */
  put(packet: Packet): void {
    this.countAttempt(packet, packet.bytes);
    this.#reach("put", packet);
    if (this.#path !== null) {
      this.#setOut(packet, this.#currentPath(this.#path));
      return;
    }
    const { scheduler } = this.#network;
    const now = scheduler.now;
    let departure = now;
    if (this.#queuesUp) {
      departure = this.from.up.send(now, packet.bytes);
      if (departure > now && packet instanceof MessagePacket) packet.sender.departs(departure, packet.compressedBytes);
    }
    this.#reach("departed", packet, departure);
    this.#post(
      this.#random === null ? departure + this.#latency : this.#drawArrival(departure, this.#random),
      packet,
      this.senderId,
    );
  }

  /** A packet that is faster than the one before it waits for it, since TCP delivers in order. */
  #drawArrival(departure: Time, random: Random): Time {
    const arrival = departure + this.#network.topology.vary(this.#latency, random);
    const inOrder = Math.max(this.#times[this.#at + lastArrivalAt]!, arrival);
    this.#times[this.#at + lastArrivalAt] = inOrder;
    return inOrder;
  }

  #currentPath(path: Path): Path {
    const { routeChanges } = this.#network;
    if (routeChanges === this.#routeChanges || this.#underWay > 0) return path;
    this.#routeChanges = routeChanges;
    this.#path = notNull(this.#network.path(this.from, this.to));
    return this.#path;
  }

  /**
   * Sends a packet over a path. Bytes still in the path's queues count as unsent, since TCP's window would hold them
   * back.
   */
  #setOut(packet: Packet, path: Path): void {
    const { now } = this.#network.scheduler;
    const departure = this.#queuesUp ? this.from.up.send(now, packet.bytes) : now;
    this.#enter(packet, path);
    this.#reach("departed", packet, departure);
    if (packet instanceof MessagePacket) {
      if (path.length > 0) packet.sender.stall(packet.compressedBytes);
      else if (departure > now) packet.sender.departs(departure, packet.compressedBytes);
    }
    this.#travel(packet, path, departure);
  }

  #enter(packet: Packet, path: Path): void {
    packet.path = path;
    packet.hop = 0;
    this.#underWay++;
  }

  /**
   * From the point that it leaves at `time`, through the queues that it reaches at once, to the next queue or to the
   * receiver.
   */
  #travel(packet: Packet, path: Path, time: Time): void {
    const { scheduler } = this.#network;
    let departure = time;
    while (packet.hop < path.length) {
      const arrival = path.arrival(packet.hop, departure, this.#random);
      if (arrival > scheduler.now) {
        this.#post(arrival, packet, this.senderId);
        return;
      }
      departure = this.#pass(packet, path);
    }
    this.#post(path.arrival(path.length, departure, this.#random), packet, this.senderId);
    // There may be room for the next message, which is to arrive after this one.
    if (path.length > 0 && packet instanceof MessagePacket) packet.sender.check();
  }

  /** Through the queue that it has reached; returns when it leaves that. */
  #pass(packet: Packet, path: Path): Time {
    const { now } = this.#network.scheduler;
    const departure = path.pass(packet.hop, now, this.#recovery?.underWay(packet) ?? packet.bytes);
    packet.hop++;
    if (packet.hop === path.length && packet instanceof MessagePacket && !this.#recovery?.isSentAgain(packet)) {
      const { sender, compressedBytes } = packet;
      sender.unstall(compressedBytes);
      if (departure > now) sender.departs(departure, compressedBytes);
    }
    return departure;
  }

  sendAgain(packet: Packet): boolean {
    const bytes = notNull(this.#recovery).underWay(packet);
    this.countAttempt(packet, bytes);
    if (!this.passes()) return false;
    const { now } = this.#network.scheduler;
    const path = this.#currentPath(notNull(this.#path));
    this.#enter(packet, path);
    this.#reach("put", packet);
    const departure = this.#queuesUp ? this.from.up.send(now, bytes) : now;
    this.#reach("departed", packet, departure);
    this.#travel(packet, path, departure);
    return true;
  }

  // Receiving

  /**
   * First the last bit reaches the receiver's host; then, when the queue there has taken it in, the packet has arrived.
   */
  arrived(packet: Packet): void {
    if (packet.isWaiting) {
      packet.isWaiting = false;
      this.#waiting--;
      assert(this.#waiting >= 0, "a host takes in only what has reached it, and only once");
    } else {
      const { path } = packet;
      if (path !== null) {
        if (packet.hop < path.length) {
          this.#travel(packet, path, this.#pass(packet, path));
          return;
        }
        this.#underWay--;
      }
      this.#reach("arrived", packet);
      const bytes = this.#recovery === null ? packet.bytes : this.#recovery.draw(packet);
      const copied = this.#duplicates === null ? 0 : this.#duplicate(bytes, this.#duplicates);
      const { now } = this.#network.scheduler;
      const end = this.#queuesDown ? this.#takeIn(packet, bytes + copied) : now;
      this.#window?.arrived(bytes, end + this.returnLatency());
      if (packet.isWaiting) return;
    }
    this.#reach("taken in", packet);
    if (this.#recovery === null) this.handOver(packet);
    else this.#recovery.received(packet);
  }

  /**
   * Draws which of these bytes arrive twice, by segment; returns how many. TCP discards the second copy and
   * acknowledges it at once (RFC 9293 3.10.7.4).
   */
  #duplicate(bytes: number, random: Random): number {
    const share = notNull(this.#path).share("duplication");
    let copied = 0;
    for (let rest = bytes; share > 0 && rest > 0; rest -= fullSegment) {
      if (random.uniform() >= share) continue;
      copied += Math.min(rest, fullSegment);
      if (this.isReceiverAlive) this.acknowledge();
    }
    if (copied > 0) this.#countAgain(copied);
    return copied;
  }

  /**
   * The receiver's queue takes in this many bytes of the packet; returns when it has them all. Until then the packet
   * waits.
   */
  #takeIn(packet: Packet, bytes: number): Time {
    const { from, to } = this;
    const { scheduler } = this.#network;
    const now = scheduler.now;
    const spread = packet.path === null ? from.up.serialization(bytes) : packet.path.spread(bytes);
    const end = to.down.receive(now, bytes, spread);
    // A packet without bytes must not overtake one that is still being taken in.
    if (end === now && this.#waiting === 0) return now;
    this.#waiting++;
    packet.isWaiting = true;
    this.#post(end, packet, this.#toId);
    return end;
  }

  handOver(packet: Packet): void {
    const { reverse } = this;
    if (this.to.isPaused) {
      this.to.whenResumed(this.handOver.bind(this, packet));
      return;
    }
    if (reverse.isAlive && packet.hasPayload) {
      const packets = this.#network.observer?.packets;
      if (packets) {
        // What left before does not acknowledge this.
        reverse.settle();
        packets.packetReceived(this, packet.bytes);
      }
      for (let write = packet.smallWrites; write > 0; write--) this.acknowledge();
      reverse.#owe(packet.bytes);
    }
    this.deliver(packet);
  }

  deliver(packet: Packet): void {
    if (this.to.isPaused) {
      this.to.whenResumed(this.deliver.bind(this, packet));
      return;
    }
    if (this.reverse.isAlive) {
      this.reverse.#times[this.reverse.#at + lastReceivedAt] = this.#network.scheduler.now;
      if (packet instanceof MessagePacket) this.#deliverMessage(packet);
      else if (packet instanceof ControlPacket) packet.onArrival?.();
      return;
    }
    this.drop(packet);
    if (this.isAlive) this.connection.reset(this.reverse.side);
  }

  #deliverMessage(packet: MessagePacket): void {
    const { messages } = this.#network;
    this.#reach("delivered", packet);
    if (packet.receiver.receive(packet)) {
      messages.inFlight--;
      messages.delivered++;
    } else {
      this.drop(packet);
    }
  }

  drop(packet: Packet): void {
    if (!(packet instanceof MessagePacket)) return;
    this.#network.messages.inFlight--;
    this.#network.messages.dropped++;
    packet.discard();
  }

  // The end of it

  /** The sender will check, at `time`, whether the other side has fallen silent. */
  checkSilenceAt(time: Time): void {
    this.#silenceAlarm ??= new Alarm(this);
    this.#network.scheduler.post(time, this.#silenceAlarm, this.senderId);
  }

  alarm(): void {
    this.connection.watch(this.side);
  }

  /** The sender has closed the connection. */
  end(): void {
    this.isAlive = false;
    this.settle();
    this.#ackPending = false;
    this.#silenceAlarm?.cancel();
    for (const packet of this.#backlog?.end() ?? []) this.drop(packet);
    this.#backlog = null;
    this.#window?.end();
    this.#recovery?.end();
  }

  lost(): void {
    this.#window?.lost();
  }

  timedOut(): void {
    this.#window?.timedOut();
  }

  // What others may watch

  #reach(waypoint: Waypoint, packet: Packet, time?: Time): void {
    if (this.#onWaypoint !== null && packet instanceof MessagePacket)
      this.#onWaypoint(time ?? this.now(), packet.message, waypoint);
  }

  // Bytes and acknowledgements

  countAttempt(packet: Packet, bytes: number): void {
    if (bytes > 0) this.#carryAcknowledgement();
    const { wasSent } = packet;
    packet.wasSent = true;
    if (wasSent) this.#countAgain(bytes);
    else if (packet.isRest) return;
    else if (packet instanceof MessagePacket) this.#countMessage(packet);
    else if (packet instanceof ControlPacket) this.#countControl(packet);
  }

  #countMessage(packet: MessagePacket): void {
    const { observer, scheduler, overhead } = this.#network;
    if (observer === null) return;
    const parts = packet.parts(overhead);
    const { opening } = parts;
    observer.messageSent(scheduler.now, this.senderId, parts, this.#toId);
    if (opening > 0) this.#count("handshake", opening);
    if (observer.packets === null) return;
    const { message } = packet;
    const { stream } = packet.sender;
    observer.packets.packetSent(scheduler.now, this, { type: "message", message, stream, opening }, packet.bytes);
  }

  #countAgain(bytes: number): void {
    this.#count("retransmitted", bytes);
    this.#showPacket({ type: "again" }, bytes);
  }

  #showPacket(content: PacketContent, bytes: number): void {
    if (bytes > 0) this.#network.observer?.packets?.packetSent(this.now(), this, content, bytes);
  }

  #countControl({ cost, component, isReset }: ControlPacket): void {
    const type = isReset ? "reset" : component === "heartbeat" ? "heartbeat" : "handshake";
    this.#showPacket({ type }, cost.content + cost.tls + cost.headers);
    if (cost.content > 0) this.#count(component, cost.content);
    if (cost.tls > 0) this.#count("tls", cost.tls);
    if (cost.headers > 0) this.#count("headers", cost.headers);
  }

  #count(component: TransportComponent, bytes: number): void {
    const { observer, scheduler } = this.#network;
    observer?.transportSent(scheduler.now, this.senderId, component, bytes, this.#toId);
  }

  /**
   * The sender has received a packet, which the next one that it sends acknowledges, or a packet of its own. As in
   * Linux, a side that is not known to answer quickly acknowledges as soon as its program has read; one that is waits
   * 40 ms for its answer, but not with a second packet (__tcp_cleanup_rbuf), and at least every second full segment is
   * acknowledged at once (RFC 5681 4.2).
   *
   * This takes no event: what leaves after 40 ms is counted, with that time, by the next thing that happens on the
   * connection or by the end of the run. It takes no time in the host's queue: it is the smallest packet there is, and
   * nobody waits for it.
   */
  #owe(bytes: number): void {
    if (this.#network.overhead.acknowledgement === 0) return;
    this.settle();
    const { now } = this.#network.scheduler;
    this.#times[this.#at + lastPayloadAt] = now;
    let rest = bytes;
    for (; rest >= 2 * fullSegment; rest -= 2 * fullSegment) this.#acknowledgeAt(now);
    if (rest === 0) return;
    if (!this.#answersQuickly || this.#ackPending) this.#acknowledgeAt(now);
    else this.#ackPending = true;
  }

  /**
   * A packet leaves, and the acknowledgement with it. A side that sends so soon after it received something answers
   * quickly (tcp_event_data_sent).
   */
  #carryAcknowledgement(): void {
    if (this.#network.overhead.acknowledgement === 0) return;
    this.settle();
    this.#ackPending = false;
    if (
      !this.#answersQuickly &&
      this.#network.scheduler.now - this.#times[this.#at + lastPayloadAt]! < acknowledgementDelay
    )
      this.#answersQuickly = true;
  }

  get unreportedAcknowledgement(): Time | null {
    if (!this.#ackPending) return null;
    const due = this.#times[this.#at + lastPayloadAt]! + acknowledgementDelay;
    return due <= this.#network.scheduler.now ? due : null;
  }

  /**
   * Counts the acknowledgement that has left by now, if one has. There was no answer in time: the next one will not
   * wait (tcp_delack_timer_handler).
   */
  settle(): void {
    const due = this.unreportedAcknowledgement;
    if (due === null) return;
    this.#acknowledgeAt(due);
    this.#answersQuickly = false;
  }

  /** The receiver acknowledges all that it has, with a packet that carries nothing else. */
  acknowledge(): void {
    this.reverse.settle();
    this.reverse.#acknowledgeAt(this.#network.scheduler.now);
  }

  #acknowledgeAt(time: Time): void {
    const { observer, overhead } = this.#network;
    this.#ackPending = false;
    if (overhead.acknowledgement === 0) return;
    observer?.transportSent(time, this.senderId, "acknowledgements", overhead.acknowledgement, this.#toId);
    observer?.packets?.packetSent(time, this, { type: "acknowledgement" }, overhead.acknowledgement);
  }
}
