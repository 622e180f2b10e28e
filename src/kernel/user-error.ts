/** One or more mistakes of the user, each reported in one line without a stack trace. */
export class UserError extends Error {
  override readonly name: string = "UserError";
  readonly lines: readonly string[];

  constructor(...lines: readonly string[]) {
    super(lines.join("\n"));
    // File names may contain line breaks.
    this.lines = lines.map((line) => line.replace(/[\r\n\u2028\u2029]\s*/gu, " "));
  }
}

/** The operating system refused a valid request: no space, no memory, no permission. Reported like a `UserError`. */
export class SystemError extends UserError {
  override readonly name = "SystemError";
}
