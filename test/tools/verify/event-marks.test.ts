import { expect, test } from "vitest";
import { firstDifferentSpan, marksProbe } from "../../../src/tools/verify/event-marks.ts";
import { serializeEvents } from "../../../src/tools/verify/events-file.ts";

/** A run of so many events, one of which may be another one. */
function marksOf(events: number, changed = -1) {
  const probe = marksProbe();
  for (let event = 0; event < events; event++) probe.nodeDown?.(event, event === changed ? 2 : 1);
  return probe.marks();
}

test("what two machines exchange stays below 1 MB, however long the run", () => {
  for (const events of [199_000, 1_500_000]) {
    const marks = marksOf(events);
    expect(marks.events).toBe(events);
    const text = serializeEvents({ ...marks, scenario: "long", settings: "", seed: 1, machine: "" });
    expect(text.length).toBeLessThan(1_000_000);
  }
});

test("the span in which two runs differ has the event that does", () => {
  const span = firstDifferentSpan(marksOf(500_000), marksOf(500_000, 314_159));
  expect(span?.from).toBeLessThanOrEqual(314_160);
  expect(span?.to).toBeGreaterThanOrEqual(314_160);
  expect((span?.to ?? 0) - (span?.from ?? 0)).toBeLessThan(16);
});

test("short runs are compared event by event, and runs with different steps by the wider one", () => {
  expect(
    [marksOf(5), marksOf(5, 0), marksOf(5, 4), marksOf(9)].map((other) => firstDifferentSpan(marksOf(5), other)),
  ).toEqual([null, ...[1, 5, 6].map((at) => ({ from: at, to: at }))]);
  expect(firstDifferentSpan(marksOf(100_000), marksOf(9, 6))).toEqual({ from: 7, to: 8 });
});
