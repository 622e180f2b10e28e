/** A violated invariant: a bug in gossipsim, not a mistake in its input. */
export class InvariantError extends Error {
  override name = "InvariantError";
}

/** Always on. Pass the message as a function where building it costs something. */
export function assert(condition: boolean, message: string | (() => string)): asserts condition {
  if (!condition) throw new InvariantError(typeof message === "string" ? message : message());
}

/**
 * Returns an element or entry that must exist, since the program itself has added it. Throws `InvariantError` when
 * there is none.
 */
export function assertDefined<Value>(value: Value | undefined): Value {
  if (value === undefined) throw new InvariantError("a value is missing that must exist");
  return value;
}

/** Returns a value that cannot be null in this state. Throws `InvariantError` when it is. */
export function notNull<Value>(value: Value | null): Value {
  if (value === null) throw new InvariantError("a value is null that cannot be null here");
  return value;
}
