import { expect, test } from "vitest";
import { busiestNode, SenderHistory } from "../../../src/measure/bytes/busiest-share.ts";
import { reportOf } from "../support.ts";

test.for<[string, number[], number[], number | null, number | null]>([
  ["a lead that repeats lasts", [7, 1, 1, 1], [14, 2, 2, 2], 0.7, 1],
  ["leads that move from node to node are luck", [3, 1, 2, 2], [2, 2, 3, 1], 0.25, null],
  ["one node's lead in both halves counts for little among lucky nodes", [14, 16, 4, 6], [14, 4, 12, 10], 0.25, null],
  ["a node that leads in each half keeps its lead among lucky nodes", [17, 16, 1, 6], [17, 1, 16, 6], 0.425, 1],
  ["an empty half leaves the window's share", [0, 0, 0, 0], [1, 5, 1, 1], 0.625, 2],
  ["without traffic there is no share", [0, 0], [0, 0], null, null],
])("%s", ([, first, second, share, node]) => {
  const whole = Float64Array.from(first, (bytes, index) => bytes + second[index]);
  expect(busiestNode(Float64Array.from(first), whole)).toEqual(share && { share: expect.closeTo(share, 9), node });
});

test.for([20, 33, 1000])("a burst before the time that is asked for does not count, in a run of %i bins", (bins) => {
  const history = new SenderHistory(0, 1);
  const sent = new Float64Array(2);
  for (let time = 0; time < bins; time++) {
    history.record(time, sent);
    sent[0] += time < 5 ? 1e6 : 1;
    sent[1] += 3;
  }
  expect(history.busiestSince(5, sent)).toEqual({ node: 2, share: expect.closeTo(0.75, 9) });
});

test.for([2, 10, 60, 400])("luck is discounted in the last %i bins of a long run", (span) => {
  const history = new SenderHistory(0, 1);
  const sent = new Float64Array(2);
  for (let time = 0; time < 1200; time++) {
    history.record(time, sent);
    // The first node leads early in the span, and the second one later.
    sent[time < 1200 - span / 2 ? 0 : 1] += time < 1200 - span / 2 ? 3 : 1;
  }
  expect(history.busiestSince(1200 - span, sent).share).toBeLessThan(0.6);
});

test("Consul's peers are alike, although its event buffer fills slowly", { tags: "slow" }, () => {
  const workload = [{ key: "e:{seq}", every: "2 s", size: "100 B" }];
  const { metrics } = reportOf({ version: 2, nodes: 30, protocol: "consul-lan", workload });
  // Even undiscounted, chance gives no node a third more than the mean in 40 rounds of push/pull.
  expect(metrics["steady.busiestNodeWirePerSecond"]).toBeLessThan((1.35 * metrics["steady.wirePerSecond"]) / 30);
});

test("the steady rate of the busiest node is the same with the cold start in the window", { tags: "slow" }, () => {
  const [bare, warm] = [{}, { warmup: "4 s" }].map(
    (fields) => reportOf({ version: 2, duration: "24 s", cluster: { nodes: 40 }, ...fields }).metrics,
  );
  expect(bare["bytes.wirePerSecondPerNode.max"]).toBeGreaterThan(1.5 * warm["bytes.wirePerSecondPerNode.max"]);
  expect(bare["steady.busiestNodeWirePerSecond"] / warm["bytes.wirePerSecondPerNode.max"]).toBeCloseTo(1, 1);
  expect(bare["steady.busiestNode"]).toBe(warm["bytes.busiestNode"]);
});
