/** Memory for a message at a time. */
export class MessageRoom {
  #memory = Buffer.allocUnsafeSlow(64 * 1024);

  /** The memory that was taken before may be the same. */
  take(length: number): Buffer {
    if (length > this.#memory.length) this.#memory = Buffer.allocUnsafeSlow(2 * length);
    return this.#memory.subarray(0, length);
  }
}
