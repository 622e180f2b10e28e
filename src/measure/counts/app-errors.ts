import type { Probe } from "../../simulation/trace.ts";

/** The exceptions in an application's callbacks that no `error` listener took. */
export interface AppErrors {
  readonly count: number;
  /** The first error of each name, such as `TypeError`, in order of time. `text` has its line, node and time. */
  readonly first: readonly { readonly name: string; readonly text: string }[];
}

/** The most names of errors that are kept, since an application can give each error a name of its own. */
const maxNames = 20;

export function appErrorsProbe(): Probe & { measurement(): AppErrors } {
  const first = new Map<string, string>();
  let count = 0;
  return {
    appFailed(name, describe) {
      count++;
      if (!first.has(name) && first.size < maxNames) first.set(name, describe());
    },
    measurement: () => ({ count, first: [...first].map(([name, text]) => ({ name, text })) }),
  };
}
