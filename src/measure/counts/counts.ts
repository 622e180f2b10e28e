import type { Driver } from "../../simulation/driver.ts";
import type { Probe } from "../../simulation/trace.ts";
import type { Measurements, ProtocolCounts } from "../measurements.ts";
import { groupOf } from "../updates/key-group.ts";

/** Counts the infos that nodes took in or refused, and the callbacks that they ran. */
export function countsProbe(): Probe & {
  received(): Omit<Measurements["infos"], "sent">;
  callbacks(): number;
} {
  let received = 0;
  let fresh = 0;
  let callbacks = 0;
  const refused = new Map<string, Measurements["infos"]["refused"][number]>();
  return {
    combined(_, __, all, accepted) {
      received += all;
      fresh += accepted;
    },
    refused(time, node, key) {
      const group = groupOf(key);
      const known = refused.get(group) ?? { key: group, count: 0, first: { time, node, key } };
      refused.set(group, { ...known, count: known.count + 1 });
    },
    calledBack(_, __, count) {
      callbacks += count;
    },
    received: () => ({
      received,
      fresh,
      redundancy: received === 0 ? null : (received - fresh) / received,
      refused: [...refused.values()].sort((a, b) => b.count - a.count),
    }),
    callbacks: () => callbacks,
  };
}

/** Sums up a protocol's own counters, and the parts of its messages. */
export function protocolCountsProbe({ parts, metrics }: Driver): Probe & { measurement(): ProtocolCounts } {
  const counts = new Map<string, number>();
  const bytes = new Float64Array(parts.length);
  const ofParts: Probe = {
    messageSent(_, __, { parts: sent }) {
      for (const part in sent) {
        const at = parts.indexOf(part);
        bytes[at] = (bytes[at] ?? 0) + (sent[part] ?? 0);
      }
    },
  };
  return {
    borrowsMessages: true,
    ...(parts.length > 0 ? ofParts : {}),
    counted(_, __, name, amount) {
      const before = counts.get(name) ?? 0;
      counts.set(name, metrics[name]?.peak ? Math.max(before, amount) : before + amount);
    },
    measurement: () => ({
      counters: Object.entries(metrics).map(([name, { label }]) => ({ name, label, value: counts.get(name) ?? 0 })),
      parts: Object.fromEntries(parts.map((part) => [part, bytes[parts.indexOf(part)] ?? 0])),
    }),
  };
}
