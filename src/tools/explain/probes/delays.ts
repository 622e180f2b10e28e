import type { Duration, Time } from "../../../kernel/time.ts";
import type { MessageWaypoint } from "../../../simulation/trace.ts";

/** The causes that can delay an info between the stores of two nodes, in the order in which they occur. */
export const delayCauses = [
  /** The receiver was not up. */
  "down",
  /** The two nodes had not exchanged anything yet on the connection that carried it. */
  "unconnected",
  /** The sender had not put the info into a message yet, because of batching or of other messages on the stream. */
  "waiting",
  "senderQueue",
  "senderWork",
  /** Too many bytes of the stream had not left yet. */
  "writeQuota",
  /** Nothing got through from one host to the other, or the congestion window was full. */
  "blocked",
  /** The message waited for the bandwidth of the sender's host. */
  "uplink",
  /** The mean latency between the two sites. */
  "latency",
  /** The deviation from the mean latency, either way, due to jitter, faults, and links with a limited rate. */
  "variation",
  /** Segments were lost and sent again. */
  "retransmission",
  /** The message waited for the bandwidth of the receiver's host. */
  "downlink",
  /** The message waited for something that was sent earlier and was still missing. */
  "ordering",
  /** The receiver reads nothing while its answer cannot leave. */
  "unread",
  "receiverQueue",
  "receiverWork",
] as const;

export type DelayCause = (typeof delayCauses)[number];

/** The delay from each cause. Only `variation` may be negative, and a missing cause counts as 0. */
export type Delays = Readonly<Partial<Record<DelayCause, Duration>>>;

/** The times at which one message passed each stage of its way. */
export interface MessageWay {
  /** When the sender's store had the info. */
  readonly storedAt: Time;
  /** When the receiver had started. */
  readonly upAt: Time;
  /** When the sender could send infos on that connection. */
  readonly connectedAt: Time;
  readonly sentAt: Time;
  readonly waypoints: readonly { readonly time: Time; readonly waypoint: MessageWaypoint }[];
  readonly receivedAt: Time;
}

/**
 * Splits the delay from `storedAt` to `receivedAt` into parts that add up exactly. `latency` is the mean between the
 * two hosts.
 */
export function delaysOf(
  { storedAt, upAt, connectedAt, sentAt, waypoints, receivedAt }: MessageWay,
  latency: Duration,
): Delays {
  const delays: Partial<Record<DelayCause, Duration>> = {};
  let last = storedAt;
  const add = (cause: DelayCause, duration: Duration) => {
    if (duration !== 0) delays[cause] = (delays[cause] ?? 0) + duration;
  };
  const until = (time: Time, cause: DelayCause) => {
    // A node that became slower while it worked seems to have begun earlier than it did.
    const end = Math.max(time, last);
    add(cause, end - last);
    last = end;
  };
  const arrivals = waypoints.flatMap(({ waypoint }, index) => (waypoint === "arrived" ? [index] : []));
  const first = arrivals[0] ?? waypoints.length;
  const complete = arrivals.at(-1) ?? waypoints.length;
  const causes: Readonly<Record<MessageWaypoint, DelayCause>> = {
    begun: "senderQueue",
    processed: "senderWork",
    accepted: "writeQuota",
    put: "blocked",
    departed: "uplink",
    arrived: "latency",
    "taken in": "downlink",
    delivered: "ordering",
    read: "unread",
  };
  until(Math.min(upAt, sentAt), "down");
  until(Math.min(connectedAt, sentAt), "unconnected");
  until(sentAt, "waiting");
  for (const [index, { time, waypoint }] of waypoints.entries()) {
    if (index === first) {
      add("latency", latency);
      add("variation", time - last - latency);
      last = time;
    } else if (index > first && index <= complete) {
      until(time, "retransmission");
    } else {
      until(time, waypoint === "begun" && index > complete ? "receiverQueue" : causes[waypoint]);
    }
  }
  until(receivedAt, "receiverWork");
  return delays;
}

export function sumOfDelays(all: readonly Delays[]): Delays {
  const sum: Partial<Record<DelayCause, Duration>> = {};
  for (const delays of all) {
    for (const cause of delayCauses) {
      const duration = delays[cause] ?? 0;
      if (duration !== 0) sum[cause] = (sum[cause] ?? 0) + duration;
    }
  }
  return sum;
}
