import type { Measurements } from "../../measure/measurements.ts";

/** The components of all messages' bytes, which add up to their total. */
export function byteComponents({ bytes: { byComponent }, protocol }: Measurements): { name: string; bytes: number }[] {
  const { infos, stamps, identity, envelope } = byComponent;
  const parts = protocol?.parts ?? { stamps, identity };
  const inEnvelope = Object.values(protocol?.parts ?? {}).reduce((sum, bytes) => sum + bytes, 0);
  return [["infos", infos] as const, ...Object.entries(parts), ["envelope", envelope - inEnvelope] as const].map(
    ([name, bytes]) => ({ name, bytes }),
  );
}
