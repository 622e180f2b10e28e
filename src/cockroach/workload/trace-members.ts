import type { AppNode } from "../../node/app/app-node.ts";
import type { PeerState } from "../../protocols/protocol.ts";
import type { CockroachNode } from "../node.ts";

/** Reports each change of a library node's `members()` to the trace. */
export function traceMembers(node: AppNode, { id, trace, scheduler }: CockroachNode): void {
  const report = (peer: number, state: PeerState) => trace.memberChanged(scheduler.now, id, peer, state);
  // A restarted peer leaves and joins within one event, which is no gap in membership.
  const dropped = new Set<number>();
  node.on("leave", ({ id: peer }, reason) => {
    dropped.add(peer);
    scheduler.schedule(0, () => dropped.delete(peer) && report(peer, reason === "left" ? "left" : "dead"), id);
  });
  node.on("join", ({ id: peer }) => {
    dropped.delete(peer);
    report(peer, "alive");
  });
  // An application may stop its node without any fault.
  node.beforeLeaving(() => trace.leaving(scheduler.now, id));
  report(id, "alive");
}
