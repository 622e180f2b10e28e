import { exitCode } from "./exit-code.ts";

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
