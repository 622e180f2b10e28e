import type { DelayCause } from "../../measure/explain/delays.ts";

interface CauseWords {
  /** The heading of a column. */
  readonly short: string;
  /** What happened, for a sentence; `from` and `to` name nodes. */
  readonly explain: (from: string, to: string) => string;
}

export const causeWords: Readonly<Record<DelayCause, CauseWords>> = {
  down: { short: "down", explain: (_, to) => `${to} was not up yet` },
  unconnected: {
    short: "unconnected",
    explain: (from, to) => `${from} and ${to} were not connected yet`,
  },
  waiting: {
    short: "waiting",
    explain: (from) => `${from} had it and waited before it sent: for its next round or batch, or for other work`,
  },
  senderQueue: { short: "sender busy", explain: (from) => `the processor of ${from} was busy` },
  senderWork: { short: "sending", explain: (from) => `${from} worked on the message that carried it` },
  writeQuota: {
    short: "write quota",
    explain: (from, to) => `too much that ${from} had sent to ${to} had not left yet`,
  },
  blocked: { short: "blocked", explain: (from, to) => `nothing got through from ${from} to ${to}` },
  uplink: { short: "uplink", explain: (from) => `the bandwidth of ${from} was taken up` },
  latency: { short: "latency", explain: (from, to) => `the way from ${from} to ${to} is long` },
  variation: {
    short: "variation",
    explain: (from, to) =>
      `the way from ${from} to ${to} took longer than its mean latency (jitter, faults, busy links)`,
  },
  retransmission: { short: "loss", explain: (from, to) => `segments from ${from} to ${to} were lost and sent again` },
  downlink: { short: "downlink", explain: (_, to) => `the bandwidth of ${to} was taken up` },
  ordering: {
    short: "ordering",
    explain: (from, to) => `something that ${from} had sent to ${to} earlier was missing`,
  },
  unread: { short: "unread", explain: (_, to) => `${to} did not read, because its own response could not be sent` },
  receiverQueue: { short: "receiver busy", explain: (_, to) => `the processor of ${to} was busy` },
  receiverWork: { short: "receiving", explain: (_, to) => `${to} worked on the message that carried it` },
};
