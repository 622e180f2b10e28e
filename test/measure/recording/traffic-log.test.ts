import { expect, test } from "vitest";
import { Random } from "../../../src/kernel/random.ts";
import { TrafficLog } from "../../../src/measure/recording/traffic-log.ts";
import { idle, ids, ms, plain, us } from "../rig.ts";

test.for([
  [20, 1],
  [1030, 2],
  [2100, 4],
])("the traffic of %i ms is summed in frames of %i ms", ([length, frame]) => {
  const random = new Random("traffic");
  const log = new TrafficLog(2, ["a", "b", "c"]);
  const loads = [{ ...idle, busy: 7 * ms }, { ...idle }];
  for (const node of [1, 2]) log.started(0, node, loads[node - 1]);
  const zeros = (width: number) => Array((length / frame) * width).fill(0);
  const [sentBytes, busyPercent, backlogUs, kindBytes, kindMessages, hopCount, hopSum, hopMax] = [
    2, 2, 2, 3, 3, 1, 1, 1,
  ].map(zeros);
  for (let time = 0; time < length; time += 0.5) {
    const [node, kind, size, row] = [random.below(2), random.below(3), 1 + random.below(9), Math.floor(time / frame)];
    loads[node].currentBacklog = size * us;
    log.sent(time * ms, node + 1, 2 - node, { kind: "abc"[kind], length: size });
    log.arrived(time * ms, size);
    loads[node].busy += 0.2 * ms;
    sentBytes[2 * row + node] += size;
    busyPercent[2 * row + node] += 20 / frame;
    backlogUs[2 * row + node] = Math.max(size, backlogUs[2 * row + node]);
    kindBytes[3 * row + kind] += size;
    kindMessages[3 * row + kind]++;
    hopCount[row]++;
    hopSum[row] += size;
    hopMax[row] = Math.max(size, hopMax[row]);
  }
  const columns = log.columns();
  const expected = { sentBytes, busyPercent, backlogUs, kindBytes, kindMessages, hopCount, hopSum, hopMax };
  for (const [name, values] of Object.entries(expected)) expect(columns[name].join(), name).toBe(values.join());
  expect(log.frames).toEqual({ frame: frame * ms, pairFrame: 8 * ms });
});

test.for([
  [500, 200],
  [2000, 64],
])("%i nodes get at most %i frames", ([nodes, frames]) => {
  const log = new TrafficLog(nodes, []);
  log.advance(frames * ms - 1);
  expect(log.frames.frame).toBe(ms);
  log.arrived(frames * ms, 1);
  expect(log.frames.frame).toBe(2 * ms);
});

test("each directed pair has a row for each 8 ms with traffic", () => {
  const log = new TrafficLog(2, ["a"]);
  const send = (time: number, from: number, length: number) =>
    log.sent(time * ms, from, 3 - from, { kind: "a", length });
  send(0, 1, 1);
  send(7, 1, 2);
  send(8, 2, 4);
  send(9, 1, 8);
  send(24, 2, 16);
  expect(plain(log.columns())).toMatchObject({
    pairFrom: [1, 2],
    pairTo: [2, 1],
    pairMessages: [3, 2],
    loadPair: [0, 0, 1, 1],
    loadFrame: [0, 1, 1, 3],
    loadBytes: [3, 8, 4, 16],
  });
});

test("beyond 80,000 rows the frames of pairs double, and no byte changes its pair or time", () => {
  const log = new TrafficLog(100, ["a"]);
  const messages = ids(100).map((length) => ({ kind: "a", length }));
  for (let frame = 0; frame < 804; frame++) {
    for (const sent of messages) log.sent(frame * 8 * ms, 1, sent.length, sent);
    if (frame === 800) expect(log.frames.pairFrame).toBe(8 * ms);
  }
  const { loadPair, loadFrame, loadBytes } = log.columns();
  const sums = new Float64Array(402 * 100);
  for (let row = 0; row < loadPair.length; row++) sums[100 * loadFrame[row] + loadPair[row]] += loadBytes[row];
  expect(sums.findIndex((bytes, at) => bytes !== 2 * (1 + (at % 100)))).toBe(-1);
  // The frame that was half over has a row for each half.
  expect([log.frames.pairFrame, loadPair.length]).toEqual([16 * ms, 403 * 100]);
});
