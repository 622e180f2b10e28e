/** Exit codes of the program. When several apply, the greatest wins. docs/commands.md lists them. */
export const exitCode = {
  ok: 0,
  /** An expectation was violated, or a run differs from its baseline. */
  violated: 1,
  userError: 2,
  internalError: 3,
  /** The operating system refused: no space, no memory, no permission. */
  systemError: 4,
  interrupted: 130,
  /** Standard output was closed before the command had its result, as after SIGPIPE. */
  closedPipe: 141,
  terminated: 143,
} as const;

/** Why the program ends early, and its exit code. */
export class Interrupt extends Error {
  override readonly name = "Interrupt";
  readonly exitCode: number;

  constructor(reason: string, code: number) {
    super(reason);
    this.exitCode = code;
  }
}

/** After Ctrl-C or SIGTERM, but not when nobody reads the output any more, or a watched file has changed. */
export function wantsPartialResults({ reason }: AbortSignal): boolean {
  return reason instanceof Interrupt && reason.exitCode !== exitCode.closedPipe;
}
