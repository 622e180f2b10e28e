import type { Time } from "../../kernel/time.ts";
import type { Probe } from "../../simulation/trace.ts";
import type { TracedInfo, TracedMessage } from "../../simulation/traced.ts";
import { everything, type Part } from "../metrics/part.ts";
import { ratioOf } from "../stats/statistics.ts";
import { KeyGroups } from "./key-group.ts";
import type { KeyClasses } from "./measured-keys.ts";

/** Counts how many copies of the measured keys nodes receive for each copy that is new to them. */
export class CopiesProbe implements Probe {
  readonly borrowsMessages = true;
  readonly #part: Part;
  readonly #isMeasured: KeyGroups<boolean>;
  /** Whether the copies of all keys are counted for as long as the user has published no key. */
  readonly #fallsBack: boolean;
  #measured = 0;
  #all = 0;
  #isAnyPublished = false;
  /** The number of measured infos in the message that is being received. */
  #arriving = 0;

  constructor(keys: KeyClasses, part: Part) {
    const hasOwnKeys = part.hasKey !== everything.hasKey;
    this.#part = part;
    this.#isMeasured = new KeyGroups(hasOwnKeys ? part.hasKey : keys.isMeasured);
    this.#fallsBack = !hasOwnKeys && keys.selection === "users if any";
  }

  messageReceived(_: Time, __: number, message: TracedMessage): void {
    this.#arriving = 0;
    if (!this.#isAnyPublished) return;
    for (let place = message.infoCount - 1; place >= 0; place--)
      if (this.#isMeasured.inMessage(message, place)) this.#arriving++;
  }

  combined(time: Time, node: number, received: number): void {
    const { from, to, hasNode } = this.#part;
    if (time < from || time >= to || !hasNode(node)) return;
    // A value in fragments is in several messages, but is taken in only with the last.
    this.#measured += Math.min(this.#arriving, received);
    this.#arriving = 0;
    this.#all += received;
  }

  stored(_: Time, __: number, info: TracedInfo): void {
    this.#isAnyPublished ||= this.#isMeasured.of(info);
  }

  /** The copies per first arrival, if any. Accepted infos would overcount: a store retakes a value over fewer hops. */
  measurement(firstArrivals: number): number | null {
    return ratioOf(this.#fallsBack && !this.#isAnyPublished ? this.#all : this.#measured, firstArrivals);
  }
}
