import { InfoRecord } from "../info.ts";

/** An info with a slice of its value. Sent whole, 1 MiB would block a link of 2 Mbit/s for four seconds. */
export class Fragment extends InfoRecord {
  /** Set on the last fragment. Simulated nodes pass records on unencoded, and so keep sharing one copy of the value. */
  readonly completes: InfoRecord | null;

  constructor(whole: InfoRecord, from: number, to: number) {
    const { bytes, time } = whole.value;
    super(whole.key, { ...whole, value: { bytes: bytes.subarray(from, to), time } }, whole.dialect);
    this.completes = to >= bytes.length ? whole : null;
  }
}

/** Empty fragments take memory too. */
const overhead = 256;

/** Collects the fragments that arrive on one link, where they belong to one value at a time. */
export class Reassembly {
  /** The memory that it holds, in bytes. */
  weight = 0;
  #slices: Uint8Array[] = [];

  /** Returns the whole info with its last fragment. */
  add(fragment: InfoRecord, isLast: boolean): InfoRecord | null {
    if (fragment instanceof Fragment) return fragment.completes;
    this.#slices.push(new Uint8Array(fragment.value.bytes));
    this.weight += fragment.value.bytes.length + overhead;
    if (!isLast) return null;
    const bytes = new Uint8Array(this.weight - overhead * this.#slices.length);
    let at = 0;
    for (const slice of this.#slices) {
      bytes.set(slice, at);
      at += slice.length;
    }
    this.#slices = [];
    this.weight = 0;
    return new InfoRecord(fragment.key, { ...fragment, value: { bytes, time: fragment.time } }, fragment.dialect);
  }
}
