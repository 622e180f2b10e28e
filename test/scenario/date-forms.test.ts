import { expect, test } from "vitest";
import { parseScenario } from "../../src/scenario/parse.ts";
import { microsecondsOfDate, readSpan } from "../../src/scenario/table/time-text.ts";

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
  expect(readSpan("25:02:03.5")?.length).toBe(90_123.5e9);
});

test.each([
  ["time", "0", "1m30s"],
  ["time", "0:00:00", "0:01:30"],
  ["time", "0 seconds", '"1 minute, 30 secs"'],
  ["time_minutes", "0", "1.5"],
  ["time_ns", "0", "90.000.000.000"],
  ["time", "1772618400.001", "1772618490.001"],
  ["timestamp", "1772618400000000000", "1772618490000000000"],
  ["time", "2026-03-04", "2026-03-04 01:01:30 +0100 CET"],
  ["time", "Wed Mar  4 10:00:00 UTC 2026", '"Wed, 04 Mar 2026 10:01:30 GMT"'],
  ["date,time", "12/03/2026,23:59", "13/03/2026,00:00:30"],
])("outages, traces and latency changes agree on %s: %s and %s", (heading, first, second) => {
  const columns = { "c.csv": ["from,to,ms", "a,b,5"], o: ["node,duration", "2,1 s"], w: ["node,key,size", "1,k,1 B"] };
  const read = (file: string) => {
    const [header, row] = columns[file];
    return `${heading},${header}\n${second},${row}\n${first},${row}`;
  };
  const overrides = ["duration=2 min", "faults=[{ replay: o, at: 0 s }]", "workload=[{ replay: w, at: 0 s }]"];
  const times = [{ at: 0 }, { at: 90e9 }];
  expect(parseScenario({ file: "s.yaml", text, read, overrides })).toMatchObject({
    network: { latencyChanges: times },
    faults: times,
    workload: [{ replay: times }],
  });
});

test.for([
  ["4-Mar-68", "2068-03-04T00:00Z"],
  ["4-Mar-69", "1969-03-04T00:00Z"],
  ["20240229 12:30 pm", "2024-02-29T12:30Z"],
  ["2000-02-29 12:30 am", "2000-02-29T00:30Z"],
  ["2024-12-31 24:00", "2025-01-01T00:00Z"],
  ["2024-03-04 10:00:01,25", "2024-03-04T10:00:01.250Z"],
  ...["24:30", "24:00 pm", "10:00+99:00", "10:00+01:99"].map((time) => [`2024-03-04 ${time}`, undefined]),
  ...["2100-02-29", "2024-04-31", "2024-13-01", "2024-03-00", "2024-03-04 13:00 am"].map((text) => [text, undefined]),
])("%s is the moment %s", ([text, iso]) => {
  expect(microsecondsOfDate(text)).toBe(iso && 1000 * Date.parse(iso));
});

test.for([
  ["2 days 0:01:30", { length: 172_890e9, unit: 1e9 }],
  ["P1DT2H", { length: 93_600e9, unit: 3600e9 }],
  ["1 hr, 5 mins", { length: 3900e9, unit: 60e9 }],
  ...["5 m", "5", "30s1m", "1s1s"].map((text) => [text, undefined]),
])("%s is the span %j", ([text, span]) => {
  expect(readSpan(text)).toEqual(span);
});
