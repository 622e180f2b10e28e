import type { Driver } from "../../simulation/driver.ts";
import type { Probe } from "../../simulation/trace.ts";
import type { ProtocolCounts } from "../measurements.ts";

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
