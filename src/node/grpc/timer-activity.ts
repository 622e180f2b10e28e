import { Activity, type Loops } from "../../gossip/environment.ts";

/** The gRPC stream on which an activity sends. */
export interface GrpcSink {
  /** It accepts no message now. */
  readonly isBlocked: boolean;
  /** Calls back once, when it accepts messages again. */
  whenFree(callback: () => void): void;
  /** Ends the stream because one of its loops has thrown. */
  fail(error: unknown): void;
}

/** A loop that runs on the event loop of the process. */
export class TimerActivity extends Activity {
  readonly #outlet: GrpcSink | null;
  readonly #failed: (error: unknown) => void;
  #timer: NodeJS.Timeout | null = null;

  /** `outlet` is null for a loop that sends on no stream. `failed` gets what such a loop throws. */
  constructor(owner: Loops, outlet: GrpcSink | null, failed: (error: unknown) => void) {
    super(owner);
    this.#outlet = outlet;
    this.#failed = failed;
  }

  wake(): void {
    setImmediate(() => this.#runWhenFree());
  }

  setTimer(delay: number): void {
    this.clearTimer();
    // Never early: what expires after this delay must have expired.
    const milliseconds = Math.ceil(delay / 1e6);
    this.#timer = setTimeout(() => this.signal(), Math.min(milliseconds, maxTimeout));
  }

  clearTimer(): void {
    if (this.#timer !== null) clearTimeout(this.#timer);
    this.#timer = null;
  }

  #runWhenFree(): void {
    if (this.#outlet?.isBlocked) {
      this.#outlet.whenFree(() => this.#runWhenFree());
      return;
    }
    try {
      this.run();
    } catch (error) {
      if (this.#outlet === null) this.#failed(error);
      else this.#outlet.fail(error);
    }
  }
}

/** The longest timeout of Node.js, 25 days in milliseconds; none of gossip's is longer. */
const maxTimeout = 2 ** 31 - 1;
