import { SystemError, UserError } from "../files/user-error.ts";
import { ArenaFullError } from "../gossip/records/arena.ts";

/** A `UserError` on its way to another thread, where its class would be lost. */
interface SentUserError {
  readonly userError: readonly string[];
  readonly isSystemError: boolean;
}

const advice = "messages pile up in an overloaded cluster, so try fewer nodes or a shorter duration";

/** What to send or throw to another thread instead of the error. A full arena is a limit of the program, not a defect, and is reported in one line. */
export function toThread(error: unknown): unknown {
  if (error instanceof ArenaFullError) return toThread(new SystemError(`out of memory: ${error.message}; ${advice}`));
  if (!(error instanceof UserError)) return error;
  return { userError: error.lines, isSystemError: error instanceof SystemError } satisfies SentUserError;
}

/** The error that was given to `toThread`. */
export function fromThread(error: unknown): unknown {
  if (typeof error !== "object" || error === null || !("userError" in error)) return error;
  const { userError, isSystemError } = error as SentUserError;
  return isSystemError ? new SystemError(...userError) : new UserError(...userError);
}
