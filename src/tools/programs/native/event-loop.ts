// TLS and HTTP/2 finish their work in native immediates, which only the real event loop runs. So after a turn that leaves
// some, the loop turns on behalf of that process until none is left. No virtual time passes meanwhile.

import type { Resumable } from "../../../kernel/resumable.ts";
import type { NativeWork } from "../../../simulation/system.ts";

export const realImmediate = setImmediate;

/** Does the work, with one iteration of the real loop for each `yield`. */
export function driveOnLoop(work: Resumable): void {
  realImmediate(() => work.next().done || driveOnLoop(work));
}

const { getActiveResourcesInfo } = process;
const hasImmediates = () => getActiveResourcesInfo().includes("Immediate");

export function* runImmediates(): Resumable {
  while (hasImmediates()) yield;
}

export interface LoopUser {
  /** Does the work as a continuation of its last turn. */
  continueTurn(work: Resumable): Resumable;
}

/** Lends the loop to one process at a time, since an immediate does not say whose it is. */
export class SharedLoop implements NativeWork {
  #user: LoopUser | null = null;
  readonly #waiting: (() => void)[] = [];

  /** To be called after a turn that may have left immediates. */
  claim(user: LoopUser): void {
    if (hasImmediates()) this.#user = user;
  }

  /** One event may give turns to several processes. They keep their order. */
  mustWait(user: LoopUser): boolean {
    return this.#waiting.length > 0 || (this.#user !== null && this.#user !== user);
  }

  whenFree(action: () => void): void {
    if (!this.isPending()) action();
    else this.#waiting.push(action);
  }

  isPending(): boolean {
    return this.#user !== null || this.#waiting.length > 0;
  }

  *finish(): Resumable {
    while (this.isPending()) {
      if (this.#user === null) this.#waiting.shift()?.();
      else yield* this.#user.continueTurn(this.#release());
    }
  }

  *#release(): Resumable {
    yield* runImmediates();
    this.#user = null;
  }
}
