import type { ShippedProtocol } from "../protocol/protocol.ts";
import { memberlist } from "./memberlist/index.ts";

/** The protocols that scenarios choose by a preset, besides CockroachDB's releases. */
export const shippedProtocols: readonly ShippedProtocol[] = [memberlist];

export function shippedWith(preset: unknown): ShippedProtocol | undefined {
  return shippedProtocols.find(({ presets }) => typeof preset === "string" && Object.hasOwn(presets, preset));
}
