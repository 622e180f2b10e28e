import type { QueueAddress } from "./queue-address.ts";

/** Whether the server answered with an error, as opposed to not at all. */
export function isRefusal(error: unknown): error is Error {
  return error instanceof Error && error.name === "ReplyError";
}

/** A replica answers so, as does a primary after a failover. Errors of scripts have other words before it. */
export function isReadOnly({ message }: Error): boolean {
  return message.includes("READONLY");
}

/** One line, safe for a terminal. */
export function formatRefusal(error: Error, { shown, password }: QueueAddress): string {
  const said = password === null ? error.message : error.message.replaceAll(password, "***");
  const reason = said.replace(/ script: .*/s, "").replace(/\p{C}/gu, " ");
  return `the queue at ${shown} refuses: ${reason.slice(0, 200)}`;
}

/** A server that goes on refusing is asked again within this many milliseconds. */
const recurrence = 15_000;
/** A server can make up any number of kinds. */
const maxKinds = 10;

/** Reports each kind of refusal once, since commands are repeated for as long as the server refuses them. */
export class Refusals {
  readonly #address: QueueAddress;
  readonly #warn: (text: string) => void;
  readonly #kinds = new Set<string>();
  #last: { readonly words: string; readonly at: number } | null = null;

  constructor(address: QueueAddress, warn: (text: string) => void) {
    this.#address = address;
    this.#warn = warn;
  }

  /** Takes any error of a command. Those of a lost connection are ignored: the connection reports that itself. */
  readonly note = (error: unknown): void => {
    if (!isRefusal(error)) return;
    const words = formatRefusal(error, this.#address);
    this.#last = { words, at: performance.now() };
    const kind = isReadOnly(error) ? "READONLY" : (/^(?!ERR )[A-Z]+\b/.exec(error.message)?.[0] ?? words);
    if (this.#kinds.has(kind) || this.#kinds.size === maxKinds) return;
    this.#kinds.add(kind);
    this.#warn(isReadOnly(error) ? `${words} Reconnecting until this address leads to the primary.` : words);
  };

  /** The server has done what it was asked to. */
  over(): void {
    this.#last = null;
  }

  /** The refusal that still holds, in words; null if there is none. */
  get current(): string | null {
    return this.#last !== null && performance.now() - this.#last.at < recurrence ? this.#last.words : null;
  }
}
