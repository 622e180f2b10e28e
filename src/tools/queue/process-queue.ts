import { randomUUID } from "node:crypto";
import { hostname } from "node:os";
import { aborted } from "node:util";
import type { Job, Worker } from "bullmq";
import type { Redis } from "ioredis";
import { formatDuration } from "../../kernel/units.ts";
import { UserError } from "../../kernel/user-error.ts";
import { countOf } from "../../kernel/words.ts";
import { formatMetric } from "../../report/format.ts";
import { engineVersion } from "../../runner/jobs/engine-version.ts";
import { runKeys } from "../../runner/jobs/run-key.ts";
import type { Io } from "../../runner/terminal/io.ts";
import { createStatusLine } from "../../runner/terminal/status-line.ts";
import type { Simulator } from "../../runner/threads/simulator.ts";
import { isProgram } from "../../scenario/protocol/settings.ts";
import { connectQueue, load, type QueueConnection, untilReady } from "./connect.ts";
import type { Participant, RunOutcome, RunProgress } from "./messages.ts";
import { stayPresent } from "./presence.ts";
import type { QueueAddress } from "./queue-address.ts";
import { jobIdOf, keepQueue, keepRun, keepSeconds, prefix, queueName, workerOptions } from "./run-queue.ts";
import { openRequest } from "./run-state.ts";
import { ScenarioStore } from "./scenario-store.ts";
import { type SignedMessage, type Signer, signedMessage } from "./signature.ts";

export interface WorkerOptions {
  readonly address: QueueAddress;
  readonly signer: Signer;
  /** Parallel runs. */
  readonly jobs: number;
  /** Milliseconds without a run after which the worker ends; null: never. */
  readonly idle: number | null;
  /** Milliseconds after which a run is ended and fails. */
  readonly maxRunTime: number;
}

/**
 * Processes the runs of a queue until it is interrupted or idle. An interrupt returns the runs under way to the queue
 * for other workers. Rejects with `UserError` when the server cannot be reached, or when the worker is idle because the
 * server refuses its commands. A lost server is waited for.
 */
export async function processQueue(options: WorkerOptions, simulator: Simulator, io: Io): Promise<void> {
  const { address, signer, jobs, idle } = options;
  const { Worker, WaitingError } = await load(() => import("bullmq"));
  const tally = createWorkerProgress(io);
  const connection = await connectQueue(address, tally.say);
  const { redis, refusals } = connection;
  const scenarios = new ScenarioStore(redis);
  const results = new SavedResults(redis, signer);
  const rest = idleTimer(idle);
  const { interrupted } = io;

  /** Returns the run to the queue; without a connection the server does so itself when our lock on it expires. */
  const giveBack = async (job: Job, token: string | undefined): Promise<never> => {
    if (connection.isThere()) await job.moveToWait(token).catch(() => {});
    throw new WaitingError();
  };

  const work = async (job: Job, token?: string): Promise<SignedMessage> => {
    const { id = "" } = job;
    const signed = (outcome: RunOutcome) => signer.sign("result", id, outcome);
    // It may have arrived after the interrupt.
    if (interrupted.aborted) return giveBack(job, token);
    rest.over();
    refusals.over();
    keepRun(redis, id).catch(refusals.note);
    tally.begin();
    try {
      await connection.settled();
      const saved = await results.find(id);
      if (saved !== null) {
        tally.end(null);
        return saved;
      }
      interrupted.throwIfAborted();
      const outcome = await answer(job, { scenarios, simulator, ...options });
      tally.end(outcome.kind === "gone" ? "returned" : outcome.kind);
      const result = signed(outcome);
      if (outcome.kind === "done") results.save(id, result).catch(refusals.note);
      return result;
    } catch (error) {
      tally.end(interrupted.aborted ? "returned" : "failed");
      return interrupted.aborted ? await giveBack(job, token) : signed(failure(error));
    } finally {
      rest.begin();
    }
  };

  const worker = new Worker(queueName(), work, { ...workerOptions(redis), concurrency: jobs });
  // Runs that are lost with the connection go to other workers.
  worker.on("error", refusals.note);
  worker.on(
    "completed",
    ({ id = "" }) => void Promise.all([results.drop(id), keepRun(redis, id), keepQueue(redis)]).catch(refusals.note),
  );
  await untilReady(worker, connection, address);
  io.err(`gossipsim ${engineVersion()} processes runs from ${address.shown} on ${countOf(jobs, "thread")}\n`);
  const withdraw = announce(connection, tally);
  rest.begin();
  try {
    await Promise.race([worker.run(), rest.ended, aborted(interrupted, worker)]);
  } finally {
    rest.over();
    if (interrupted.aborted) {
      await worker.pause(true);
      await simulator.close();
    }
    await withdraw();
    await leave(worker, connection);
    tally.close();
  }
  const refusal = refusals.current;
  if (refusal !== null && !interrupted.aborted) throw new UserError(`worker: gave up, because ${refusal}`);
}

interface WorkerParts extends Pick<WorkerOptions, "signer" | "maxRunTime"> {
  readonly scenarios: ScenarioStore;
  readonly simulator: Simulator;
}

/** Does a run. Rejects with its error. */
async function answer(job: Job, { scenarios, simulator, signer, maxRunTime }: WorkerParts): Promise<RunOutcome> {
  const { scenario: hash, seed } = openRequest(job, signer);
  const scenario = await scenarios.get(hash);
  if (scenario === null) return { kind: "gone" };
  // A result must not be stored under the key of another run.
  const cause = isProgram(scenario.protocol) ? "; a program needs the same packages on every worker" : "";
  if (jobIdOf(runKeys(scenario)(seed)) !== job.id)
    throw new UserError(`the job in the queue does not match its id${cause}`);
  const limit = AbortSignal.timeout(maxRunTime);
  try {
    const summary = await simulator.summarize({ scenario, seed, wire: "counted" }, progressOf(job), limit);
    return { kind: "done", summary };
  } catch (error) {
    if (!limit.aborted) throw error;
    throw new UserError(`ended after ${formatDuration(maxRunTime * 1e6)}, the limit of this worker (--max-run-time)`);
  }
}

/** Milliseconds between progress messages. */
const progressInterval = 2000;

function progressOf(job: Job): (time: number, membership: number) => void {
  let reportedAt = performance.now();
  return (time, membership) => {
    if (performance.now() - reportedAt < progressInterval) return;
    reportedAt = performance.now();
    // Progress is only for display, so errors do not matter.
    job.updateProgress({ time, membership } satisfies RunProgress).catch(() => {});
  };
}

function failure(error: unknown): RunOutcome {
  if (error instanceof UserError) return { kind: "failed", message: error.lines.join("; "), stack: null };
  const { name, message, stack } = error instanceof Error ? error : new Error(String(error));
  return { kind: "failed", message: message || name, stack: stack || message || name };
}

/** `ended` resolves when no run has been active for this many milliseconds. */
function idleTimer(milliseconds: number | null) {
  let underWay = 0;
  let timer: NodeJS.Timeout | undefined;
  const { promise: ended, resolve: end } = Promise.withResolvers<void>();
  return {
    ended,
    begin() {
      underWay = Math.max(0, underWay - 1);
      if (underWay === 0 && milliseconds !== null) timer = setTimeout(end, milliseconds);
    },
    over() {
      underWay++;
      clearTimeout(timer);
    },
  };
}

/**
 * Versions of which a worker says that studies wait for them: anybody who can write to the server can make up any
 * number.
 */
const maxWarnings = 5;

/** Announces this worker, and warns once for each other version that studies wait for. */
function announce(connection: QueueConnection, { say }: QueueProgress): () => Promise<void> {
  const me: Participant = { id: randomUUID(), name: hostname(), engine: engineVersion() };
  const warned = new Set<string>();
  return stayPresent(connection, "workers", me, (studies) => {
    for (const { name, engine } of studies) {
      if (engine === me.engine || warned.has(engine) || warned.size === maxWarnings) continue;
      warned.add(engine);
      const study = JSON.stringify(name);
      say(
        `the study ${study} waits for gossipsim ${engine}, and this is ${me.engine}; its runs are left to other workers`,
      );
    }
  });
}

/** Milliseconds to wait for an orderly disconnect. */
const leaveTimeoutMs = 5000;

/** Ends the connections, also when the server is lost or does not answer. */
async function leave(worker: Worker, connection: QueueConnection): Promise<void> {
  const tooLate = Promise.withResolvers<void>();
  using _timer = setTimeout(tooLate.resolve, leaveTimeoutMs);
  await Promise.race([worker.close(!connection.isThere()), tooLate.promise]);
  connection.close();
}

/**
 * Keeps a result until BullMQ has accepted it. A worker's lock expires during an outage, so BullMQ refuses its result
 * and hands the run out again. Whoever gets it then finds the result here.
 */
export class SavedResults {
  readonly #redis: Redis;
  readonly #signer: Signer;

  constructor(redis: Redis, signer: Signer) {
    this.#redis = redis;
    this.#signer = signer;
  }

  async save(jobId: string, result: SignedMessage): Promise<void> {
    await this.#redis.set(keyOf(jobId), JSON.stringify(result), "EX", keepSeconds);
  }

  /** Null if there is none that can be read and trusted. */
  async find(jobId: string): Promise<SignedMessage | null> {
    try {
      const result = signedMessage.parse(JSON.parse((await this.#redis.get(keyOf(jobId))) ?? ""));
      return this.#signer.open("result", jobId, result) === null ? null : result;
    } catch {
      return null;
    }
  }

  async drop(jobId: string): Promise<void> {
    await this.#redis.del(keyOf(jobId));
  }
}

function keyOf(jobId: string): string {
  return `${prefix}:${queueName()}:saved-${jobId}`;
}

/** Shows what a worker does: a line at the bottom of a terminal, and a summary at the end. */
interface QueueProgress {
  begin(): void;
  /** Null for a run that had been done already. */
  end(how: keyof Counts | null): void;
  /** Prints a line about something else. */
  readonly say: (text: string) => void;
  /** Prints the summary. */
  close(): void;
}

interface Counts {
  done: number;
  failed: number;
  returned: number;
}

function createWorkerProgress(io: Io): QueueProgress {
  const startedAt = io.now();
  const counts: Counts = { done: 0, failed: 0, returned: 0 };
  let underWay = 0;
  const { show, clear } = createStatusLine(io);
  const draw = (): void => {
    if (io.terminalWidth() !== null) show(`${formatCounts(counts)}, ${underWay} under way`);
  };
  return {
    begin() {
      underWay++;
      draw();
    },
    end(how) {
      underWay--;
      if (how !== null) counts[how]++;
      draw();
    },
    say(text) {
      clear();
      io.err(`gossipsim: ${text}\n`);
    },
    close() {
      clear();
      const time = formatMetric(Math.round((io.now() - startedAt) / 1000) * 1e9, "ns");
      io.err(`${formatCounts(counts)} in ${time}\n`);
    },
  };
}

function formatCounts({ done, failed, returned }: Counts): string {
  const others = [...(failed === 0 ? [] : [`${failed} failed`]), ...(returned === 0 ? [] : [`${returned} returned`])];
  return [`${countOf(done, "run")} done`, ...others].join(", ");
}
