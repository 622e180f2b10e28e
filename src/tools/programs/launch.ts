// The outside of a program's thread. It loads none of the runtime.

import { MessageChannel, type MessagePort, resourceLimits, Worker } from "node:worker_threads";
import { outOfMemory } from "../../runner/memory/out-of-memory.ts";
import type { Stepper, StepResult } from "../../runner/stepping/requests.ts";
import { newDiskFolder, removeDiskFolder } from "../../runner/threads/disk-folders.ts";
import type { OnProgress, SimulationJob } from "../../runner/threads/simulator.ts";
import { fromThread } from "../../runner/threads/thread-error.ts";
import type { WorkerTask } from "../../runner/threads/worker-task.ts";
import type { CallReply } from "../../simulation/system.ts";
import { cloneForCall, type Parcel, pack, unpack } from "./parcel.ts";
import { receivedError, type SentError } from "./sent-error.ts";

/** What a program's thread is started for: one task or one stepped run. */
export type ProgramOrder =
  | {
      readonly task: WorkerTask;
      /** The checksums of all that an earlier run sent, which this one must repeat. */
      readonly expected?: readonly number[];
    }
  | {
      readonly job: SimulationJob;
      /** Carries the requests; `posted` counts them, for a thread that waits without its event loop. */
      readonly port: MessagePort;
      readonly posted: Int32Array;
    };

export type ProgramMessage =
  { readonly progress: Parameters<OnProgress> } | { readonly value: unknown } | { readonly error: unknown };

export interface ProgramTaskResult {
  readonly result: unknown;
  /** Empty unless the scenario is strict. */
  readonly checksums: readonly number[];
}

class ProgramThread {
  readonly #worker: Worker;
  readonly #disks = newDiskFolder();
  #reply: CallReply | undefined;
  #end: { readonly error: unknown } | undefined;

  constructor(order: ProgramOrder, onProgress?: OnProgress) {
    const job = "task" in order ? order.task.job : order.job;
    const transferList: MessagePort[] = "port" in order ? [order.port] : [];
    // In the bundle, all files are in one folder. A test runner's flags and loaders stay out of the thread.
    this.#worker = new Worker(new URL("./simulation-worker.js", import.meta.url), {
      workerData: { programOrder: order, disks: this.#disks },
      transferList,
      execArgv: [],
      resourceLimits,
    })
      .on("message", (message: ProgramMessage) => {
        if ("progress" in message) onProgress?.(...message.progress);
        else if ("error" in message) this.#fail(fromThread(message.error));
        else this.#reply?.resolve(message.value);
      })
      .on("error", (error) =>
        this.#fail(Object(error).code === "ERR_WORKER_OUT_OF_MEMORY" ? outOfMemory(job.scenario) : error),
      )
      .on("exit", () => this.#fail(new Error("the program's thread has exited")));
  }

  /** Only a thread that is waited for keeps the process alive, so a test that forgets `stop` still ends. */
  answer<Value>(): Promise<Value> {
    this.#worker.ref();
    return new Promise<Value>((resolve, reject) => {
      this.#reply = { resolve, reject };
      if (this.#end !== undefined) reject(this.#end.error);
    }).finally(() => this.#worker.unref());
  }

  close(): Promise<unknown> {
    // At once, for a caller that does not wait; and again, since Windows keeps a file while it is open.
    removeDiskFolder(this.#disks);
    return this.#worker.terminate().finally(() => removeDiskFolder(this.#disks));
  }

  #fail(error: unknown): void {
    this.#end ??= { error };
    this.#reply?.reject(error);
  }
}

/** A strict scenario runs twice, and the second run fails at the first bytes that differ. */
export async function performProgramTask(task: WorkerTask, onProgress: OnProgress): Promise<unknown> {
  const perform = (order: ProgramOrder) => {
    const thread = new ProgramThread(order, onProgress);
    return thread.answer<ProgramTaskResult>().finally(() => thread.close());
  };
  const { result, checksums } = await perform({ task });
  if ("isStrict" in task.job.scenario.protocol) await perform({ task, expected: checksums });
  return result;
}

export function programStepper(job: SimulationJob): Stepper {
  const { port1, port2 } = new MessageChannel();
  const posted = new Int32Array(new SharedArrayBuffer(4));
  const thread = new ProgramThread({ job, port: port2, posted });
  return {
    accept: (request) => (request.kind === "call" ? cloneForCall(request.method, request) : request),
    async step(requests) {
      port1.postMessage(pack(requests));
      Atomics.add(posted, 0, 1);
      Atomics.notify(posted, 0);
      const result = unpack(await thread.answer<Parcel<StepResult>>());
      for (const outcome of result.outcomes.values())
        if ("error" in outcome) Object.assign(outcome, { error: receivedError(outcome.error as SentError) });
      return result;
    },
    close: () => void thread.close(),
  };
}
