import { type Duration, microsecond, millisecond, type Time } from "../../kernel/time.ts";
import type { ProcessorLoad } from "../../simulation/processor.ts";
import type { TracedMessage } from "../../simulation/traced.ts";
import { PairTraffic } from "../bytes/pair-traffic.ts";
import { NumberLog } from "../stats/number-log.ts";

/** The most rows of load that a page can take. Above it, the frames for pairs of nodes become twice as wide. */
const maxLoads = 80_000;

/**
 * Records payload bytes over time: by node, by kind of message, and by directed pair of nodes. Frames begin at a
 * millisecond and become twice as wide whenever there are too many.
 */
export class TrafficLog {
  readonly #nodes: number;
  readonly #maxFrames: number;
  #frame: Duration = millisecond;
  /** The number of frames that are over. */
  #frames = 0;
  #frameEnd: Time = millisecond;
  /** The bytes that each node sent, in a row for each frame. */
  readonly #sent: Float64Array;
  readonly #kindNames: readonly string[];
  /** A row for each frame, with the bytes of each kind of message and then their counts. */
  readonly #kinds: Float64Array;
  /** The number of fresh infos that arrived in each frame. The next two fields sum and maximize their hops. */
  readonly #hopCount: Float64Array;
  readonly #hopSum: Float64Array;
  readonly #hopMax: Float64Array;
  /** The nanoseconds for which each node's processor worked in each frame. */
  readonly #busy: Float64Array;
  /** The longest that each node's processor had worked without a pause when it sent something, in each frame. */
  readonly #backlog: Float64Array;
  /** Each node's processor, by id. `#busyBefore` has the time that it had worked by the end of the last frame. */
  readonly #processors: (ProcessorLoad | undefined)[] = [];
  readonly #busyBefore: Float64Array;
  /** Each pair's messages in the whole run, and its bytes in the current frame. */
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

  /** Records that a fresh info arrived after this many hops. */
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
      // Whole percentages are as fine as the page can show.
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
    mergeRows(this.#sent, this.#nodes);
    mergeRows(this.#busy, this.#nodes);
    mergeRows(this.#backlog, this.#nodes, Math.max);
    mergeRows(this.#kinds, 2 * this.#kindNames.length);
    mergeRows(this.#hopCount, 1);
    mergeRows(this.#hopSum, 1);
    mergeRows(this.#hopMax, 1, Math.max);
    this.#frames /= 2;
    this.#frame *= 2;
    this.#frameEnd = (this.#frames + 1) * this.#frame;
  }

  #endPairFrame(): void {
    const { pair, frame, bytes } = this.#loads;
    const sums = this.#pairs.sums();
    // The rows compress better when they are sorted by pair.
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

  /** Doubles the width of the frames for pairs. Returns false if that saved hardly any rows. */
  #widenPairs(): boolean {
    const { pair, frame, bytes } = this.#loads;
    const before = pair.length;
    /** The latest row of each pair. */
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

/** Merges each two rows into one, in place. Their values are added unless `merge` is given. */
function mergeRows(values: Float64Array, width: number, merge = (a: number, b: number): number => a + b): void {
  const half = values.length / 2;
  for (let target = 0, source = 0; target < half; source += width)
    for (const end = target + width; target < end; target++, source++)
      values[target] = merge(values[source] ?? 0, values[source + width] ?? 0);
  values.fill(0, half);
}
