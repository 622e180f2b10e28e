import gossipsub from "../../../examples/protocols/gossipsub.mjs";
import { second } from "../../../src/kernel/time.ts";
import type { OptionValue } from "../../../src/protocols/options.ts";
import type { Item, Size, StreamListener } from "../../../src/protocols/protocol.ts";
import { readOptions } from "../../../src/scenario/protocol/read-options.ts";

export type Rpc = { kind: string; ids?: number[]; item?: Item; backoff?: number };

export const range = (from: number, to: number) => Array.from({ length: to - from + 1 }, (_, index) => from + index);

export const message = (version: number, bytes = 100, origin = 999) => ({
  kind: "publish",
  item: { key: `m${version}`, version, origin, bytes, expires: Number.POSITIVE_INFINITY },
});

/**
 * Node 1 alone, with heartbeats at 0.5 s, 1.5 s and so on. The test plays its peers: it has dialled `outbound`, and
 * `inbound` have dialled it. Those of `mesh` have sent GRAFT.
 */
export function rig(
  options: Record<string, OptionValue> = {},
  { inbound = range(2, 21), outbound = [] as number[], mesh = range(2, 5) } = {},
) {
  let now = 0;
  let sent: { to: number; rpc: Rpc; size: Size }[] = [];
  const timers: { at: number; fire: () => void }[] = [];
  const listeners = new Map<number, StreamListener>();
  const delivered: { version: number; from: number; at: number }[] = [];
  const counted = { suppressed: 0 };
  const dialledAt: number[] = [];
  const streamTo = (peer: number) => ({
    peer,
    send: (rpc: Rpc, size: Size) => void sent.push({ to: peer, rpc, size }),
    abort() {},
  });
  const host = {
    id: 1,
    life: 2,
    neighbours: outbound,
    now: () => now,
    random: () => 0.5,
    after: (delay: number, fire: () => void) => timers.push({ at: now + delay, fire }),
    deliver: ({ version }: Item, from: number) => delivered.push({ version, from, at: now / second }),
    count: (name: "suppressed", amount: number) => {
      counted[name] += amount;
    },
    connect(peer: number, listener: StreamListener) {
      listeners.set(peer, listener);
      dialledAt.push(now / second);
      return streamTo(peer);
    },
  };
  const node = gossipsub.start(host, readOptions(gossipsub.options, options));
  const hear = (peer: number, rpc: Rpc) => listeners.get(peer)!.receive(rpc);
  for (const peer of inbound) listeners.set(peer, node.accept(streamTo(peer)));
  for (const peer of listeners.keys()) hear(peer, { kind: "subscribe" });
  for (const peer of mesh) hear(peer, { kind: "graft" });

  /** What it has sent of a kind since the last call. */
  function take(kind: string) {
    const taken = sent.filter(({ rpc }) => rpc.kind === kind);
    sent = sent.filter(({ rpc }) => rpc.kind !== kind);
    return taken.sort((a, b) => a.to - b.to);
  }

  function advance(seconds: number): void {
    const end = now + seconds * second;
    while (timers.sort((a, b) => a.at - b.at)[0]!.at <= end) {
      now = timers[0]!.at;
      timers.shift()!.fire();
    }
    now = end;
  }

  const receivers = (kind: string) => take(kind).map(({ to }) => to);
  const hangUp = (peer: number) => listeners.get(peer)!.closed!(null);
  return { node, hear, hangUp, advance, take, receivers, delivered, counted, dialledAt };
}
