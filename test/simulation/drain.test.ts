import { expect, test } from "vitest";
import { formatUnderWay } from "../../src/runner/terminal/interim-answers.ts";
import { scenarioOf } from "../measure/support.ts";
import { measure, run } from "../running.ts";

// Its timers double twice a second, and it delivers nothing.
const storm = `export default { name: "storm", start(host) {
  const split = () => { host.after(5e8, split); host.after(5e8, split); };
  return { publish: split, receive() {} };
} };`;
const scenario = scenarioOf(
  {
    duration: "2 s",
    protocol: { module: "./storm.mjs" },
    cluster: { nodes: 100 },
    workload: [{ key: "k", from: 1, at: "1 s", size: "8 B" }],
  },
  { "storm.mjs": storm },
);

test("work that multiplies after the end stops at a number of events, and shows as progress", { tags: "slow" }, () => {
  const { probes, measurements } = measure(scenario);
  const seen: { time: number; events: number }[] = [];
  const { events } = run(scenario, { seed: 1, probes, onProgress: (time, _, events) => seen.push({ time, events }) });
  expect(measurements().dissemination.account).toMatchObject({
    underWay: 99,
    obstacle: "the nodes were still busy 500,000 events after the end of the run",
  });
  const counts = [events, ...seen.map((one) => one.events), events + 500_000];
  const steps = counts.slice(1).map((count, at) => count - counts[at]);
  expect([Math.min(...steps), Math.max(...steps)]).toEqual([0, 4096]);
  expect(seen.at(-1).time).toBeGreaterThan(5e9);
});

test.each([true, false])("a wait outlasts 200,000 events only if it makes progress: %s", (progresses) => {
  // 10,000 events a second.
  const clock = `export default { name: "clock", start(host) {
    (function tick() { host.after(2e5, tick); })();
    return { publish() {}, receive() {} };
  } };`;
  const ticking = { duration: "1 s", protocol: { module: "./clock.mjs" }, cluster: { nodes: 2 } };
  let gaveUp = false;
  const isWaiting = ({ time, hasGivenUp = false, keepWaiting }) => {
    gaveUp = hasGivenUp;
    if (progresses) keepWaiting?.();
    return time < 25e9;
  };
  run(scenarioOf(ticking, { "clock.mjs": clock }), { seed: 1, probes: [{ isWaiting }] });
  expect(gaveUp).toBe(!progresses);
});

test("the progress line says that the run is past its end", () => {
  expect(formatUnderWay({ scenario, name: "storm", seed: 1 }, [5e9, 0])).toBe(
    "waiting for the last deliveries, 3 s after the end (storm, seed 1)",
  );
});
