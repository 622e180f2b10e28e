// The inside of a program's thread. Its patches are permanent, so it serves one run and is then terminated.

import { parentPort, receiveMessageOnPort, workerData } from "node:worker_threads";
import { crc32 } from "node:zlib";
import type { Resumable } from "../../kernel/resumable.ts";
import { provideProgramRuntime } from "../../runner/code/user-code.ts";
import { SteppedRun } from "../../runner/stepping/stepped-run.ts";
import { toThread } from "../../runner/threads/thread-error.ts";
import { prepareTask, throttled } from "../../runner/threads/worker-task.ts";
import { virtualizeBuiltins } from "./builtins/install.ts";
import type { ProgramMessage, ProgramOrder, ProgramTaskResult } from "./launch.ts";
import { deepError } from "./life.ts";
import { driveOnLoop } from "./native/event-loop.ts";
import { pack, unpack } from "./parcel.ts";
import { programCode } from "./program-code.ts";
import { sendableError } from "./sent-error.ts";

const disks: string = workerData.disks;
const post = (message: ProgramMessage) => parentPort?.postMessage(message);

export async function serveProgram(order: ProgramOrder): Promise<void> {
  const serve = "task" in order ? await taskServer(order) : () => serveSteps(order);
  driveOnLoop(serveAndBlock(serve));
}

function* serveAndBlock(serve: () => Resumable | undefined): Resumable {
  try {
    virtualizeBuiltins();
    yield* serve() ?? [];
  } catch (error) {
    post({ error: toThread(error) });
  }
  // The event loop must never turn again: it could run what a program has left behind, outside any turn.
  Atomics.wait(new Int32Array(new SharedArrayBuffer(4)), 0, 0);
}

async function taskServer({ task, expected }: Extract<ProgramOrder, { task: unknown }>): Promise<() => Resumable> {
  const checksums: number[] = [];
  const compare = (to: number, data: Uint8Array) => {
    const index = checksums.push(crc32(data, to)) - 1;
    if (expected === undefined || expected[index] === checksums[index]) return;
    throw deepError(
      `the bytes sent${to === 0 ? "" : ` to node ${to}`} differ between two runs: something does not follow the seed, such as OpenSSL's or SQLite's randomness, or a reading of the real machine`,
    );
  };
  provideProgramRuntime((scenario) =>
    programCode(scenario, { disks, onSend: "isStrict" in scenario.protocol ? compare : undefined }),
  );
  const perform = await prepareTask(
    task,
    throttled((...progress) => post({ progress })),
  );
  return function* () {
    post({ value: { result: yield* perform(), checksums } satisfies ProgramTaskResult });
  };
}

function* serveSteps({ job, port, posted }: Extract<ProgramOrder, { job: unknown }>): Resumable {
  provideProgramRuntime((scenario, onError) => programCode(scenario, { disks, onSend: undefined, onError }));
  const run = new SteppedRun(job);
  for (let served = 0; ; served++) {
    while (Atomics.load(posted, 0) === served) Atomics.wait(posted, 0, served);
    const { now, outcomes } = yield* run.resumableStep(unpack(receiveMessageOnPort(port)?.message));
    const sent = [...outcomes].map(
      ([id, outcome]) => [id, "error" in outcome ? { error: sendableError(outcome.error) } : outcome] as const,
    );
    post({ value: pack({ now, outcomes: new Map(sent) }) });
  }
}
