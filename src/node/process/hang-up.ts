import { connect, type Socket } from "node:net";
import { connect as connectTls } from "node:tls";
import { parseAddress } from "../grpc/address.ts";

/** A TCP proxy without a backend usually closes in an orderly way. A reset may also come from a server in trouble. */
export type HangUp = "close" | "reset";

// Milliseconds.
const greetAfter = 1000;
const giveUpAfter = 6000;

/**
 * How an address hangs up without a word; null if it does not. The probe is silent at first, since unread data turns a
 * close into a reset. Then it sends a TLS greeting, for which some proxies wait, and to which a node with TLS replies.
 */
export function probeHangUp(address: string, signal: AbortSignal): Promise<HangUp | null> {
  const target = parseAddress(address);
  if (target === null || signal.aborted) return Promise.resolve(null);
  return new Promise((resolve) => {
    const finish = (hangUp: HangUp | null) => {
      for (const timer of timers) clearTimeout(timer);
      signal.removeEventListener("abort", giveUp);
      socket.destroy();
      resolve(hangUp);
    };
    const giveUp = () => finish(null);
    const watched = (opened: Socket) =>
      opened
        .on("data", giveUp)
        .on("end", () => finish("close"))
        .on("error", ({ code }: NodeJS.ErrnoException) =>
          finish(code === "ECONNRESET" || code === "EPIPE" ? "reset" : null),
        );
    let socket = watched(connect(target));
    const greet = () => {
      socket = watched(connectTls({ socket }, giveUp));
    };
    const timers = [setTimeout(greet, greetAfter), setTimeout(giveUp, giveUpAfter)];
    signal.addEventListener("abort", giveUp);
  });
}
