/** A frame of HTTP/2 (RFC 9113, 4.1). */
export interface Frame {
  readonly type: number;
  readonly flags: number;
  readonly stream: number;
  readonly payload: Buffer;
  /** With its head. */
  readonly bytes: Buffer;
}

export const frameType = { data: 0, headers: 1, reset: 3, settings: 4, ping: 6 } as const;

/** The preface with which a client begins. */
export const preface = Buffer.from("PRI * HTTP/2.0\r\n\r\nSM\r\n\r\n");

const headLength = 9;

/** Cuts what one side sent, after the preface, into frames. What is left at the end is not a whole one. */
export function framesIn(bytes: Buffer): { readonly frames: readonly Frame[]; readonly rest: Buffer } {
  const frames: Frame[] = [];
  let at = 0;
  for (;;) {
    const end = endOfFrame(bytes, at);
    if (end > bytes.length) return { frames, rest: bytes.subarray(at) };
    frames.push({
      type: bytes.readUInt8(at + 3),
      flags: bytes.readUInt8(at + 4),
      stream: bytes.readUInt32BE(at + 5),
      payload: bytes.subarray(at + headLength, end),
      bytes: bytes.subarray(at, end),
    });
    at = end;
  }
}

/** Beyond the end if the frame's header is incomplete. */
function endOfFrame(bytes: Buffer, at: number): number {
  return at + headLength > bytes.length ? Number.POSITIVE_INFINITY : at + headLength + bytes.readUIntBE(at, 3);
}

/** The offset of the first frame in data captured in the middle of a connection; null if there is none. */
export function findFrames(bytes: Buffer): number | null {
  for (let start = 0; start + headLength <= bytes.length; start++) {
    if (areFrames(bytes, start)) return start;
  }
  return null;
}

/** Whether several consecutive frames from there on are plausible. */
function areFrames(bytes: Buffer, start: number): boolean {
  let at = start;
  for (let count = 0; count < certain && at < bytes.length; count++) {
    if (at + headLength > bytes.length) return count > 0;
    const isKnown = bytes.readUInt8(at + 3) <= 9 && bytes.readUInt32BE(at + 5) < 0x80000000;
    if (!isKnown || bytes.readUIntBE(at, 3) > maxFrame) return false;
    at = endOfFrame(bytes, at);
  }
  return at <= bytes.length;
}

const certain = 5;
/** What peers accept unless they say otherwise. */
const maxFrame = 16_384;
