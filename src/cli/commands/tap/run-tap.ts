import { existsSync } from "node:fs";
import { join, resolve } from "node:path";
import { clusterSummary } from "../../../cockroach/cluster-report/terminal.ts";
import type { Duration } from "../../../kernel/time.ts";
import { exactDuration } from "../../../kernel/units.ts";
import { UserError } from "../../../kernel/user-error.ts";
import { Tap } from "../../../node/grpc/tap.ts";
import { readClientIdentity } from "../../../node/process/certificates.ts";
import { exitCode } from "../../../runner/terminal/exit-code.ts";
import type { Io } from "../../../runner/terminal/io.ts";
import { TapRecorder } from "./tap-recorder.ts";
import { scenarioFile, writeTapped } from "./tapped-files.ts";

export interface TapRequest {
  readonly address: string;
  readonly duration: Duration;
  /** The folder for scenario, trace and summary; null: none is written. */
  readonly out: string | null;
  /** Print each info as a line of JSON, and no summary. */
  readonly json: boolean;
  readonly force: boolean;
  /** The folder with a client's certificates; null: without TLS. */
  readonly certificates: string | null;
  /** Whose certificate to use; null: that of root, or else of node. */
  readonly user: string | null;
}

/**
 * Listens to a node of a running cluster, then writes a recording and a scenario of the cluster. An interruption ends
 * it early and keeps the results so far. Throws `UserError` if no node responds.
 */
export async function runTap(request: TapRequest, io: Io): Promise<number> {
  const { address, duration, out, json, force, certificates } = request;
  const identity = certificates === null ? null : readClientIdentity(certificates, request.user, io.cwd);
  if (out !== null && !force && existsSync(resolve(io.cwd, out, scenarioFile)))
    throw new UserError(`${join(out, scenarioFile)} exists already; --force overwrites it`);

  const recorder = new TapRecorder(json ? io.out : null);
  const pauses = new WatchedPauses();
  let problem: string | null = null;
  const end = new ListeningEnd(duration, io.interrupted);
  const tap = new Tap(address, {
    identity,
    heard(infos, isFirst) {
      try {
        recorder.add(infos, isFirst);
      } catch (error) {
        end.fail(error);
      }
    },
    state(now) {
      problem = now;
      const listens = `listening to ${address} for ${exactDuration(duration)}; Ctrl-C ends it earlier`;
      io.err(now === null ? `${listens}\n` : `waiting for ${address}: ${now}\n`);
    },
  });
  await end.reached.finally(() => tap.close());
  pauses.stop();
  if (recorder.count === 0) throw new UserError(`${address}: heard nothing (${problem ?? "the node has no infos"})`);

  const cluster = recorder.observer.cluster();
  if (!json) io.out(clusterSummary(cluster) + recorder.delayText());
  if (pauses.warning !== "") io.err(`${pauses.warning}\n`);
  if (out !== null) writeTapped({ out, address, cluster, trace: recorder.trace, warning: pauses.warning }, io);
  return exitCode.ok;
}

/** Resolves when to stop listening: after the given time, at an interruption, or when printing fails. */
class ListeningEnd {
  readonly reached: Promise<void>;
  fail: (error: unknown) => void = () => {};

  constructor(duration: Duration, interrupted: AbortSignal) {
    this.reached = new Promise<void>((resolve, reject) => {
      const timer = setTimeout(resolve, duration / 1e6);
      const end = () => {
        clearTimeout(timer);
        resolve();
      };
      if (interrupted.aborted) end();
      else interrupted.addEventListener("abort", end, { once: true });
      this.fail = (error) => {
        clearTimeout(timer);
        reject(error);
      };
    });
  }
}

/**
 * Detects when the process does not read for a while, because it or the machine is busy, or the reader of its output is
 * slow. The tapped node then buffers some 90 kB, and beyond that keeps only the last version of each info.
 */
class WatchedPauses {
  readonly #timer: NodeJS.Timeout;
  #last = performance.now();
  #longest = 0;

  constructor() {
    this.#timer = setInterval(() => {
      const now = performance.now();
      const pause = now - this.#last - interval;
      this.#last = now;
      if (pause > tolerated) this.#longest = Math.max(this.#longest, pause);
    }, interval);
  }

  /** What may be missing; empty if there was no such pause. */
  get warning(): string {
    if (this.#longest === 0) return "";
    const seconds = (this.#longest / 1000).toFixed(1);
    return `nothing was read for ${seconds} s: updates that were replaced meanwhile may be missing`;
  }

  stop(): void {
    clearInterval(this.#timer);
  }
}

/** Milliseconds. */
const interval = 100;
const tolerated = 1000;
