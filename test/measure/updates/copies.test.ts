import { expect, test } from "vitest";
import { everything } from "../../../src/measure/metrics/part.ts";
import { CopiesProbe } from "../../../src/measure/updates/copies.ts";
import { message, version } from "../rig.ts";

const [measured, other] = [version("k", 1, 0), version("other", 1, 0)];

function counting(part = {}) {
  const probe = new CopiesProbe({ isMeasured: (key) => key === "k", selection: "some" }, { ...everything, ...part });
  probe.stored(0, 1, measured);
  const receive = (time: number, infos = [measured], takenIn = infos.length) => {
    probe.messageReceived(time, 2, message(0, infos));
    probe.combined(time, 2, takenIn);
  };
  return { probe, receive };
}

test.for([
  [9, 0],
  [10, 1],
  [19, 1],
  [20, 0],
])("a window from 10 to 20 counts a copy at %i as %i", ([time, copies]) => {
  const { probe, receive } = counting({ from: 10, to: 20 });
  receive(time);
  expect(probe.measurement(1)).toBe(copies);
});

test("copies are those of the measured keys, for each first arrival", () => {
  const { probe, receive } = counting();
  for (const time of [1, 2, 3]) receive(time, [measured, other]);
  expect([probe.measurement(2), probe.measurement(0)]).toEqual([1.5, null]);
});

test("three fragments of a value are one copy", () => {
  const { probe, receive } = counting();
  for (const takenIn of [0, 0, 1]) receive(1, [measured], takenIn);
  expect(probe.measurement(1)).toBe(1);
});
