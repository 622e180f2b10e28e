import { expect, test } from "vitest";
import { releaseNames } from "../../src/gossip/releases/versions.ts";
import { parseScenario } from "../../src/scenario/parse.ts";
import { record } from "./support.ts";

function scenarioOf(...lines: string[]) {
  return parseScenario({ file: "s.yaml", text: ["name: s", ...lines].join("\n"), read: () => "" });
}

test.each(releaseNames)(
  "A.1: release 1.0 beside %s: each node sends infos in its own dialect, on both wires",
  (other) => {
    const scenario = scenarioOf(
      "duration: 1.5 s",
      `cluster: { groups: [{ name: a, nodes: 2, protocol: { preset: cockroach-1.0 } }, { name: b, nodes: 2, protocol: { preset: ${other} } }] }`,
      "network: { sites: { latency: 1 ms }, transport: { kind: grpc, compression: snappy } }",
    );
    const counted = record(scenario);
    expect(record(scenario, { wire: "encoded" }).fingerprint()).toBe(counted.fingerprint());
    const relayed = counted.sent.flatMap(({ node, message }) =>
      message.delta.filter(({ nodeId }) => nodeId > 2 !== node > 2).map(({ record }) => ({ node, record })),
    );
    expect(relayed.length).toBeGreaterThan(0);
    for (const { node, record } of relayed)
      expect(record.dialect).toBe(node <= 2 || other === "cockroach-1.0" ? "v1" : "v2");
  },
);
