import { expect, test } from "vitest";
import { microsecondsOfDate, secondsOnClock } from "../../src/scenario/faults/clock-text.ts";
import { parseScenario } from "../../src/scenario/parse.ts";

const text = `version: 2
duration: 60 s
cluster: { nodes: 2 }
network: { sites: { names: [a, b], latency: 1 ms }, latencyChanges: c.csv }`;

function changesWith(date: string) {
  const read = () => `time,from,to,latency_ms\n2024-03-04 10:00:00,a,b,5\n"${date} 10:00:20",a,b,9\n`;
  return parseScenario({ file: "s.yaml", text, read }).network.latencyChanges;
}

test.each(["2024/03/04", "4.3.2024", "04 Mar 2024", "4-Mar-2024", "March 4, 2024"])("reads the date %s", (date) => {
  expect(microsecondsOfDate(`${date} 10:00:20`)).toBe(1000 * Date.UTC(2024, 2, 4, 10, 0, 20));
  expect(changesWith(date).map(({ at }) => at)).toEqual([0, 20e9]);
});

test("refuses a date whose day could be its month", () => {
  expect(() => changesWith("03/04/2024")).toThrow("c.csv:3:1: expected a date with the year first");
});

test.each(["06:30:00-03:30", "05:00-05", "15:45:00+0545"])("%s is ten o'clock in UTC", (time) => {
  expect(microsecondsOfDate(`2024-03-04T${time}`)).toBe(1000 * Date.UTC(2024, 2, 4, 10));
});

test("a time on the clock has hours, minutes and seconds", () => {
  expect(secondsOnClock("25:02:03.5")).toBe(90_123.5);
});
