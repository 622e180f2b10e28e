import { kindsOf } from "../../protocol/declarations.ts";
import type { Scenario } from "../../scenario/scenario.ts";
import type { Driver } from "../driver.ts";
import type { BrokenInvariant } from "../traced.ts";
import type { ProtocolCode } from "./code.ts";
import { HostedWorld } from "./world.ts";

/** Runs a `Protocol`. */
export function hostedDriver(scenario: Scenario, code: ProtocolCode): Driver {
  const { protocol, options } = code;
  const period = protocol.period?.(options) ?? 0;
  return {
    kinds: kindsOf(protocol),
    parts: protocol.parts ?? [],
    metrics: protocol.metrics ?? {},
    period: period > 0 ? period : Number.POSITIVE_INFINITY,
    hasOverlay: false,
    createWorld: (made) => new HostedWorld(scenario, made, code),
    invariants() {
      let first: BrokenInvariant | null = null;
      const broke = (broken: BrokenInvariant) => {
        first ??= broken;
      };
      return { probes: [{ broke }], broken: () => first };
    },
  };
}
