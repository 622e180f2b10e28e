import { isRequestKind, type Request, type Response } from "../gossip/wire/messages.ts";
import type { Codec } from "../gossip/wire/wire.ts";
import { framedSnappyLength } from "../node/compression/framed-length.ts";

/**
 * Gives the length after compression of what travels on a stream: a message that is counted only is encoded for it, and
 * for nothing else. `onlyIfShorter`: a message that would grow travels uncompressed, as between library nodes.
 */
export function snappyLengths(codec: Codec, onlyIfShorter: boolean): (payload: unknown) => number {
  return (payload) => {
    const travelling = payload as Request | Response | { readonly bytes: Uint8Array };
    const bytes = "bytes" in travelling ? travelling.bytes : encoded(codec, travelling);
    const length = framedSnappyLength(bytes);
    return onlyIfShorter ? Math.min(length, bytes.length) : length;
  };
}

function encoded(codec: Codec, message: Request | Response): Uint8Array {
  return isRequestKind(message.kind) ? codec.encodeRequest(message) : codec.encodeResponse(message);
}
