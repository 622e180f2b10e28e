import { sum } from "../../../kernel/sum.ts";
import type { Measurements } from "../../../measure/measurements.ts";

/** The components of all messages' bytes, which add up to their total. */
export function byteComponents({ bytes: { byComponent }, protocol }: Measurements): { name: string; bytes: number }[] {
  const { infos, stamps, identity, envelope } = byComponent;
  if (protocol?.isOpaque) return [{ name: "payload", bytes: envelope }];
  const parts = protocol?.parts ?? { stamps, identity };
  const inEnvelope = sum(Object.values(protocol?.parts ?? {}));
  return [["infos", infos] as const, ...Object.entries(parts), ["envelope", envelope - inEnvelope] as const].map(
    ([name, bytes]) => ({ name, bytes }),
  );
}
