import { refusingCode } from "./code/permission.ts";
import type { Io } from "./io.ts";
import type { Simulator, Threads } from "./simulator.ts";

/** Provides a simulator for as long as `action` lasts. Its threads start in the background. */
export async function withSimulator<Result>(
  io: Io,
  threads: Threads,
  action: (simulator: Simulator) => Promise<Result>,
): Promise<Result> {
  const simulator = await io.createSimulator(threads);
  try {
    return await action(io.code === "allowed" ? simulator : refusingCode(simulator));
  } finally {
    await simulator.close();
  }
}
