import { describe, expect, test } from "vitest";
import { reportOf } from "../../../measure/support.ts";
import { namedBy } from "./named.ts";

const lan = { preset: "memberlist-lan" };
const config = { key: "config", from: 2, at: "3 s", every: "3 s", size: "32 B" };

describe.for([[[]], [[config]]])("with the workload %j", { tags: "slow" }, ([workload]) => {
  const causeOf = (fields: object) =>
    namedBy(
      reportOf({ protocol: lan, cluster: { nodes: 4 }, network: { sites: { latency: "1 ms" } }, workload, ...fields }),
    );

  test("a node that restarts as its own only seed is named, and either remedy works", () => {
    const restart = { duration: "40 s", faults: [{ at: "20 s", stop: 1, drain: "1 s", restart: "2 s" }] };
    expect(causeOf(restart)).toMatchObject({ nodes: [1], settings: ["cluster.join", "{ dns: all }"] });
    for (const join of [{ first: 2 }, { dns: "all" }])
      expect(causeOf({ ...restart, cluster: { nodes: 4, join } })).toBeNull();
  });

  const halves = [["1-2"], ["3-4"]];

  test("a lone seed that its peers took back is not blamed for a later partition", () => {
    // A peer picks it for a push-pull about every 30 s.
    const faults = [
      { at: "5 s", crash: 1, restart: "100 ms" },
      { at: "600 s", partition: halves },
    ];
    expect(causeOf({ duration: "630 s", faults })).toMatchObject({ faults: [1], settings: [] });
  });

  test("members that were purged during a long partition are the cause, and the remedy works", () => {
    const long = { duration: "150 s", faults: [{ at: "10 s", for: "80 s", partition: halves }] };
    const settings = ["protocol.gossipToTheDeadTime", "protocol.rejoinInterval"];
    expect(causeOf(long)).toMatchObject({ faults: [0], settings });
    expect(causeOf({ ...long, protocol: { ...lan, rejoinInterval: "20 s" } })).toBeNull();
  });

  test("a partition that ended before anybody was purged gets no remedy", () => {
    const faults = [{ at: "10 s", for: "31 s", partition: halves }];
    expect(causeOf({ duration: "41.001 s", faults }).settings).toEqual([]);
  });
});
