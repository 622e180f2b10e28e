import { expect, test } from "vitest";
import { second } from "../../../src/kernel/time.ts";
import { reportOf } from "../../measure/support.ts";

// Four real agents of Serf 0.9.4 were whole again 10 s after such a partition: they reconnect every 30 s.
test.each(["serf-lan", "serf-wan"])("%s heals a long partition", { tags: "slow" }, (protocol) => {
  const faults = [{ partition: [["1-2"], ["3-4"]], at: "60 s", for: "5 min" }];
  const fields = { version: 2, duration: "8 min", seeds: 5, nodes: 4, network: { latency: "0.05 ms" }, faults };
  for (const { measurements } of reportOf({ ...fields, protocol }).runs) {
    const { complete, changes } = measurements.membership;
    expect(complete).toBe(true);
    expect(changes.at(-1).time).toBeGreaterThan(360 * second);
    expect(changes.at(-1).time).toBeLessThan(395 * second);
  }
});
