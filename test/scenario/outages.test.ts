import { describe, expect, test } from "vitest";
import { faultLines, occurrenceLines } from "../../src/report/run/fault-lines.ts";
import { microsecondsOfDate } from "../../src/scenario/faults/clock-text.ts";
import { reportOf, scenarioOf } from "../measure/support.ts";
import fc from "../property.ts";

const fieldsOf = (faults: object[]) => ({
  duration: "60 s",
  protocol: { preset: "cockroach-25.4" },
  cluster: { nodes: 4 },
  network: { sites: { names: ["eu", "us"], latency: "1 ms" } },
  faults,
});
const written = (...faults: object[]) => scenarioOf(fieldsOf(faults)).faults;
const replayed = (text: string, fields = {}, ...others: object[]) =>
  scenarioOf(fieldsOf([{ replay: "o.csv", ...fields }, ...others]), { "o.csv": text });

describe("replayed outages", () => {
  test.each([
    ["node,start,end\n2,10 s,12.5 s\n3,30 s,", {}],
    ["Host;Time (ms);Downtime (s);note\r\nn3;30000;;disk\r\nn2;10000;2,5;\r\n", {}],
    ["node,start,end,duration\n2,0:00:10,0:00:12.5,2 s\n3,0:00:30,never,", {}],
    ["node,start_s,duration_s\n2,0,2.5\n3,20,500", { at: "10 s" }],
    ["node,start,end\n3,2026-03-01T01:00:10+01:00,\n2,2026-02-28 23:59:50,2026-02-28T23:59:52.5Z", { at: "10 s" }],
  ])("are the faults that one would write: %j", (text, fields) => {
    expect(replayed(text, fields).faults).toEqual(
      written({ at: "10 s", crash: 2, restart: "2.5 s" }, { at: "30 s", crash: 3 }),
    );
  });

  test("have kinds and sites, and leave written faults their indices", () => {
    const other = { at: "50 s", crash: { random: 1 } };
    const text = "node,start,duration,kind\neu,1 s,1 s,Power off\n1,3 s,1 s,\n1,5 s,1 s,stop";
    expect(replayed(text, { by: "pause" }, other).faults).toEqual(
      written(
        { at: "1 s", powerOff: "eu", restart: "1 s" },
        other,
        { at: "3 s", pause: 1, for: "1 s" },
        { at: "5 s", stop: 1, restart: "1 s" },
      ),
    );
  });

  test.each([
    ["just as the run does", "60 s", 10e9],
    ["after the run", "60001 ms", null],
  ])("restart a node only within the run: one that ends %s", (_, end, restart) => {
    expect(replayed(`node,start,end\n2,50 s,${end}`).faults).toMatchObject([{ restart }]);
  });

  test("say what the end of the run leaves out", () => {
    expect(replayed("node,start\n2,10 s\n3,1 min").remarks.join()).toContain("leaves out 1 of 2 outages");
  });

  test.each([
    ["node,start,end\n", "found none"],
    ["node,start,end\n2,10,12", "o.csv:2:3: expected a unit"],
    ["node,start,end\n9,1 s,2 s", "ids are 1 to 4"],
    ["node,start,end\n2,2 s,1 s", "a time after the start"],
    ["node,start,end,duration\n2,1 s,2 s,5 s", "the time from start to end"],
    ["node,start\n2,2 min", "all outages begin after the end"],
    ["node,start\n2,2026-03-01 10:00", 'write "at" beside "replay"'],
    ["node,start\n2,2026-02-30 10:00", "expected a time such as"],
    ["node,start\n2,01/02/2026 10:00", "expected a time such as"],
    ["node,start,kind\n2,1 s,crush", 'did you mean "crash"'],
    ["time,node,event\n1 s,2,down\n2 s,2,up", '"end" or "duration"'],
  ])("refuse %j", (text, message) => {
    expect(() => replayed(text)).toThrow(message);
  });

  test("dates agree with JavaScript's", () => {
    const agrees = (ms: number) => microsecondsOfDate(new Date(ms).toISOString()) === 1000 * ms;
    fc.assert(fc.property(fc.integer({ min: 0, max: 5e12 }), agrees), { numRuns: 1000 });
  });
});

describe("many faults", { tags: "slow" }, () => {
  const times = [20, 23, 26, 29, 32, 35].map((time) => `${time} s`);

  test.each([
    { crash: 2, restart: "1 s" },
    { linkDown: { between: [1, 2] }, for: "1 s" },
  ])("read exactly like one recurring fault: %j", (fault) => {
    const report = reportOf(fieldsOf(times.map((at) => ({ at, ...fault }))));
    expect(faultLines(report)).toEqual(
      faultLines(reportOf(fieldsOf([{ at: "20 s", every: "3 s", times: 6, ...fault }]))),
    );
    expect(occurrenceLines(report)).toHaveLength(6);
  });

  test("outages of all kinds are one entry, even where they overlap, and another fault keeps its own", () => {
    const rows = times.map((at, index) => `${2 + (index >> 1)},${at},4 s,${index < 4 ? "crash" : "pause"}`);
    const fields = fieldsOf([{ replay: "o.csv" }, { at: "5 s", partition: ["eu", "us"], for: "1 s" }]);
    const report = reportOf(fields, { "o.csv": ["node,start,duration,kind", ...rows].join("\n") });
    expect(faultLines(report).map(({ what }) => what)).toEqual([
      "6 times from 20 s to 35 s, crash of nodes 2–3 in turn, pause of node 4, for 4 s",
      "at 5 s, partition of eu from us, for 1 s",
    ]);
  });
});
