import { setFlagsFromString } from "node:v8";
import { runInNewContext } from "node:vm";
import { expect } from "vitest";
import type { RandomWorld } from "../../src/explore/world.ts";
import { minute, type Time } from "../../src/kernel/time.ts";
import { parseScenario } from "../../src/scenario/parse.ts";
import { begin } from "../../src/simulation/run.ts";
import type { Probe } from "../../src/simulation/trace.ts";

/** Begins the world anew, to go on for longer than it was made for. */
function begun({ text, wire }: RandomWorld, probes: readonly Probe[] = []) {
  const source = { file: "world", text: text.replace(/^duration: .*/m, "duration: 2 h"), read: String };
  return begin(parseScenario(source), { seed: 1, wire, probes });
}

function endOf({ text }: RandomWorld): Time {
  return Number(/^duration: (\d+) ms$/m.exec(text)?.[1]) * 1e6;
}

/** The same world, in which all processes crash for good at this time. */
function crashed({ text, wire }: RandomWorld, at: Time): RandomWorld {
  const crash = `  - { at: ${at / 1e6} ms, crash: all }\n`;
  const start = text.includes("\nfaults:\n") ? text : text.replace(/^expect:/m, "faults:\n$&");
  return { text: start.replace("\nfaults:\n", `$&${crash}`).replace(/^expect:.*\n/m, ""), wire };
}

function withoutFaults({ text, wire }: RandomWorld): RandomWorld {
  return { text: text.replace(/^faults:\n(?: {2}- .*\n)+/m, ""), wire };
}

/** When all nodes of any random world have started. */
const started: Time = 5e9;

/**
 * Once all processes of a world are gone, only its workload goes on, which publishes nothing then. Any other event is that of a timer, a stream, a packet or
 * a queue that should be gone, too. The workload's are those of a world that ends before anything happens to it.
 */
export function expectNothingGoesOn(world: RandomWorld): void {
  const end = endOf(world);
  const eventsAfter = (dead: RandomWorld) => {
    const { scheduler, records } = begun(dead);
    scheduler.run(end + 10 * minute);
    const before = scheduler.executed;
    scheduler.run(end + 20 * minute);
    expect(records.sizes, "records after the end of all processes").toEqual({ facts: 0, messages: 0, stamps: 0 });
    return scheduler.executed - before;
  };
  expect(eventsAfter(crashed(world, end)), "events after the end of all processes").toBe(
    eventsAfter(crashed(withoutFaults(world), started)),
  );
}

/** Bytes that a world holds in addition after some thousands of messages more, in the steady state after its faults. */
export async function growthOf(world: RandomWorld, probes: readonly Probe[] = []): Promise<number> {
  const { scheduler } = begun(world, probes);
  const end = endOf(world);
  scheduler.run(end + 5 * minute);
  const before = await usedHeap();
  scheduler.run(end + 45 * minute);
  const after = await usedHeap();
  // The world must not be collected before it is measured.
  expect(scheduler.executed).toBeGreaterThan(0);
  return after - before;
}

setFlagsFromString("--expose-gc");
const collectGarbage = runInNewContext("gc") as () => void;

async function usedHeap(): Promise<number> {
  // What was just used is kept until the end of the task.
  await new Promise((resolve) => setTimeout(resolve));
  collectGarbage();
  return process.memoryUsage().heapUsed;
}
