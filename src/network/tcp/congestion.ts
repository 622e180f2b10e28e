import { Alarm, type Alarmed } from "../../kernel/alarm.ts";
import { assertDefined } from "../../kernel/assert.ts";
import type { Scheduler } from "../../kernel/scheduler.ts";
import { type Duration, millisecond, type Time } from "../../kernel/time.ts";
import { fullSegment } from "./overhead.ts";
import { MessagePacket, type Packet } from "./packet.ts";
import { TimedBytes } from "./timed-bytes.ts";

/** Ten segments (RFC 6928). */
const initialWindow = 10 * fullSegment;
/** A loss never leaves less than this as the threshold of slow start (RFC 5681, equation 4). */
const minThreshold = 2 * fullSegment;
/** What one acknowledgement covers: at least every second full segment is acknowledged (RFC 5681 4.2). */
const acknowledgedTogether = 2 * fullSegment;
/** A retransmission timeout is a round trip and this. */
const minVariation: Duration = 200 * millisecond;

/** The direction of a connection whose sender keeps to a window. */
export interface WindowedLink {
  readonly senderId: number;
  /** Mean latency now, from sender to receiver and back. */
  latency(): Duration;
  returnLatency(): Duration;
  /** The packet, or what is left of it, leaves. */
  launch(packet: Packet): void;
  /** So many bytes of the packet leave ahead of the rest. */
  launchPart(packet: Packet, bytes: number): void;
  drop(packet: Packet): void;
}

/**
 * Limits how many bytes of one direction of a connection are in flight: slow start, congestion avoidance and the
 * reaction to losses of Reno (RFC 5681), with selective acknowledgements. Reno and not CUBIC, Linux's default, because
 * the two differ only in windows of hundreds of segments, where CUBIC grows faster; below that CUBIC follows Reno (RFC
 * 9438 4.3).
 *
 * What fits into the window leaves at once and as a whole, and costs no event. Anything longer leaves in parts of two
 * segments as acknowledgements make room. As in Linux, a window grows only while at least half of it is used, and
 * shrinks towards the initial one after a pause of more than a retransmission timeout (tcp_is_cwnd_limited,
 * tcp_cwnd_restart). The window counts bytes, as the RFC does, where Linux counts segments, however short.
 */
export class CongestionWindow implements Alarmed {
  readonly #scheduler: Scheduler;
  readonly #link: WindowedLink;
  #alarm: Alarm | null = null;
  /** Bytes that may be in flight. */
  #size = initialWindow;
  /** Slow start ends here. */
  #threshold = Number.POSITIVE_INFINITY;
  /** Bytes that have left since the beginning, and those of them that the sender knows to have arrived. */
  #sent = 0;
  #acknowledged = 0;
  #lastDeparture: Time = 0;
  /** Acknowledgements in flight, in order. */
  readonly #acknowledgements = new TimedBytes();
  /** The first may have left in part. */
  readonly #waiting: Packet[] = [];
  /** The largest number of bytes in flight, until all that had left by then is acknowledged. */
  #peak = 0;
  #peakEnd = 0;
  /** Losses among the first so many bytes have been reacted to. */
  #reactedTo = 0;
  /** Fills a gap without having waited for a timeout: the window does not grow meanwhile. */
  #isFastRecovery = false;

  constructor(scheduler: Scheduler, link: WindowedLink) {
    this.#scheduler = scheduler;
    this.#link = link;
  }

  send(packet: Packet): void {
    this.#readAcknowledgements();
    if (this.#inFlight() === 0) this.#restartAfterPause();
    if (this.#waiting.length === 0 && packet.bytes <= this.#room()) {
      this.#count(packet.bytes);
      this.#link.launch(packet);
      return;
    }
    // What waits for the window counts towards the write quota of its stream.
    if (packet instanceof MessagePacket) packet.sender.stall(packet.compressedBytes);
    this.#waiting.push(packet);
    this.#sendWaiting();
  }

  /** These bytes have arrived; the sender learns that at `time`. */
  arrived(bytes: number, time: Time): void {
    if (bytes === 0) return;
    this.#acknowledgements.push(time, bytes);
    this.#wakeUpInTime();
  }

  alarm(): void {
    this.#readAcknowledgements();
    this.#sendWaiting();
  }

  /** Later segments have arrived, and so the sender fills a gap (RFC 5681 3.2). */
  lost(): void {
    if (!this.#reduceThreshold()) return;
    this.#size = this.#threshold;
    this.#isFastRecovery = true;
  }

  /** Nothing was heard of a segment for a retransmission timeout (RFC 5681 3.1). */
  timedOut(): void {
    this.#reduceThreshold();
    this.#size = fullSegment;
    this.#isFastRecovery = false;
  }

  /** The sender is gone. */
  end(): void {
    this.#alarm?.cancel();
    for (const packet of this.#waiting.splice(0)) this.#link.drop(packet);
  }

  #inFlight(): number {
    return this.#sent - this.#acknowledged;
  }

  #room(): number {
    return this.#size - this.#inFlight();
  }

  /** Once for all that is in flight when a loss is noticed (RFC 6582). */
  #reduceThreshold(): boolean {
    this.#readAcknowledgements();
    if (this.#acknowledged < this.#reactedTo) return false;
    this.#threshold = Math.max(this.#size / 2, minThreshold);
    this.#reactedTo = this.#sent;
    return true;
  }

  #count(bytes: number): void {
    this.#sent += bytes;
    this.#lastDeparture = this.#scheduler.now;
    if (this.#acknowledged < this.#peakEnd && this.#inFlight() <= this.#peak) return;
    this.#peak = this.#inFlight();
    this.#peakEnd = this.#sent;
  }

  #readAcknowledgements(): void {
    const { now } = this.#scheduler;
    while (this.#acknowledgements.nextTime <= now) {
      const bytes = this.#acknowledgements.shift();
      this.#acknowledged += bytes;
      this.#grow(bytes);
    }
  }

  #grow(bytes: number): void {
    if (this.#isFastRecovery && this.#acknowledged < this.#reactedTo) return;
    this.#isFastRecovery = false;
    if (2 * this.#peak <= this.#size) return;
    if (this.#size < this.#threshold) this.#size = Math.min(this.#size + bytes, this.#threshold);
    else this.#size += (fullSegment * bytes) / this.#size;
  }

  /** The window halves for each timeout that has passed since the last departure, down to the initial one. */
  #restartAfterPause(): void {
    if (this.#size <= initialWindow) return;
    const timeout = this.#link.latency() + this.#link.returnLatency() + minVariation;
    let pause = this.#scheduler.now - this.#lastDeparture - timeout;
    if (pause <= 0) return;
    this.#threshold = Math.max(this.#threshold, 0.75 * this.#size);
    for (; pause > 0 && this.#size > initialWindow; pause -= timeout) this.#size /= 2;
    this.#size = Math.max(this.#size, initialWindow);
  }

  #sendWaiting(): void {
    const released: MessagePacket[] = [];
    while (this.#waiting.length > 0) {
      const packet = assertDefined(this.#waiting[0]);
      const room = this.#room();
      if (packet.bytes > Math.min(room, acknowledgedTogether)) {
        const bytes = Math.min(Math.floor(room / fullSegment) * fullSegment, acknowledgedTogether);
        if (bytes <= 0) break;
        this.#count(bytes);
        this.#link.launchPart(packet, bytes);
        continue;
      }
      this.#waiting.shift();
      this.#count(packet.bytes);
      if (packet instanceof MessagePacket) {
        packet.sender.unstall(packet.compressedBytes);
        released.push(packet);
      }
      this.#link.launch(packet);
    }
    this.#wakeUpInTime();
    for (const packet of released) packet.sender.check();
  }

  /** When the next acknowledgement comes, something may leave. */
  #wakeUpInTime(): void {
    if (this.#waiting.length === 0 || this.#acknowledgements.isEmpty) return;
    this.#alarm ??= new Alarm(this);
    if (!this.#alarm.isPosted)
      this.#scheduler.post(
        Math.max(this.#acknowledgements.nextTime, this.#scheduler.now),
        this.#alarm,
        this.#link.senderId,
      );
  }
}
