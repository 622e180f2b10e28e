import { describe, expect, test } from "vitest";
import { faultLines, occurrenceLines } from "../../src/report/run/faults/fault-lines.ts";
import { microsecondsOfDate } from "../../src/scenario/table/time-text.ts";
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

  test.each([
    "node,start_s,end_s\n2,1772618400,1772618412\n4,1772618415,1772618420",
    "node_id,event_start_time,event_end_time\n2,872618400000,872618412000\n4,872618415000,872618420000",
    "time_s,node,event\n0,2,down\n12,2,up\n15,4,down\n20,4,up",
    "time_s,node,env,state,status\n0,2,prod,Ohio,down\n12,2,prod,Ohio,up\n15,4,dev,Utah,down\n20,4,dev,Utah,up",
    "time_s,node,action\n20,4,restart\n15,4,crash\n12,2,restart\n0,2,crash",
    "ts,instance,up\n1772618300,2,1\n1772618400,2,0\n1772618405,2,0\n1772618412,2,1\n1772618415,4,0\n1772618420,4,1",
    "Event,Monitor,Time,Duration\nDown,2,0,12 secs\nUp,2,12 s,1 hr\nDown,4,15 s,5 secs",
    "node,start_s,duration_s,status\n2,0,12,resolved\n4,15,5,failed",
    "node,start_s,duration_s,status\n2,0,12,1\n4,15,5,0",
    "node,start_s,duration_s,note\n2,0,12,ok\n4,15,5,power failure\n3,900,5,disk",
    "Event,Monitor,Time,Duration,Duration (in mins.)\nDown,2,0,0 mins,0\nUp,2,12 s,5 mins,5\nDown,4,15 s,1 min,1\nUp,4,20 s,1 hr,60",
    "node_id,up,event_start_time,event_end_time\n2,1,872618300,872618400\n2,0,872618400,872618412\n4,0,872618415,872618420",
    "node,state,start_s,end_s\n3,Operational,0,50\n2,Down,0,12\n4,Down,15,20",
    "instance,status,start_s,end_s\n2,firing,0,\n2,resolved,0,12\n4,resolved,15,20",
    "host,date,start,end\n2,2026-03-04,23:59:50,00:00:02\n4,2026-03-05,00:00:05,00:00:10",
    "node,start,start_time,duration\n2,12/31/2025,11:59:50 PM,PT12S\n4,1/1/2026,12:00:05 AM,0 days 00:00:05",
    "# dates: day first\nnode,start,duration_s\n2,1/2/26 23:59:50,12\n4,2/2/26 0:00:05,5",
    "node,start_s,end_s,duration\n2,0,12,12.4\n4,15,20,4.9",
  ])("are read as people export them: %j", (text) => {
    expect(replayed(text, { at: "10 s" }).faults).toEqual(
      written({ at: "10 s", crash: 2, restart: "12 s" }, { at: "25 s", crash: 4, restart: "5 s" }),
    );
  });

  test.each([
    ["node,date,start,repair_date,end\n2,2026-03-04,0:00:10,2026-03-06,0:00:15", 'call them "end_date"'],
    ["node,date,start,end_date,end\n2,2026-03-04,0:00:10,2026-03-06,", "expected a time such as"],
  ])("never lose the date of their end: %j", (text, message) => {
    expect(() => replayed(text, { at: "5 s" })).toThrow(message);
  });

  test("say that a time of day without a date is read as a span", () => {
    expect(replayed("time,node,event\n00:00:20,2,down\n23:59:50,2,up").remarks.join()).toContain("needs its date");
  });

  test("include those whose present state is up", () => {
    expect(replayed("node,start_s,end_s,status\n2,1,3,up\n3,5,,down").faults).toEqual(
      written({ at: "1 s", crash: 2, restart: "2 s" }, { at: "5 s", crash: 3 }),
    );
  });

  test("last days where the dates have columns of their own", () => {
    const text = `node,start_date,start_time,end_date,end_time
2,2026-03-04,00:00:10,2026-03-06,00:00:15
4,2026-03-09,00:00:12,2026-03-09,00:00:20`;
    const { faults, remarks } = replayed(text, { at: "5 s" });
    expect(faults).toEqual(written({ at: "5 s", crash: 2 }));
    expect(remarks.join()).toContain("leaves out 1 of 2 outages");
  });

  test("remark on other types, rounded durations, ignored columns and empty outages", () => {
    const text = `node,start,end,duration_minutes,type,ticket
2,2026-03-04 10:00:00,2026-03-04 10:00:40,1,hardware,7
4,2026-03-04 10:00:45,2026-03-04 10:00:45,0,planned,8`;
    const { faults, remarks } = replayed(text, { at: "5 s" });
    expect(faults).toEqual(written({ at: "5 s", crash: 2, restart: "40 s" }));
    expect(remarks.join()).toMatch(/"hardware".*rounding.*ignored columns: "ticket".*lasting 0 s/);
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
    ["node,start\n2,01/02/2026 10:00", "# dates: day first"],
    ["node,start,kind\n2,1 s,crush", 'did you mean "crash"'],
    ["time,node,mended\n1 s,2,2 s", '"end" or "duration"'],
    ["time,node,event\n1 s,2,down\n2 s,2,degraded", 'o.csv:3:7: expected down or up, found "degraded"'],
    ["time,node,event\n1 s,2,down\n2 s,2,not down", 'found "not down"'],
    ["node,start_s,end_s,up\n2,1,2,1\n2,2,3,0\n3,4,5,", "expected 1 or 0"],
    ["node,start_s,end_s,status\n2,1,2,up\n2,2,3,broken", 'found "broken"'],
    ["node,start_s,end_s,event_type\n2,1,2,0\n2,2,9,1", 'Call this column "up" or "down"'],
    ["time,node,status,mended\n1 s,2,down,2 s", '"end" or "duration"'],
    ["node,start,end\n2,1 s,1 s", "an outage longer than 0 s"],
    ["node,start_s,end_s\n2,5,1772618400", "o.csv:2:5: expected a time without a date"],
    ["node,start\n2,2026-03-04 10:00 CST", "an offset such as"],
    ["node,seen,filed,start\n2,2026-03-04,2026-03-05,0:00:10", 'in "seen" or "filed"?'],
    ["node,start\n2,46085.4166666667", "a spreadsheet's day number"],
    ["node,day,start\n2,3,0:00:10", "o.csv:2:3: expected a date"],
    ["node,date,start\n2,Mar 4,0:00:10", "o.csv:2:3: expected a date"],
    ["node,date,down_time,up_time\n2,2026-03-04,10:00:00,10:00:05", '"date" has no time of day'],
  ])("refuse %j", (text, message) => {
    expect(() => replayed(text)).toThrow(message);
  });

  test("dates agree with JavaScript's", async () => {
    const agrees = (ms: number) => microsecondsOfDate(new Date(ms).toISOString()) === 1000 * ms;
    await fc.assert(fc.property(fc.integer({ min: 0, max: 5e12 }), agrees), { numRuns: 1000 });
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

test.each([
  ["with a column called down, true begins an outage", "time_s,node,is_down\n1,2,false\n5,2,true\n8,2,false"],
  ["of transitions, the new state counts", "time_s,node,previous,current\n5,2,up,down\n8,2,down,up"],
])("in a log %s", (_, text) => {
  expect(replayed(text).faults).toEqual(written({ at: "5 s", crash: 2, restart: "3 s" }));
});

describe("a log of hosts", () => {
  const logOf = (...hosts: string[]) =>
    `host,start_s,duration_s\n${hosts.map((host, index) => `${host},${10 * index + 10},1`).join("\n")}`;

  test.each([
    { hosts: ["db-c.example.com", "db-a.example.com", "DB-C.example.com", "db-b.example.com"], nodes: [3, 1, 3, 2] },
    { hosts: ["web10", "web9"], nodes: [2, 1] },
    { hosts: ["node-4", "node-2"], nodes: [4, 2] },
    { hosts: ["node0", "node2"], nodes: [1, 3] },
    { hosts: ["db2.us.example.com", "db1.us.example.com", "db1.eu.example.com"], nodes: [4, 3, 1] },
  ])("gives $hosts to nodes", ({ hosts, nodes }) => {
    const { faults, remarks } = replayed(logOf(...hosts));
    expect(faults.flatMap((fault) => fault.nodes)).toEqual(nodes);
    expect(remarks.join()).toContain(`"${hosts[0]}" is ${nodes[0]}`);
  });

  test.each([
    [["db-a", "eu"], 'o.csv:2:1: no group or site is called "db-a"'],
    [
      ["alpha", "beta", "gamma", "delta", "omega"],
      'o.csv:6:1: no node is left for the host "omega": the cluster has 4',
    ],
    [["cn[1-3]"], "o.csv:2:1: write out the hosts of the range"],
    [["node-9"], "o.csv:2:1: there is no node 9"],
  ])("refuses %j", (hosts, message) => expect(() => replayed(logOf(...hosts))).toThrow(message));

  test.each([
    ["ash.example.org birch.example.org", [1, 2]],
    ['"ash, birch"', [1, 2]],
    ["Ash; Birch", [1, 2]],
    [`"['ash', 'birch']"`, [1, 2]],
    ["2 4", [2, 4]],
    ["Web server 1", [1]],
    ['"Paris, FR"', [1]],
  ])("takes the cell %s for the nodes %j", (cell, nodes) => {
    expect(replayed(logOf(cell)).faults).toEqual(
      written(...nodes.map((crash) => ({ at: "10 s", crash, restart: "1 s" }))),
    );
  });

  test("lets hosts that went down together come back alone", () => {
    expect(replayed("time_s,host,event\n1,ash birch,down\n2,ash,up\n4,birch,up").faults).toEqual(
      written({ at: "1 s", crash: 1, restart: "1 s" }, { at: "1 s", crash: 2, restart: "3 s" }),
    );
  });

  test("is no log of sites", () => {
    expect(() => replayed("region,start_s,end_s\nasia,1,2")).toThrow('no group or site is called "asia"');
  });

  test("has its headings named by `columns`", () => {
    const text = "Asset,Node,Lost (s),Seen again (s)\n2,rack 7,10,12";
    const columns = { node: "asset", start: "Lost (s)", end: "Seen again (s)" };
    expect(replayed(text, { columns }).faults).toEqual(written({ at: "10 s", crash: 2, restart: "2 s" }));
    expect(() => replayed(text, { columns: { ...columns, node: "Aset" } })).toThrow('"Aset"; did you mean "Asset"?');
    expect(() => replayed(text)).toThrow('"columns"');
  });

  test("has its quiet times shortened by `maxGap`, and nothing else", () => {
    const text = `node,start,end
      1,2026-01-02 09:00:00,2026-01-02 09:00:04
      4,2026-01-05 22:10:00,
      2,2026-11-11 04:30:00,2026-11-11 04:30:20
      1,2026-11-11 04:30:15,2026-11-11 04:30:16
      3,2026-11-11 04:30:22,2026-11-11 04:30:23`;
    expect(replayed(text, { at: "1 s", maxGap: "5 s" }).faults).toEqual(
      written(
        { at: "1 s", crash: 1, restart: "4 s" },
        { at: "10 s", crash: 4 },
        { at: "15 s", crash: 2, restart: "20 s" },
        { at: "30 s", crash: 1, restart: "1 s" },
        { at: "37 s", crash: 3, restart: "1 s" },
      ),
    );
    expect(replayed(text, { at: "1 s" }).remarks.join()).toContain("maxGap");
  });
});
