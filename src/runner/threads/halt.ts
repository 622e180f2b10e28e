/**
 * Asks runs to end early with what they have measured. It is shared memory, since a simulating thread reads no
 * messages.
 */
export type HaltFlag = Int32Array;

const [requested, obeyed] = [1, 2];

export function createHaltFlag(): HaltFlag {
  return new Int32Array(new SharedArrayBuffer(4));
}

export function requestHalt(flag: HaltFlag): void {
  Atomics.compareExchange(flag, 0, 0, requested);
}

/** For the run: whether it has to end now. */
export function obeysHalt(flag: HaltFlag): boolean {
  return Atomics.compareExchange(flag, 0, requested, obeyed) !== 0;
}

export function wasHaltObeyed(flag: HaltFlag): boolean {
  return Atomics.load(flag, 0) === obeyed;
}
