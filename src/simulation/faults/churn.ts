import { exponential } from "../../kernel/distributions.ts";
import type { Random } from "../../kernel/random.ts";
import type { Duration, Time } from "../../kernel/time.ts";
import type { Fault } from "../../scenario/faults/settings.ts";
import { draw } from "../draw.ts";

/**
 * Outages that come as a Poisson process. Each calls `takeDown` with the downtime. The caller chooses the node, if one
 * is left. `at` arranges for an action at a time. Returns a function that extends the churn until a later time.
 */
export function scheduleChurn(
  fault: Fault & { kind: "churn" },
  random: Random,
  at: (time: Time, action: () => void) => void,
  takeDown: (down: Duration) => void,
): (until: Time) => void {
  const gaps = random.fork("gaps");
  const downs = random.fork("down");
  const after = (time: Time): Time => time + Math.max(1, Math.round(fault.every * exponential(gaps)));
  const strike = (): void => takeDown(Math.max(1, draw(downs, fault.down, Number.MAX_SAFE_INTEGER)));
  let moment = fault.at;
  const next = (): void => {
    moment = after(moment);
    if (moment >= fault.until) return;
    at(moment, () => {
      strike();
      next();
    });
  };
  next();
  return (until) => {
    for (; moment <= until; moment = after(moment)) at(moment, strike);
  };
}
