import type { Time } from "../../kernel/time.ts";
import type { Cancellable } from "../protocol.ts";
import type { MemberContext } from "./context.ts";
import { type SuspicionBounds, suspicionBounds, suspicionTimeout } from "./scaling.ts";

/** One node's suspicion of one member, which expires sooner the more other accusers confirm it. */
export class Suspicion {
  readonly #context: MemberContext;
  readonly #bounds: SuspicionBounds;
  readonly #since: Time;
  /** The first is no confirmation. */
  readonly #accusers: number[];
  readonly #expire: () => void;
  #timer: Cancellable;

  constructor(context: MemberContext, accuser: number, expire: () => void) {
    this.#context = context;
    this.#bounds = suspicionBounds(context.options, context.members.length);
    this.#since = context.host.now();
    this.#accusers = [accuser];
    this.#expire = expire;
    this.#timer = this.#startTimer();
  }

  /** Whether the accusation counts, and is therefore worth passing on. */
  confirm(accuser: number): boolean {
    if (this.#accusers.length > this.#bounds.expected || this.#accusers.includes(accuser)) return false;
    this.#accusers.push(accuser);
    this.#timer.cancel();
    this.#timer = this.#startTimer();
    return true;
  }

  cancel(): void {
    this.#timer.cancel();
  }

  #startTimer(): Cancellable {
    const end = this.#since + suspicionTimeout(this.#bounds, this.#accusers.length - 1);
    return this.#context.host.after(Math.max(0, end - this.#context.host.now()), this.#expire);
  }
}
