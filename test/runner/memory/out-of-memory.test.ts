import { getHeapStatistics } from "node:v8";
import { expect, test } from "vitest";
import { Arena } from "../../../src/gossip/store/records/arena.ts";
import { SystemError } from "../../../src/kernel/user-error.ts";
import { fullArenaAsOutOfMemory, withinHeapLimit } from "../../../src/runner/memory/out-of-memory.ts";
import { fromThread, toThread } from "../../../src/runner/threads/thread-error.ts";
import { parseScenario } from "../../../src/scenario/parse.ts";
import { tiny } from "../../cli/support.ts";

const scenario = parseScenario({ file: "tiny.yaml", text: tiny, read: () => "" });

/** The error of `action` as the main thread gets it from a worker. */
function received(action: () => unknown): unknown {
  try {
    return action();
  } catch (error) {
    return fromThread(structuredClone(toThread(fullArenaAsOutOfMemory(error, scenario))));
  }
}

test("records share the heap limit with the objects of the thread", () => {
  const onGrowth = withinHeapLimit(scenario);
  expect(() => onGrowth(1024)).not.toThrow();
  expect(() => onGrowth(getHeapStatistics().heap_size_limit - 1024)).toThrow(/^out of memory with 2 nodes; give each/);
});

test("a full arena is reported in one line, without the advice to add memory", () => {
  const error = received(() => new Arena().allocate(2 ** 31 - 1));
  expect(error).toBeInstanceOf(SystemError);
  expect(error).toMatchObject({
    lines: [
      "out of memory with 2 nodes; the records of the nodes need more than 8 GiB, so try fewer nodes or a shorter duration",
    ],
  });
});

test("any other RangeError is still an internal error", () => {
  const error = new RangeError("invalid array length");
  expect(fullArenaAsOutOfMemory(error, scenario)).toBe(error);
  expect(received(() => new Array(-1))).toBeInstanceOf(RangeError);
});
