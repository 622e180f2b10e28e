import { formatCount } from "../kernel/units.ts";
import { UserError } from "../kernel/user-error.ts";
import type { Scenario } from "../scenario/scenario.ts";
import type { RunOptions } from "../simulation/run.ts";

const abandoned = "abandoned after";

export function withinEventLimit(
  { maxEvents }: Scenario,
  onProgress: (time: number, membership: number) => void,
): NonNullable<RunOptions["onProgress"]> {
  if (maxEvents === undefined) return onProgress;
  return (time, membership, events) => {
    if (events > maxEvents) throw new UserError(`${abandoned} ${formatCount(maxEvents)} events`);
    onProgress(time, membership);
  };
}

/** By its message, which is all that crosses threads and queues. */
export function isAbandoned(error: unknown): boolean {
  return error instanceof UserError && saysAbandoned(error.message);
}

export function saysAbandoned(message: string): boolean {
  return message.startsWith(abandoned);
}
