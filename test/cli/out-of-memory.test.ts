import { getHeapStatistics } from "node:v8";
import { expect, test } from "vitest";
import { SystemError } from "../../src/files/user-error.ts";
import { ArenaFullError } from "../../src/gossip/records/arena.ts";
import { explainFullArena, withinHeapLimit } from "../../src/runner/out-of-memory.ts";
import { parseScenario } from "../../src/scenario/parse.ts";
import { tiny } from "./support.ts";

const scenario = parseScenario({ file: "tiny.yaml", text: tiny, read: () => "" });

test("records share the heap limit with the objects of the thread", () => {
  const onGrowth = withinHeapLimit(scenario);
  expect(() => onGrowth(1024)).not.toThrow();
  expect(() => onGrowth(getHeapStatistics().heap_size_limit - 1024)).toThrow(/^out of memory with 2 nodes; give each/);
});

test("a full arena is reported in one line, without the advice to add memory", () => {
  const error = explainFullArena(new ArenaFullError("too many records"), scenario);
  expect(error).toBeInstanceOf(SystemError);
  expect(error).toMatchObject({
    lines: ["out of memory with 2 nodes; too many records, so try fewer nodes or a shorter duration"],
  });
});

test("any other RangeError is still an internal error", () => {
  const error = new RangeError("invalid array length");
  expect(explainFullArena(error, scenario)).toBe(error);
});
