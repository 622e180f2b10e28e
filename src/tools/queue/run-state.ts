import type { Job } from "bullmq";
import { UserError } from "../../kernel/user-error.ts";
import type { RunSummary } from "../../runner/threads/simulator.ts";
import { type QueuedRun, queuedRun, runOutcome, runProgress } from "./messages.ts";
import { keyVariable, type Signer } from "./signature.ts";

// Anybody who can write to the server of a queue may have written what is in a job.

/** The run that a job asks for. Throws `UserError`. */
export function openRequest(job: Pick<Job, "id" | "data">, signer: Signer): QueuedRun {
  const value = signer.open("request", job.id ?? "", job.data);
  if (value === null) throw new UserError(`the request is not signed with the ${keyVariable} of this worker`);
  const { success, data } = queuedRun.safeParse(value);
  if (!success) throw new UserError("the job in the queue is malformed");
  return data;
}

/** What the queue knows of a run. */
export type RunState =
  | { readonly kind: "under way"; readonly progress: { readonly time: number; readonly membership: number } | null }
  | { readonly kind: "done"; readonly summary: RunSummary }
  | { readonly kind: "failed"; readonly error: Error }
  /** Its scenario is no longer on the server. */
  | { readonly kind: "gone" };

/** What a job says of its run. */
export function runStateOf(job: JobState, signer: Signer): RunState {
  if (job.finishedOn === undefined)
    return { kind: "under way", progress: runProgress.safeParse(job.progress).data ?? null };
  if (job.failedReason !== undefined) return { kind: "failed", error: lostWorkers(job) };
  const value = signer.open("result", job.id ?? "", job.returnvalue);
  if (value === null) {
    return { kind: "failed", error: new UserError(`the result is not signed with the ${keyVariable} of this sweep`) };
  }
  const { success, data } = runOutcome.safeParse(value);
  if (!success) return { kind: "failed", error: new UserError("the result in the queue is malformed") };
  if (data.kind !== "failed") return data;
  const { message, stack } = data;
  const error = stack === null ? new UserError(message) : Object.assign(new Error(message), { stack });
  return { kind: "failed", error };
}

/** The queue itself fails a run only when its workers keep dying. */
function lostWorkers({ stalledCounter }: JobState): UserError {
  return new UserError(`${stalledCounter} workers died while doing this run; their machines may be short of memory`);
}

type JobState = Pick<Job, "id" | "finishedOn" | "failedReason" | "stalledCounter" | "progress" | "returnvalue">;
