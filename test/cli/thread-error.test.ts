import { expect, test } from "vitest";
import { SystemError } from "../../src/files/user-error.ts";
import { Arena } from "../../src/gossip/records/arena.ts";
import { fromThread, toThread } from "../../src/runner/thread-error.ts";

/** The error of `action` as another thread gets it. */
function received(action: () => unknown): unknown {
  try {
    return action();
  } catch (error) {
    return fromThread(structuredClone(toThread(error)));
  }
}

test("a run whose records do not fit is out of memory, which is reported in one line", () => {
  const error = received(() => new Arena().allocate(2 ** 31 - 1));
  expect(error).toBeInstanceOf(SystemError);
  expect(error).toMatchObject({ lines: [expect.stringMatching(/^out of memory: .* 8 GiB; .*fewer nodes/)] });
});

test("any other RangeError is still an internal error", () => {
  expect(received(() => new Array(-1))).toBeInstanceOf(RangeError);
});
