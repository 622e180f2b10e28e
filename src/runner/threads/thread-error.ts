import { SystemError, UserError } from "../../kernel/user-error.ts";

/** A `UserError` on its way to another thread, where its class would be lost. */
interface SentUserError {
  readonly userError: readonly string[];
  readonly isSystemError: boolean;
}

/** What to send or throw to another thread instead of the error. */
export function toThread(error: unknown): unknown {
  if (!(error instanceof UserError)) return error;
  return { userError: error.lines, isSystemError: error instanceof SystemError } satisfies SentUserError;
}

/** The error that was given to `toThread`. */
export function fromThread(error: unknown): unknown {
  if (typeof error !== "object" || error === null || !("userError" in error)) return error;
  const { userError, isSystemError } = error as SentUserError;
  return isSystemError ? new SystemError(...userError) : new UserError(...userError);
}
