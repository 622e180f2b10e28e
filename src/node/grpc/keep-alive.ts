import type { Http2Session } from "node:http2";

/**
 * Checks every few seconds that the peer answers HTTP/2 pings, and calls `dead` once when it does not. Answers to the peer's own pings are
 * up to Node.js.
 */
export function keepAlive(session: Http2Session, dead: (reason: string) => void): void {
  let answered = true;
  const timer = setInterval(() => {
    if (session.destroyed) return;
    if (!answered) {
      clearInterval(timer);
      // An answer may have arrived while this process was busy: it is read before this runs.
      setImmediate(() =>
        setImmediate(() => answered || session.destroyed || dead(`no answer to pings for ${interval / 1000} s`)),
      );
      return;
    }
    answered = false;
    session.ping((error) => {
      answered ||= error === null;
    });
  }, interval);
  timer.unref();
  session.on("close", () => clearInterval(timer));
}

/** Milliseconds. CockroachDB pings after 3 s and waits for 3 s. */
const interval = 6000;
