// biome-ignore-all lint/style/noNonNullAssertion: indices are in range by construction, and this code runs for every event or message.
import protobuf from "protobufjs/light.js";
import { type Stamp, stampOfHalves } from "../stamp.ts";

/**
 * Adds to the reader of protobufjs what reading field by field needs: nested messages and stamps. Malformed input
 * throws.
 *
 * Rules: A.1.
 */
export class FieldReader extends protobuf.Reader {
  /** Whether the innermost message has another field. */
  get hasMore(): boolean {
    return this.pos < this.len;
  }

  /** Begins a nested message. Returns what `leave` needs. */
  enter(): number {
    const outer = this.len;
    const end = this.size() + this.pos;
    if (end > outer) throw new RangeError(`index out of range: ${end} > ${outer}`);
    this.len = end;
    return outer;
  }

  leave(outer: number): void {
    this.len = outer;
  }

  /** Passes over a field that is unknown, or has an unexpected type. */
  skipField(tag: number): void {
    this.skipType(tag & 7, 0, tag >>> 3);
  }

  /** An int64 of nanoseconds since 1970. */
  stamp(): Stamp {
    const { buf, pos } = this;
    const first = pos + 9 <= this.len ? fourSevens(buf, pos) : -1;
    const second = first < 0 ? -1 : fourSevens(buf, pos + 4);
    if (second < 0 || buf[pos + 8]! > 0x7f) {
      const { high, low } = this.int64();
      return stampOfHalves(high, low >>> 0);
    }
    // From 1972 to 2262 a stamp takes nine bytes.
    this.pos = pos + 9;
    return stampOfHalves((second >> 4) | (buf[pos + 8]! << 24), (first | (second << 28)) >>> 0);
  }
}

/** 28 bits of a varint, or -1 if it ends among them. */
function fourSevens(bytes: Uint8Array, at: number): number {
  const a = bytes[at]!;
  const b = bytes[at + 1]!;
  const c = bytes[at + 2]!;
  const d = bytes[at + 3]!;
  if ((a & b & c & d) < 0x80) return -1;
  return (a & 0x7f) | ((b & 0x7f) << 7) | ((c & 0x7f) << 14) | ((d & 0x7f) << 21);
}
