import { orNull } from "../../kernel/or-null.ts";
import { UserError } from "../../kernel/user-error.ts";

/** Cloning an error would lose its name and its own fields, such as `code`. */
export interface SentError {
  readonly kind: number;
  readonly message: string;
  readonly name: string;
  readonly stack: string;
  readonly fields: object;
  readonly cause: SentError | undefined;
}

const kinds = [UserError, TypeError, RangeError, SyntaxError, ReferenceError];

/** `depth` limits the chain of causes, which may be a cycle. */
export function sendableError(thrown: unknown, depth = 8): SentError {
  const { name = "Error", message = String(thrown), stack, cause } = Object(thrown);
  const fields = Object.entries(typeof thrown === "object" ? { ...thrown, code: Object(thrown).code } : {});
  return {
    kind: kinds.findIndex((kind) => thrown instanceof kind),
    message: String(message),
    name: String(name),
    stack,
    fields: Object.fromEntries(fields.filter(([, value]) => value !== undefined && isCloneable(value))),
    cause: cause instanceof Error && depth > 0 ? sendableError(cause, depth - 1) : undefined,
  };
}

export function receivedError({ kind, message, name, stack, fields, cause }: SentError): Error {
  const error = Object.assign(new (kinds[kind] ?? Error)(message), { stack }, fields);
  return Object.assign(error, error.name !== name && { name }, cause && { cause: receivedError(cause) });
}

function isCloneable(value: unknown): boolean {
  return orNull(() => structuredClone({ value })) !== null;
}
