import type {
  Activity,
  ClientStream,
  ClientStreamHandler,
  Environment,
  Loops,
  ServerStream,
} from "../../gossip/environment.ts";
import { type Stamp, stampOf } from "../../gossip/stamp.ts";
import { parseAddress } from "./address.ts";
import { type GrpcSink, TimerActivity } from "./timer-activity.ts";

export interface ProcessEnvironmentOptions {
  /** Uniform in [0, 1). */
  readonly uniform: () => number;
  /** Opens a stream that is also an `Outlet`. */
  readonly dial: (address: string, handler: ClientStreamHandler) => ClientStream & GrpcSink;
  /** Takes what a loop of the core throws, unless the loop belongs to a stream. */
  readonly failed: (error: unknown) => void;
}

/**
 * The environment of a core that runs in a process of its own: the machine's clocks, the timers of Node.js, and streams
 * over gRPC.
 */
export class ProcessEnvironment implements Environment {
  readonly #options: ProcessEnvironmentOptions;

  constructor(options: ProcessEnvironmentOptions) {
    this.#options = options;
  }

  wallTime(): Stamp {
    return stampOf(preciseTime());
  }

  elapsed(): number {
    return Math.round(performance.now() * 1e6);
  }

  uniform(): number {
    return this.#options.uniform();
  }

  activity(owner: Loops, stream: ClientStream | ServerStream | null): Activity {
    // All streams of the core are outlets, made by `dial` and by the service.
    return new TimerActivity(owner, stream as GrpcSink | null, this.#options.failed);
  }

  /** The system resolves names when they are dialled: here an address only has to be one. */
  resolves(address: string): boolean {
    return parseAddress(address) !== null;
  }

  dial(address: string, handler: ClientStreamHandler): ClientStream {
    return this.#options.dial(address, handler);
  }
}

/** From the monotonic clock to the wall clock. */
let clockOffset = 0n;

/**
 * Nanoseconds since 1970. `Date` has only milliseconds, within which writes on two nodes would have no order; the
 * monotonic clock fills them in.
 */
export function preciseTime(): bigint {
  const fine = process.hrtime.bigint();
  const coarse = BigInt(Date.now()) * 1_000_000n;
  const ahead = fine + clockOffset - coarse;
  if (ahead < 0n || ahead >= 1_000_000n) clockOffset = coarse - fine;
  return fine + clockOffset;
}
