import { describe, expect, it } from "vitest";
import { parseScenario } from "../../../src/scenario/parse.ts";
import { tryScenario } from "../../../src/tools/explore/trial.ts";

/** A cluster of two that lose each other, and what is wrong with it a minute later. */
function cluster(parts: { join: string; host?: string; workload: string; faults: string }): string {
  const text = `
name: limits
duration: 90 s
cluster: { nodes: 2, join: ${parts.join}, start: { within: 0 s, ids: at-start, dialSelf: true } }
network: { sites: { latency: 1 ms } }
host: { ${parts.host ?? ""} }
workload: [${parts.workload}]
faults: [${parts.faults}]
expect: { invariants: converge }
`;
  const scenario = parseScenario({ file: "limits.yaml", text, read: () => "" });
  return tryScenario(scenario, { seed: 1 })
    .failures.map((failure) => failure.text)
    .join();
}

/** The protocol does not promise that these merge, so random worlds (test/tools/explore/random-world.ts) do not demand it. */
describe("clusters that never merge", () => {
  const isCut = "{ partition: [[1], [2]], at: 0 s, for: 10 s }";
  const sentinelAt = (node: number) => `{ key: sentinel, from: ${node}, every: 2 s, ttl: 4 s, size: 16 B }`;

  it("a node with the sentinel whose first dial failed and that nobody knows: it is not stalled (Q1), so it never dials again (T1)", {
    tags: "slow",
  }, () => {
    const faults = isCut;
    expect(cluster({ join: "line", workload: sentinelAt(2), faults })).toContain("no streams connect {1} and {2}");
    expect(cluster({ join: "line", workload: sentinelAt(1), faults })).toBe("");
    expect(cluster({ join: "line", workload: "", faults })).toBe("");
  });

  it("two parts that both have the sentinel", () => {
    // Rule E12.
    const eternal = "{ key: sentinel, from: [1, 2], size: 16 B }";
    expect(cluster({ join: "first", workload: eternal, faults: isCut })).toContain("no streams connect");
  });

  it("nodes that clean up their bootstrap addresses while they have the sentinel and know no other node: the join list is lost (H3)", {
    tags: "slow",
  }, () => {
    const workload = `${sentinelAt(1)}, { key: sentinel, from: 2, at: 11 s, ttl: 10 s, size: 16 B }`;
    // Node 2 has a sentinel of its own while node 1 is down.
    const faults = "{ partition: [[1], [2]], at: 0 s, for: 30 s }, { crash: 1, at: 2 s, restart: 20 s }";
    const run = (persist: boolean) =>
      cluster({ join: "first", host: `persistAddresses: ${persist}`, workload, faults });
    expect(run(true)).toContain("no streams connect {2} and {1}");
    expect(run(false)).toBe("");
  });
});
