/** Lets other threads end the sleep of a run's thread when they have sent it a message. */
export class Waker {
  /** The shared memory to pass to other threads. */
  readonly memory: SharedArrayBuffer;
  readonly #calls: Int32Array;
  #seen = 0;

  constructor(memory = new SharedArrayBuffer(4)) {
    this.memory = memory;
    this.#calls = new Int32Array(memory);
  }

  wake(): void {
    Atomics.add(this.#calls, 0, 1);
    Atomics.notify(this.#calls, 0);
  }

  /**
   * Calls of `wake` from now on end the next sleep. To be called before looking for messages, so that none is missed.
   */
  arm(): void {
    this.#seen = Atomics.load(this.#calls, 0);
  }

  /** Blocks the thread for at most so many milliseconds. Returns whether `wake` was called. */
  sleep(duration: number): boolean {
    return Atomics.wait(this.#calls, 0, this.#seen, duration) !== "timed-out";
  }
}
