import type { Time } from "../../../kernel/time.ts";
import type { PeerState } from "../../../protocols/protocol.ts";
import type { Probe } from "../../../simulation/trace.ts";

/** What happened to a node, and what the others made of it, in the order of time. Plain data. */
export type ViewHistory = readonly ViewEvent[];

export type ViewEvent =
  | { readonly time: Time; readonly event: "up" | "down" | "paused" | "resumed" }
  | { readonly time: Time; readonly event: PeerState; readonly observer: number; readonly isFormer?: true };

export function viewHistoryProbe(subject: number): Probe & { history(): ViewHistory } {
  const events: ViewEvent[] = [];
  const own = (event: "up" | "down" | "paused" | "resumed") => (time: Time, node: number) => {
    if (node === subject) events.push({ time, event });
  };
  let replacedAt: Time | null = null;
  const viewChanged: Probe["viewChanged"] = (time, observer, peer, event) => {
    if (peer === subject && observer !== subject) events.push({ time, event, observer });
  };
  return {
    nodeUp: own("up"),
    nodeDown: own("down"),
    paused: own("paused"),
    resumed: own("resumed"),
    viewChanged,
    formerViewChanged(time, observer, peer, event) {
      if (peer === subject) events.push({ time, event, observer, isFormer: true });
    },
    replaced(time) {
      replacedAt = time;
    },
    memberChanged(time, observer, peer, event) {
      // A replacement clears views without any observer having learnt anything.
      if (time !== replacedAt) viewChanged(time, observer, peer, event);
    },
    history: () => events,
  };
}
