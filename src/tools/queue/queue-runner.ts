import { randomUUID } from "node:crypto";
import { setImmediate as nextTurn, setTimeout as sleep } from "node:timers/promises";
import { UserError } from "../../kernel/user-error.ts";
import { countOf } from "../../kernel/words.ts";
import { engineVersion } from "../../runner/jobs/engine-version.ts";
import type { SweepJob, SweepRunner } from "../../runner/jobs/sweep-runner.ts";
import type { OnProgress, RunSummary } from "../../runner/threads/simulator.ts";
import { connectQueue, load, type QueueConnection, untilReady } from "./connect.ts";
import type { Participant, QueuedRun } from "./messages.ts";
import { stayPresent } from "./presence.ts";
import type { QueueAddress } from "./queue-address.ts";
import { formatRefusal, isRefusal } from "./refusals.ts";
import { jobIdOf, keepRun, queueName, queueOptions } from "./run-queue.ts";
import { runStateOf } from "./run-state.ts";
import { ScenarioStore } from "./scenario-store.ts";
import type { SignedMessage, Signer } from "./signature.ts";

export interface QueueRunnerOptions {
  /** Name of the study, for the warnings of workers that cannot do its runs. */
  readonly study: string;
  readonly signer: Signer;
  /** Gets a line when the server is lost or back, or no worker can do the runs. */
  readonly warn: (text: string) => void;
}

/**
 * Has the runs of a sweep done by `gossipsim worker` on any number of machines. Results from earlier sweeps are used;
 * runs that the server has lost are requested again. `close` leaves requested runs to the workers. Rejects with
 * `UserError` when the server cannot be reached; if it is lost later, the runner waits for it.
 */
export async function queueRunner(
  address: QueueAddress,
  { study, signer, warn }: QueueRunnerOptions,
): Promise<SweepRunner> {
  const { Queue } = await load(() => import("bullmq"));
  const connection = await connectQueue(address, warn);
  const { redis } = connection;
  const queue = new Queue<SignedMessage>(queueName(), queueOptions(redis));
  queue.on("error", connection.refusals.note);
  await untilReady(queue, connection, address);
  const scenarios = new ScenarioStore(redis);
  const withdraw = announce(connection, study, address.shown, warn);
  const waiting = new Set<WaitingRun>();
  let checking = false;
  let closed = false;

  /** Checks on a run once: requests it, or takes its result. */
  const check = async (run: WaitingRun): Promise<void> => {
    const id = jobIdOf(run.job.key);
    const found = await queue.getJob(id);
    const state = found === undefined ? ({ kind: "absent" } as const) : runStateOf(found, signer);
    const isStale = run.askedAt === null && (found?.timestamp ?? 0) < (run.job.notBefore ?? 0);
    if (state.kind === "done" && !isStale) {
      keepRun(redis, id).catch(connection.refusals.note);
      return run.resolve(state.summary);
    }
    if (state.kind === "failed" && run.askedAt !== null) return run.reject(state.error);
    if (state.kind === "under way" && run.askedAt !== null && performance.now() - run.askedAt < renewal) {
      if (state.progress !== null) run.onProgress(state.progress.time, state.progress.membership);
      return;
    }
    await scenarios.put(run.job.scenario);
    if (state.kind !== "under way") {
      // A run that is stale, or failed before this sweep asked for it, gets another try.
      await found?.remove();
      const request: QueuedRun = { scenario: scenarios.hashOf(run.job.scenario), seed: run.job.seed };
      await queue.add("run", signer.sign("request", id, request), { jobId: id });
    }
    await keepRun(redis, id);
    run.askedAt = performance.now();
  };

  const tryToCheck = async (run: WaitingRun): Promise<void> => {
    try {
      await check(run);
      run.failures = 0;
    } catch (error) {
      // A lost connection, or a conflict with another sweep: the next check will tell.
      if (++run.failures < maxFailures) return;
      run.reject(isRefusal(error) ? new UserError(formatRefusal(error, address)) : (error as Error));
    }
  };

  const checkAll = async (): Promise<void> => {
    checking = true;
    // Runs that are requested together are checked together.
    await nextTurn();
    while (waiting.size > 0 && !closed) {
      const startedAt = performance.now();
      await Promise.all([...waiting].map(tryToCheck));
      // Spend at most a fifth of the time on checks, so as not to overload a busy server.
      const pause = Math.min(Math.max(minPause, 4 * (performance.now() - startedAt)), maxPause);
      await sleep(pause);
    }
    checking = false;
  };

  return {
    width: 1000,
    async run(job, onProgress) {
      if (closed) throw closedError();
      const { promise, resolve, reject } = Promise.withResolvers<RunSummary>();
      const run: WaitingRun = { job, askedAt: null, failures: 0, onProgress, resolve, reject };
      waiting.add(run);
      if (!checking) void checkAll();
      return promise.finally(() => waiting.delete(run));
    },
    async close() {
      closed = true;
      for (const run of waiting) run.reject(closedError());
      await withdraw();
      connection.close();
    },
  };
}

/** Milliseconds between two checks. */
const minPause = 250;
const maxPause = 2000;
/** Milliseconds after which a waiting request is renewed, so that it does not expire. */
const renewal = 3_600_000;
/** Consecutive checks that may fail. */
const maxFailures = 10;

interface WaitingRun {
  readonly job: SweepJob;
  /** When this sweep last requested it, or joined or renewed a request; null: not yet. */
  askedAt: number | null;
  /** Consecutive checks that have failed. */
  failures: number;
  readonly onProgress: OnProgress;
  readonly resolve: (summary: RunSummary) => void;
  readonly reject: (error: Error) => void;
}

function closedError(): Error {
  return new Error("the sweep was closed");
}

/** Announces a sweep to the workers, and warns when none of them can do its runs. */
function announce(connection: QueueConnection, study: string, shown: string, warn: (text: string) => void) {
  const me: Participant = { id: randomUUID(), name: study, engine: engineVersion() };
  let reported: string | null = null;
  let heartbeats = 0;
  return stayPresent(connection, "studies", me, (workers) => {
    const warning = missingWorkers(workers, me.engine, shown);
    // Workers may be about to start: do not warn at the first heartbeat.
    if (heartbeats++ > 0 && warning !== null && warning !== reported) warn(warning);
    if (heartbeats > 1) reported = warning;
  });
}

function missingWorkers(workers: readonly Participant[], engine: string, shown: string): string | null {
  if (workers.some((worker) => worker.engine === engine)) return null;
  if (workers.length === 0) {
    return `no worker is connected to ${shown}; "gossipsim worker --queue ${shown}" starts one, on any machine`;
  }
  const versions = [...new Set(workers.map((worker) => worker.engine))].sort().join(", ");
  const count = countOf(workers.length, "worker");
  return `${count} of another version (${versions}) connected, none of this (${engine}): runs wait for workers of exactly the same version`;
}
