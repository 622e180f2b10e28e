import { expect, test } from "vitest";
import { readableNames, seriesNames } from "../../src/report/compare/side-names.ts";
import { settingName } from "../../src/report/setting-words.ts";
import fc from "../property.ts";

const namesOf = (...sides) => readableNames(sides).names.map(({ name }) => name);
const set = (...settings) => ({ name: settings.join(", "), settings });

test.each([
  ["cluster.overlay.children=16", "16 children"],
  ["cluster.overlay.gateways=1", "1 gateway"],
  ["network.host.up=10Mbit/s", "an uplink of 10 Mbit/s"],
  ["network.sites.latency=5 ms", "a one-way latency of 5 ms"],
  ["protocol.retransmitMult=3", "a retransmit multiplier of 3"],
  ["protocol.compression=false", "compression off"],
  ["protocol.batchDelay=", "the default batch delay"],
  ["protocol.policy=regional", "regional policy"],
  ["network.jitter={ spread: 2ms }", "jitter (spread 2 ms)"],
  ["workload.0.options.every=8s", "an interval of 8 s"],
  ["protocol.joinWithin=2s", "join within 2 s"],
  ["faults=[]", "no faults"],
  ["cluster.overlay=", "no fixed topology"],
  ["cluster.overlay={kind: tree, children: 3}", "tree (3 children)"],
  ["cluster.overlay={ file: a.gml }", "a.gml"],
  ["faults=[{ crash: [5, 15], at: 5s }]", "crash of nodes 5 + 15 at 5 s"],
  ["faults=[{ at: 5s, for: 2s, partition: [[eu], [us]] }]", "partition of eu from us at 5 s for 2 s"],
])("%s reads as %s", (setting, name) => {
  expect(namesOf({ name: "mine" }, set(setting))).toEqual(["mine", name]);
});

test("a number takes its field's phrase, and several settings stay one name", () => {
  expect(settingName("faults.0.crash.random", "20 %")).toBe("20 % of the nodes crashed");
  const { field, names } = readableNames(
    ["ring", "star"].map((kind) => set(`cluster.overlay=${kind}`, "network.loss=5%")),
  );
  expect([field, names[0]]).toEqual([
    "topology · packet loss",
    { name: "ring (5 % packet loss)", title: "ring · 5 %" },
  ]);
});

test("files are named by the part in which their paths differ", () => {
  expect(namesOf({ name: "runs/old/report.json" }, { name: "runs/new/report.json" })).toEqual(["old", "new"]);
  expect(namesOf(set("cluster.overlay.file=g/a.csv"), set("cluster.overlay.file=g/b.csv"))).toEqual(["a.csv", "b.csv"]);
});

test("any distinct values give distinct names", async () => {
  const value = fc.string({ unit: fc.constantFrom(..."{}[]:,*&!\"'/.=a1%"), maxLength: 10 });
  await fc.assert(
    fc.property(fc.uniqueArray(value, { minLength: 2, maxLength: 8 }), (values) => {
      expect(new Set(namesOf(...values.map((one) => set(`a.b=${one}`)))).size).toBe(values.length);
    }),
    { numRuns: 200 },
  );
});

test("CSV files call sides by their values if one field varies, and else by their settings", () => {
  expect(seriesNames([{ name: "loss=5%" }, { name: "loss=9%" }])).toEqual(["5%", "9%"]);
  expect(seriesNames([{ name: "a" }, { name: "overlay=ring, loss=5%" }])).toEqual(["a", "overlay=ring, loss=5%"]);
});
