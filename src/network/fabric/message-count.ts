import { assert } from "../../kernel/assert.ts";

/** Counts a network's messages: each one that was sent has been delivered, was dropped, or is in flight. */
export class MessageCount {
  sent = 0;
  delivered = 0;
  /** Lost as a datagram or with a connection, or arrived at an end that was closed. */
  dropped = 0;
  inFlight = 0;

  /** Throws unless they add up. */
  check(): void {
    const { sent, delivered, dropped, inFlight } = this;
    assert(
      inFlight >= 0 && sent === delivered + dropped + inFlight,
      () => `${sent} messages sent, but ${delivered} delivered, ${dropped} dropped and ${inFlight} in flight`,
    );
  }
}
