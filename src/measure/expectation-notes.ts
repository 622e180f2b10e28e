import { second } from "../kernel/time.ts";
import type { Expectation } from "../scenario/expect/settings.ts";
import type { Scenario } from "../scenario/scenario.ts";
import { formatUndecided } from "./account.ts";
import type { DisseminationMeasurement, ExpectedValue, Measurements } from "./measurements.ts";
import { everything } from "./part.ts";
import type { Span } from "./phases.ts";
import { formatUnsteady, type SteadyState } from "./steady.ts";

interface Evidence {
  readonly scenario: Scenario;
  readonly whole: Pick<Measurements, "bytes">;
  /** Dissemination in the expectation's part of the run. */
  readonly spread: DisseminationMeasurement | undefined;
  steadyIn(window: Span): SteadyState;
}

/** Why the value of an expectation is provisional or missing; null if there is nothing to add. */
export function noteOn({ metric, scope }: Expectation, found: ExpectedValue, evidence: Evidence): string | null {
  const { scenario, whole, spread, steadyIn } = evidence;
  if ("why" in found && found.why === "ended") return null;
  const before = metric === "recovery.bytes" ? whole.bytes.unsteadyBeforeFaults : undefined;
  if (before !== undefined) return `no steady rate before the fault: ${formatUnsteady(before, scenario, "fault")}`;
  if (metric.startsWith("steady.") || (metric === "recovery.bytes" && whole.bytes.steadyBeforeFaults !== null)) {
    const window = metric === "recovery.bytes" ? everything : scope;
    const { unsteady } = steadyIn(window);
    const end = Number.isFinite(window.to) ? "window" : "run";
    return unsteady === undefined ? null : `not steady: ${formatUnsteady(unsteady, scenario, end)}`;
  }
  if (!metric.startsWith("dissemination.") || spread?.account === undefined) return null;
  if (found.value === null) return whyUntimed(spread);
  return "censored" in found ? null : formatUndecided([spread.account]);
}

/** Why updates were published and none of them has a time; null if the account does not tell. */
export function whyUntimed({ published, account }: DisseminationMeasurement): string | null {
  if (published === 0 || account === undefined) return null;
  if (account.lastDue !== null)
    return `still under way when the run ended; \`duration: ${Math.floor(account.lastDue / second) + 1} s\` would decide it`;
  return account.done > 0 && account.missed === 0
    ? "published before the other nodes started, so there is no time to measure; publish later (`at`)"
    : null;
}
