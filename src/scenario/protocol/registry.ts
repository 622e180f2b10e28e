import { memberlist } from "../../protocols/memberlist/index.ts";
import { cockroach, libraryNode } from "../cockroach/registration.ts";
import type { Scenario } from "../scenario.ts";
import type { RegisteredProtocol } from "./rules.ts";

/** The protocols that scenarios choose by a preset. */
export const shippedProtocols: readonly RegisteredProtocol[] = [cockroach, libraryNode, memberlist];

export function shippedWith(preset: unknown): RegisteredProtocol | undefined {
  return shippedProtocols.find(({ presets }) => typeof preset === "string" && Object.hasOwn(presets, preset));
}

/** Undefined for a user's protocol, whatever it calls itself. */
export function shippedIn({
  protocol,
}: {
  readonly protocol: Pick<Scenario["protocol"], "preset">;
}): RegisteredProtocol | undefined {
  return "module" in protocol && protocol.module !== undefined ? undefined : shippedWith(protocol.preset);
}
