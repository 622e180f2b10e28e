/** For each node a step function of time, from a log of its changes in the order of time. */
export class NodeSteps {
  /** The changes of node n are those from starts[n] to starts[n + 1]. */
  readonly #starts: Int32Array;
  readonly #times: Float64Array;
  readonly #values: Float64Array;

  constructor(count: number, times: Float64Array, nodes: Float64Array, values: Float64Array) {
    this.#starts = new Int32Array(count + 2);
    for (const node of nodes) this.#starts[node + 1] = (this.#starts[node + 1] ?? 0) + 1;
    for (let node = 0; node <= count; node++)
      this.#starts[node + 1] = (this.#starts[node + 1] ?? 0) + (this.#starts[node] ?? 0);
    const places = this.#starts.slice();
    this.#times = new Float64Array(times.length);
    this.#values = new Float64Array(times.length);
    for (let i = 0; i < times.length; i++) {
      const node = nodes[i] ?? 0;
      const place = places[node] ?? 0;
      places[node] = place + 1;
      this.#times[place] = times[i] ?? 0;
      this.#values[place] = values[i] ?? 0;
    }
  }

  /** 0 before the first change. */
  at(node: number, time: number): number {
    const place = this.#lastChange(node, time);
    return place < 0 ? 0 : (this.#values[place] ?? 0);
  }

  /** When the value that holds at `time` began to hold; -1 before the first change. */
  since(node: number, time: number): number {
    const place = this.#lastChange(node, time);
    return place < 0 ? -1 : (this.#times[place] ?? 0);
  }

  #lastChange(node: number, time: number): number {
    const start = this.#starts[node] ?? 0;
    const last = lastAtOrBefore(this.#times, time, start, this.#starts[node + 1] ?? 0);
    return last < start ? -1 : last;
  }
}

/** Index of the last of the ascending `times` in [from, to) that is not after `time`; `from - 1` when all are. */
export function lastAtOrBefore(times: ArrayLike<number>, time: number, from = 0, to = times.length): number {
  let low = from;
  let high = to;
  while (low < high) {
    const middle = (low + high) >> 1;
    if ((times[middle] ?? 0) <= time) low = middle + 1;
    else high = middle;
  }
  return low - 1;
}
