import { expect, test } from "vitest";
import { Deadlines } from "../../../../src/node/app/membership/deadlines.ts";
import { second } from "../../../gossip/support.ts";
import { Rig } from "../rig.ts";

function setUp(firstTick = second) {
  const rig = new Rig();
  const missed: string[] = [];
  const deadlines = new Deadlines(rig, (id) => missed.push(`${id} at ${rig.now / second - 100} s`));
  rig.timers.every(second, () => deadlines.tick(), firstTick);
  return { rig, missed, deadlines };
}

test("the earliest deadline of each member counts, unless it is cleared", () => {
  const { rig, missed, deadlines } = setUp();
  for (const seconds of [5, 8]) deadlines.set(2, seconds * second);
  for (const seconds of [8, 2]) deadlines.set(3, seconds * second);
  deadlines.set(4, second);
  deadlines.clear(4);
  rig.wait(10);
  expect(missed).toEqual(["3 at 2 s", "2 at 5 s"]);
});

test("after a pause of 4 s, members get 8 s", () => {
  const { rig, missed, deadlines } = setUp(4 * second);
  deadlines.set(2, 5 * second);
  rig.wait(20);
  expect(missed).toEqual(["2 at 12 s"]);
});

test("extensions shorten no deadline, and add a failure timeout at most", () => {
  const { rig, missed, deadlines } = setUp();
  for (const seconds of [2, 10, 30]) deadlines.set(seconds, seconds * second);
  for (let times = 0; times < 4; times++) {
    deadlines.extend(5 * second, { set: 0, due: 0 });
    rig.wait(4);
  }
  rig.wait(20);
  expect(missed).toEqual(["2 at 14 s", "10 at 17 s", "30 at 30 s"]);
});

test("an extension leaves out the deadlines that had passed by its given time", () => {
  const { rig, missed, deadlines } = setUp();
  for (const seconds of [2, 4]) deadlines.set(seconds, seconds * second);
  deadlines.extend(5 * second, { set: 0, due: 0 });
  rig.wait(4.5);
  deadlines.extend(5 * second, { set: 0, due: rig.now - 1.5 * second });
  rig.wait(20);
  expect(missed).toEqual(["2 at 5 s", "4 at 9.5 s"]);
});

test("an extension leaves out the deadlines that were set before its given time", () => {
  const { rig, missed, deadlines } = setUp();
  deadlines.set(2, 8 * second);
  rig.wait(4);
  deadlines.set(3, 5 * second);
  const set = rig.now;
  rig.wait(3);
  deadlines.extend(5 * second, { set, due: 0 });
  rig.wait(20);
  expect(missed).toEqual(["2 at 8 s", "3 at 12 s"]);
});
