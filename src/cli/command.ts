import type { Options } from "yargs";
import type { Io } from "../runner/terminal/io.ts";

/** A command of the program: its help, and the function that handles the parsed arguments. */
export interface Command {
  /** The command's name and positional arguments, in yargs' notation. */
  readonly usage: string;
  readonly summary: string;
  readonly positional: { readonly name: string; readonly describe: string } | null;
  readonly options: Readonly<Record<string, Options>>;
  /** Options whose value may be left out; it is then empty. */
  readonly valueOptional?: readonly string[];
  /** Examples of arguments, with what they do. */
  readonly examples: readonly (readonly [string, string])[];
  /** Checks the arguments at once; the action loads what it needs and gives the exit code. */
  readonly prepare: (given: Arguments) => (io: Io) => Promise<number>;
}

export function nameOf({ usage }: Command): string {
  return usage.replace(/ .*/, "");
}

/** The parsed arguments: options by their long names, positional arguments by theirs. */
export class Arguments {
  readonly #values: Readonly<Record<string, unknown>>;

  constructor(values: Readonly<Record<string, unknown>>) {
    this.#values = values;
  }

  flag(name: string): boolean {
    return this.#values[name] === true;
  }

  /** Undefined when it was not given. */
  text(name: string): string | undefined {
    return this.list(name)[0];
  }

  list(name: string): readonly string[] {
    const value = this.#values[name];
    return value === undefined ? [] : (Array.isArray(value) ? value : [value]).map(String);
  }
}
