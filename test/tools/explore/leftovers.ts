import { getHeapCodeStatistics } from "node:v8";
import { expect } from "vitest";
import { CockroachNode } from "../../../src/cockroach/node.ts";
import type { Records } from "../../../src/gossip/store/records/records.ts";
import { minute, type Time } from "../../../src/kernel/time.ts";
import { driverOf } from "../../../src/runner/drivers.ts";
import { parseScenario } from "../../../src/scenario/parse.ts";
import type { Scenario } from "../../../src/scenario/scenario.ts";
import { begin } from "../../../src/simulation/run.ts";
import type { Probe } from "../../../src/simulation/trace.ts";
import { collectGarbage } from "../../garbage.ts";
import type { RandomWorld } from "./random-world.ts";

/** The world, to go on for longer than it was made for. */
function prolonged({ text }: RandomWorld): Scenario {
  return parseScenario({ file: "world", text: text.replace(/^duration: .*/m, "duration: 2 h"), read: String });
}

function endOf({ text }: RandomWorld): Time {
  return Number(/^duration: (\d+) ms$/m.exec(text)?.[1]) * 1e6;
}

/** The same world, in which all processes crash for good at this time. The crash is parsed by itself, since the nodes may be down already. */
function crashed(world: RandomWorld, at: Time): Scenario {
  const text = withoutFaults(world).text.replace(/^expect:.*\n/m, `faults: [{ at: ${at} ns, crash: all }]\n`);
  const scenario = prolonged({ ...world, text });
  return { ...scenario, faults: [...scenario.faults, ...prolonged(world).faults] };
}

function withoutFaults({ text, wire }: RandomWorld): RandomWorld {
  return { text: text.replace(/^faults:\n(?: {2}- .*\n)+/m, ""), wire };
}

/** When all nodes of any random world have started. */
const started: Time = 5e9;

/**
 * Once all processes of a world are gone, only its workload goes on, which publishes nothing then. Any other event is that of a timer, a stream, a packet or
 * a queue that should be gone, too. The workload's are those of a world that ends before anything happens to it. A fault that delays or prevents
 * a node's start does so for its workload, too: then the other world has the same faults until the last start. No record may be left in either.
 */
export function expectNothingGoesOn(world: RandomWorld): void {
  const end = endOf(world);
  const aftermathOf = (dead: Scenario) => {
    const shared = new Set<Records>();
    const driver = driverOf(
      dead,
      {},
      {
        network: {},
        createNode(host, options) {
          shared.add(options.records);
          return new CockroachNode(host, options);
        },
      },
    );
    const { scheduler, world: running } = begin(driver, { seed: 1, wire: world.wire, probes: [] });
    // A probe's `nodeUp` would not do: a node may listen long before it starts, and its workload waits for the start.
    const starts = new Map<number, Time>();
    const nodeStarted = running.nodeStarted.bind(running);
    running.nodeStarted = (node) => {
      if (!starts.has(node)) starts.set(node, scheduler.now);
      nodeStarted(node);
    };
    scheduler.run(end + 10 * minute);
    const before = scheduler.executed;
    scheduler.run(end + 20 * minute);
    for (const { sizes } of shared)
      expect(sizes, "records after the end of all processes").toEqual({ facts: 0, messages: 0, stamps: 0 });
    return { starts: [...starts.values()], events: scheduler.executed - before };
  };
  const { starts, events } = aftermathOf(crashed(world, end));
  const undisturbed = aftermathOf(crashed(withoutFaults(world), started));
  const expected =
    starts.join() === undisturbed.starts.join()
      ? undisturbed
      : aftermathOf(crashed(world, Math.max(started, ...starts) + 1));
  expect(events, "events after the end of all processes").toBe(expected.events);
}

/** Bytes that a world holds in addition after some thousands of messages more, in the steady state after its faults. */
export async function growthOf(world: RandomWorld, probes: readonly Probe[] = []): Promise<number> {
  const { scheduler } = begin(driverOf(prolonged(world)), { seed: 1, wire: world.wire, probes });
  const end = endOf(world);
  scheduler.run(end + 5 * minute);
  const before = await usedHeap();
  scheduler.run(end + 45 * minute);
  const after = await usedHeap();
  // The world must not be collected before it is measured.
  expect(scheduler.executed).toBeGreaterThan(0);
  return after - before;
}

async function usedHeap(): Promise<number> {
  // What was just used is kept until the end of the task.
  await new Promise((resolve) => setTimeout(resolve));
  collectGarbage();
  const { heapUsed } = process.memoryUsage();
  // V8 compiles and flushes code at times of its own choosing.
  const { code_and_metadata_size, bytecode_and_metadata_size } = getHeapCodeStatistics();
  return heapUsed - code_and_metadata_size - bytecode_and_metadata_size;
}
