import { type Duration, microsecond, millisecond, type Time } from "../../kernel/time.ts";
import type { ProcessorLoad } from "../../simulation/processor.ts";
import type { TracedMessage } from "../../simulation/traced.ts";
import { PairTraffic } from "../bytes/pair-traffic.ts";
import { NumberLog } from "../stats/number-log.ts";

/** More rows than this are too many for a page: then pairs of nodes are summed up over frames twice as wide. */
const maxLoads = 80_000;

/**
 * Payload bytes over time: by node, by kind of message, and by directed pair of nodes. Frames begin at a millisecond
 * and become twice as wide whenever there are too many.
 */
export class TrafficLog {
  readonly #nodes: number;
  readonly #maxFrames: number;
  #frame: Duration = millisecond;
  /** Frames that are over. */
  #frames = 0;
  #frameEnd: Time = millisecond;
  /** Row by row, one for each frame. */
  readonly #sent: Float64Array;
  readonly #kindNames: readonly string[];
  /** Bytes of each kind, then messages. */
  readonly #kinds: Float64Array;
  /** Fresh infos that arrived in each frame, the sum of their hops, and the most. */
  readonly #hopCount: Float64Array;
  readonly #hopSum: Float64Array;
  readonly #hopMax: Float64Array;
  /** Nanoseconds for which each node's processor worked. */
  readonly #busy: Float64Array;
  /** The longest that each had worked without a pause when it sent something. */
  readonly #backlog: Float64Array;
  /** By node id: its processor, and what that had worked at the end of the last frame. */
  readonly #processors: (ProcessorLoad | undefined)[] = [];
  readonly #busyBefore: Float64Array;
  /** Messages in the whole run, and bytes in the current frame of pairs. */
  readonly #pairs: PairTraffic;
  #pairFrame: Duration = 8 * millisecond;
  #pairFrameEnd: Time = 8 * millisecond;
  #pairFrames = 0;
  readonly #loads = { pair: new NumberLog(), frame: new NumberLog(), bytes: new NumberLog() };

  constructor(nodes: number, kinds: readonly string[]) {
    this.#kindNames = kinds;
    this.#nodes = nodes;
    this.#pairs = new PairTraffic(nodes);
    this.#maxFrames = Math.min(1024, Math.max(64, 2 * Math.floor(50_000 / nodes)));
    this.#sent = new Float64Array(this.#maxFrames * nodes);
    this.#kinds = new Float64Array(this.#maxFrames * 2 * kinds.length);
    this.#hopCount = new Float64Array(this.#maxFrames);
    this.#hopSum = new Float64Array(this.#maxFrames);
    this.#hopMax = new Float64Array(this.#maxFrames);
    this.#busy = new Float64Array(this.#maxFrames * nodes);
    this.#backlog = new Float64Array(this.#maxFrames * nodes);
    this.#busyBefore = new Float64Array(nodes + 1);
  }

  started(time: Time, node: number, load: ProcessorLoad): void {
    this.advance(time);
    this.#processors[node] = load;
    this.#busyBefore[node] = load.busy;
  }

  sent(time: Time, from: number, to: number, { kind, length }: TracedMessage): void {
    this.advance(time);
    const place = this.#frames * this.#nodes + from - 1;
    this.#sent[place] = (this.#sent[place] ?? 0) + length;
    const backlog = this.#processors[from]?.currentBacklog ?? 0;
    if (backlog > (this.#backlog[place] ?? 0)) this.#backlog[place] = backlog;
    const kindCount = this.#kindNames.length;
    const column = this.#frames * 2 * kindCount + this.#kindNames.indexOf(kind);
    this.#kinds[column] = (this.#kinds[column] ?? 0) + length;
    this.#kinds[column + kindCount] = (this.#kinds[column + kindCount] ?? 0) + 1;
    this.#pairs.add(from, to, length);
  }

  /** A fresh info arrived after this many hops. */
  arrived(time: Time, hops: number): void {
    this.advance(time);
    const frame = this.#frames;
    this.#hopCount[frame] = (this.#hopCount[frame] ?? 0) + 1;
    this.#hopSum[frame] = (this.#hopSum[frame] ?? 0) + hops;
    if (hops > (this.#hopMax[frame] ?? 0)) this.#hopMax[frame] = hops;
  }

  advance(time: Time): void {
    while (time >= this.#pairFrameEnd) this.#endPairFrame();
    while (time >= this.#frameEnd) {
      this.#lookAtProcessors();
      this.#frames++;
      this.#frameEnd += this.#frame;
      if (this.#frames === this.#maxFrames) this.#widen();
    }
  }

  get frames(): { readonly frame: Duration; readonly pairFrame: Duration } {
    return { frame: this.#frame, pairFrame: this.#pairFrame };
  }

  columns() {
    this.#endPairFrame();
    this.#lookAtProcessors();
    const { pairs, messages } = this.#pairs.sums();
    const frames = this.#frames + 1;
    const kindCount = this.#kindNames.length;
    const kinds = Array.from(
      { length: frames * kindCount },
      (_, i) => Math.floor(i / kindCount) * 2 * kindCount + (i % kindCount),
    );
    return {
      sentBytes: this.#sent.subarray(0, frames * this.#nodes),
      // Percent: finer than that nobody sees.
      busyPercent: this.#busy.subarray(0, frames * this.#nodes).map((busy) => Math.round((100 * busy) / this.#frame)),
      backlogUs: this.#backlog.subarray(0, frames * this.#nodes).map((backlog) => Math.round(backlog / microsecond)),
      kindBytes: kinds.map((place) => this.#kinds[place] ?? 0),
      kindMessages: kinds.map((place) => this.#kinds[place + kindCount] ?? 0),
      hopCount: this.#hopCount.subarray(0, frames),
      hopSum: this.#hopSum.subarray(0, frames),
      hopMax: this.#hopMax.subarray(0, frames),
      pairFrom: pairs.from.values(),
      pairTo: pairs.to.values(),
      pairMessages: messages.values(),
      loadPair: this.#loads.pair.values(),
      loadFrame: this.#loads.frame.values(),
      loadBytes: this.#loads.bytes.values(),
    };
  }

  #lookAtProcessors(): void {
    for (let node = 1; node <= this.#nodes; node++) {
      const processor = this.#processors[node];
      if (processor === undefined) continue;
      const { busy } = processor;
      this.#busy[this.#frames * this.#nodes + node - 1] = busy - (this.#busyBefore[node] ?? 0);
      this.#busyBefore[node] = busy;
    }
  }

  #widen(): void {
    addRows(this.#sent, this.#nodes);
    addRows(this.#busy, this.#nodes);
    maxRows(this.#backlog, this.#nodes);
    addRows(this.#kinds, 2 * this.#kindNames.length);
    addRows(this.#hopCount, 1);
    addRows(this.#hopSum, 1);
    maxRows(this.#hopMax, 1);
    this.#frames /= 2;
    this.#frame *= 2;
    this.#frameEnd = (this.#frames + 1) * this.#frame;
  }

  #endPairFrame(): void {
    const { pair, frame, bytes } = this.#loads;
    const sums = this.#pairs.sums();
    // In order they compress better.
    for (const active of sums.active.values().sort()) {
      pair.push(active);
      frame.push(this.#pairFrames);
      bytes.push(sums.bytes.at(active));
    }
    this.#pairs.clearBytes();
    this.#pairFrames++;
    this.#pairFrameEnd += this.#pairFrame;
    while (this.#loads.pair.length > maxLoads) if (!this.#widenPairs()) return;
  }

  /** False when wider frames hardly save anything. */
  #widenPairs(): boolean {
    const { pair, frame, bytes } = this.#loads;
    const before = pair.length;
    /** By pair: its latest row. */
    const rows = new Int32Array(this.#pairs.sums().bytes.length);
    let length = 0;
    for (let i = 0; i < before; i++) {
      const which = pair.at(i);
      const wide = frame.at(i) >> 1;
      const row = rows[which] ?? 0;
      if (row < length && pair.at(row) === which && frame.at(row) === wide) {
        bytes.set(row, bytes.at(row) + bytes.at(i));
        continue;
      }
      rows[which] = length;
      pair.set(length, which);
      frame.set(length, wide);
      bytes.set(length++, bytes.at(i));
    }
    for (const log of [pair, frame, bytes]) log.length = length;
    this.#pairFrame *= 2;
    // After an odd number of frames, what comes next is the second half of the last one.
    this.#pairFrames = Math.floor(this.#pairFrames / 2);
    this.#pairFrameEnd = (this.#pairFrames + 1) * this.#pairFrame;
    return length < 0.95 * before;
  }
}

/** Makes one row of each two, in place. */
function addRows(values: Float64Array, width: number): void {
  const half = values.length / 2;
  for (let target = 0, source = 0; target < half; source += width)
    for (const end = target + width; target < end; target++, source++)
      values[target] = (values[source] ?? 0) + (values[source + width] ?? 0);
  values.fill(0, half);
}

/** Merges each two rows into one that holds their maxima, in place. */
function maxRows(values: Float64Array, width: number): void {
  const half = values.length / 2;
  for (let target = 0, source = 0; target < half; source += width)
    for (const end = target + width; target < end; target++, source++)
      values[target] = Math.max(values[source] ?? 0, values[source + width] ?? 0);
  values.fill(0, half);
}
