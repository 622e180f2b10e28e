/** The names of all invariants of the protocol that are checked. */
export const invariantNames = [
  "time never goes back",
  "only live nodes act",
  "paused nodes do nothing",
  "stamps follow value times",
  "fresher replaces",
  "origin stamps increase",
  "published alive",
  "stored infos come from messages",
  "one more hop per relay",
  "peer id",
  "relayed unchanged",
  "expires only in transit",
  "high-water",
  "prefix",
  "sender",
  "received in order",
  "conservation",
  "first Request",
  "no empty delta",
  "no delta",
  "identity",
  "first send waits",
  "one acknowledgement per Request",
  "hangs up",
  "forward",
  "forward elsewhere",
  "forward to a peer",
  "sends what it holds",
  "sends nothing expired",
  "ratchet",
  "deltas lack nothing",
  "deltas have nothing extra",
  "sends every info in time",
  "stamps never decrease",
  "own stamps",
  "announces its policy",
  "loopback uncounted",
  "one place per node",
  "admits only with free space",
  "leaves only after admission",
  "duplicates are of peers",
  "refuses only when full",
  "mutual connections",
  "outgoing",
  "incoming",
  "every place has a stream",
  "limit",
  "limit kept",
  "never its own peer",
  "the manage loop keeps running",
  "culls only when full",
  "culls the least useful peer",
  "bootstraps only when needed",
  "follows forwards",
  "forgets ended clients",
  "tightens only with free space",
  "tightens only to distant nodes",
  "keeps to the overlay",
  "redials",
  "convergence",
] as const;

export type Invariant = (typeof invariantNames)[number];

/** An invariant of the protocol does not hold in a run. */
export class Violation extends Error {
  override readonly name = "Violation";
  readonly invariant: Invariant;

  constructor(invariant: Invariant, text: string) {
    super(`${invariant}: ${text}`);
    this.invariant = invariant;
  }
}

export function must(condition: boolean, invariant: Invariant, text: () => string): asserts condition {
  if (!condition) throw new Violation(invariant, text());
}

export const seconds = (time: number) => (Number.isFinite(time) ? `${time / 1e9} s` : "the end of time");
