import type { MessagePort } from "node:worker_threads";
import type { OnProgress, SimulationJob } from "../../runner/threads/simulator.ts";
import type { WorkerTask } from "../../runner/threads/worker-task.ts";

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
