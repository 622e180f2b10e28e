import { kindsOf } from "../protocols/declarations.ts";
import type { Protocol } from "../protocols/protocol.ts";
import type { Timing } from "../protocols/timing.ts";
import { protocolTiming, timingWithoutTimers } from "../scenario/protocol/timing.ts";
import type { Scenario } from "../scenario/scenario.ts";
import type { InvariantWatch, ProtocolCode } from "./code.ts";
import { declaredInvariants } from "./invariants.ts";

/** A scenario that is ready to run: with its protocol's code, and that protocol's declarations with their defaults. */
export interface Driver
  extends Required<Pick<Protocol, "kinds" | "parts" | "metrics"> & Pick<ProtocolCode, "hasOverlay">> {
  readonly scenario: Scenario;
  readonly code: ProtocolCode;
  readonly timing: Timing;
  readonly timingWithoutTimers?: Timing | undefined;
  /** A test drives the run, and may add to `scenario.faults` at any time. */
  readonly isStepped?: true;
  /** The application is `standInApp`, so it is no mistake if nothing is published. */
  readonly hasStandInApp?: boolean;
  /** Watches what `expect.invariants` asks for. */
  invariants(): InvariantWatch;
}

export function createDriver(scenario: Scenario, code: ProtocolCode): Driver {
  const { protocol } = code;
  return {
    scenario,
    code,
    kinds: kindsOf(protocol),
    parts: protocol.parts ?? [],
    metrics: protocol.metrics ?? {},
    timing: protocolTiming(scenario, code),
    timingWithoutTimers: timingWithoutTimers(scenario, code),
    hasOverlay: code.hasOverlay ?? false,
    invariants: () => code.watch?.() ?? declaredInvariants(scenario),
  };
}

/** Gives library nodes to a test that brings no application. */
export function standInApp(): void {}
