import { describe, expect, test } from "vitest";
import { expectedTimeLeft, timeLeftByPace } from "../../../src/runner/cost/time-left.ts";

/** A clock that is put on by hand. */
function handClock() {
  let now = 0;
  return { clock: () => now, pass: (milliseconds: number) => (now += milliseconds) };
}

describe("runs with a trial", () => {
  const estimate = (point: number) => [10, 100, 1000][point]!;

  test("are estimated from trials first, then from finished runs", () => {
    const { clock, pass } = handClock();
    const left = expectedTimeLeft([0, 1, 2, 0], estimate, { width: 1, clock });
    expect(left.now()).toEqual(1120);
    const first = left.begin(0);
    pass(15);
    // It was to take 10: nobody knows what it still takes.
    expect(left.now()).toBe(1110);
    pass(15);
    first.end(30);
    // All take three times as long as was expected, as far as anybody knows.
    expect(left.now()).toEqual(300 + 3000 + 30);
    left.begin(1).end(300);
    left.begin(2).end(1000);
    // Of that point all is known.
    expect(left.now()).toEqual(30);
    left.begin(0).end(30);
    expect(left.now()).toBe(0);
  });

  test("are scaled by the forecast of a run under way", () => {
    const { clock, pass } = handClock();
    const left = expectedTimeLeft([1, 1, 2], estimate, { width: 1, clock });
    left.begin(1).expect!(400);
    pass(50);
    expect(left.now()).toBe(350 + 400 + 4000);
  });

  test("are not scaled by the warm-up of the first run in each thread", () => {
    const left = expectedTimeLeft([1, 1, 2], estimate, { width: 2, clock: () => 0, withWarmUp: (time) => time + 900 });
    // A machine of half the speed.
    left.begin(1).expect!(2 * (100 + 900));
    left.begin(1).end(2 * (100 + 900));
    expect(left.now()).toBe((2000 + 2 * 1000) / 2);
  });

  test("share the threads, and take no less than the longest run", () => {
    const { clock, pass } = handClock();
    const left = expectedTimeLeft([0, 1, 2], estimate, { width: 2, clock });
    expect(left.now()).toEqual(555);
    left.begin(2);
    pass(100);
    expect(left.now()).toBe(900);
  });

  test("that failed do not count as remaining, and do not affect the estimate", () => {
    const left = expectedTimeLeft([0, 1], estimate, { width: 1, clock: () => 0 });
    left.begin(0).end(null);
    expect(left.now()).toEqual(100);
  });
});

test("runs on other machines are assumed to continue at their current rate", () => {
  const { clock, pass } = handClock();
  const left = timeLeftByPace(100, clock);
  for (let done = 1; done <= 2; done++) {
    pass(1000);
    left.begin(done).end(5);
    left.begin(done).end(null);
    expect(left.now()).toBeNull();
  }
  pass(1000);
  left.begin(3).end(5);
  expect(left.now()).toEqual(97_000);
});
