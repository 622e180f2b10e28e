import type { Http2Session } from "node:http2";

// Only a call of `Heartbeat.Ping` can tell a clock's offset from a delay, but library nodes replace those calls with
// HTTP/2 PING frames. So the client puts its clock into the frame's eight opaque bytes. A server whose own clock
// disagrees sends a PING back, and the client then measures. This costs no bytes while the clocks agree.

/** By how many milliseconds the clocks of a cluster may differ: CockroachDB's default. */
export const maxOffsetMs = 500;

/** Tells a clock from the payloads of other programs. */
const marker = 0xc10c;

export function clockPayload(): Buffer {
  const payload = Buffer.alloc(8);
  payload.writeUInt16BE(marker);
  payload.writeIntBE(Math.floor(Date.now()), 2, 6);
  return payload;
}

/** The server's part. */
export function watchClientClock(session: Http2Session): void {
  session.on("ping", (payload: Buffer) => {
    if (payload.readUInt16BE() !== marker || Math.abs(payload.readIntBE(2, 6) - Date.now()) <= maxOffsetMs) return;
    // Not from within the HTTP/2 parser.
    setImmediate(() => session.destroyed || session.ping(() => {}));
  });
}
