// An update is lost, and has a cause, only on evidence from the run.
import { describe, expect, test } from "vitest";
import { reportOf } from "./support.ts";

describe("a node that restarts", () => {
  test("has an update delivered when it gets a newer one after its return", { tags: "slow" }, () => {
    const { metrics, measurements } = reportOf({
      version: 2,
      cluster: { nodes: 12, overlay: "tree" },
      network: { sites: { latency: "5 ms" } },
      workload: [{ key: "load:{node}", from: "all", every: "1 s", size: "100 B" }],
      faults: [{ at: "10 s", stop: "all", each: "3 s", restart: "2 s" }],
    });
    expect(metrics).toMatchObject({ "dissemination.delivered": 1, "dissemination.incomplete": 0 });
    const { t100 } = measurements.dissemination;
    expect(t100.censored).toBeUndefined();
    // An update waits for a parent's outage, and then for that of the node itself.
    expect(t100.max).toBeGreaterThan(5e9);
  });
});
