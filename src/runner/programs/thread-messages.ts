import type { MessagePort } from "node:worker_threads";
import type { OnProgress, SimulationJob } from "../threads/simulator.ts";
import type { WorkerTask } from "../threads/worker-task.ts";
import type { CostlyFeature } from "./life.ts";

/** What a program's thread is started for: one task, one stepped run, or one feature's self-test. */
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
    }
  | { readonly selfTest: CostlyFeature };

export type ProgramMessage =
  | { readonly progress: Parameters<OnProgress> }
  | { readonly uses: CostlyFeature }
  | { readonly value: unknown }
  | { readonly error: unknown };

export interface ProgramTaskResult {
  readonly result: unknown;
  /** Empty unless the scenario is strict. */
  readonly checksums: readonly number[];
}
