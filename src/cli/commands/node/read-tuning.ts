import { UserError } from "../../../kernel/user-error.ts";
import { isWholeOption, type TunedOptions, tuningOf } from "../../../node/process/protocol-options.ts";

/** The values of `--set`, as `tune` prints them. Throws `UserError`. */
export function readTuning(assignments: readonly string[], policy: string): TunedOptions {
  const entries = assignments.map((text) => {
    const [, name, value = ""] = /^protocol\.([^=]+)=(.*)$/.exec(text) ?? [];
    if (name === undefined) throw new UserError(`--set: expected protocol.NAME=VALUE, found ${JSON.stringify(text)}`);
    return [name, isWholeOption(name) && /^\d+$/.test(value) ? Number(value) : value];
  });
  try {
    return tuningOf(Object.fromEntries(entries), policy);
  } catch (error) {
    throw new UserError(`--set ${(error as Error).message}`);
  }
}
