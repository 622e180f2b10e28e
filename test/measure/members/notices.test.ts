import { expect, test } from "vitest";
import { detectionProbe } from "../../../src/measure/members/detection.ts";
import { ViewsProbe } from "../../../src/measure/members/views.ts";

const observers = [2, 3, 4, 5, 6];

const detectors = {
  views() {
    const probe = new ViewsProbe(6);
    for (const node of [1, ...observers]) probe.nodeUp(0, node);
    for (const node of observers) probe.viewChanged(0, node, 1, "alive");
    return { probe, notice: (time: number, node: number) => probe.viewChanged(time, node, 1, "dead") };
  },
  connections() {
    const probe = detectionProbe();
    for (const node of [1, ...observers]) probe.nodeUp(0, node);
    for (const node of observers) probe.connection(0, node, { type: "accepted", peerId: 1 });
    return { probe, notice: (time: number, node: number) => probe.connection(time, node, { type: "left", peerId: 1 }) };
  },
};

test.each([
  ["views", false],
  ["views", true],
  ["connections", false],
] as const)("by %s, three of four surviving observers notice (the node returns: %s)", (kind, returns) => {
  const { probe, notice } = detectors[kind]();
  expect(probe.notices.measurement()).toEqual({});
  probe.nodeDown(100, 1);
  probe.nodeDown(105, 6);
  notice(110, 2);
  notice(130, 3);
  notice(130, 4);
  if (returns) probe.nodeUp(150, 1);
  probe.ended(200);
  expect(probe.notices.measurement().noticed).toEqual([
    { time: 10, share: 0.25 },
    { time: 30, share: 0.75 },
    { time: returns ? 50 : 100, share: 0.75 },
  ]);
});
