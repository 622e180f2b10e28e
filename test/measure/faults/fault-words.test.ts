import { expect, test } from "vitest";
import { formatEffect } from "../../../src/measure/faults/fault-words.ts";
import { between, crash, degrade, partition, s } from "../rig.ts";

const link = { kind: "link", from: 0, to: 1, oneWay: false };

test.for([
  ["partition of 1,2 from 3", partition([1, 2], [3])],
  ["partition one way, 1 to 2", { kind: "one-way", from: [1], to: [2] }],
  ["crash of 1", crash(1)],
  ["stop of 1, memory kept", { kind: "stop", memory: "kept" }],
  ["power off at 1", { kind: "powerOff" }],
  ["upgrade of 1 to v2", { kind: "upgrade", to: "v2" }],
  ["upgrade of 1 to v2 with the regional policy", { kind: "upgrade", to: "v2", policy: "regional" }],
  ["pause of 1", { kind: "pause" }],
  ["slow 1, ×3", { kind: "slow", factor: 3 }],
  ["clock of 1 off by 2 s", { kind: "clock", offset: 2 * s, drift: 0 }],
  ["clock of 1 drifting by 50 ppm", { kind: "clock", offset: 0, drift: 50e-6 }],
  ["link down between eu and us", { kind: "linkDown", reach: link }],
  ["UDP outage of all links of 2", { kind: "linkDown", only: "udp", reach: { kind: "nodes", nodes: [2] } }],
  ["degradation among 1,2: latency x2, loss 5 %", degrade(between([1, 2], [1, 2]), { latency: 2, loss: 0.05 })],
  [
    "degradation from 1 to 2: duplicates 5 %, rate 1 Mbit/s",
    degrade(between([1], [2], true), { duplicate: 0.05, rate: 1e6 }),
  ],
])("a fault reads '%s'", ([text, effect]) => {
  expect(formatEffect({ nodes: [1], ...effect }, { nodes: String, sites: ["eu", "us"] }).replace(/\s/g, " ")).toBe(
    text,
  );
});
