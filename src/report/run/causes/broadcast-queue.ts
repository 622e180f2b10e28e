import { millisecond } from "../../../kernel/time.ts";
import { exactDuration } from "../../../kernel/units.ts";
import type { Measurements } from "../../../measure/measurements.ts";
import { isCockroach } from "../../../scenario/protocol/settings.ts";
import { countOf } from "../../format.ts";
import type { ReportedScenario } from "../reported-scenario.ts";
import { counterOf } from "./counter.ts";

/** A shorter queue is not worth a word while everything is delivered. */
const longQueue = 128;
/** Leaves room for news about members, and for packets that are not full. */
const headroom = 1.25;
const intervals = [1000, 100, 10, 1].flatMap((scale) => [5, 4, 3, 2, 1].map((step) => step * scale * millisecond));

/** Null unless more was published than memberlist's gossip could carry. */
export function formatQueueOverload(run: Measurements, { protocol }: ReportedScenario): string | null {
  if (isCockroach(protocol) || protocol.module !== undefined) return null;
  const [length, overload] = [counterOf(run, "queueLength"), counterOf(run, "queueOverload")];
  if (overload === 0 || (length < longQueue && run.dissemination.incomplete === 0)) return null;
  const { gossipInterval, gossipNodes, probeInterval } = protocol.options;
  const round = Number(gossipInterval && gossipNodes ? gossipInterval : probeInterval);
  const interval = intervals.find((each) => each * overload * headroom <= round);
  const peers = gossipNodes === 0 ? " with `protocol.gossipNodes: 3`" : "";
  const remedy =
    interval === undefined
      ? "publish less, or raise `protocol.udpBufferSize`"
      : `\`protocol.gossipInterval: ${exactDuration(interval)}\`${peers} keeps up`;
  return `the broadcast queue grew to ${countOf(length, "message")}, since the load is ${overload} times what gossip can carry; ${remedy}`;
}
