import { describe, expect, test } from "vitest";
import { namedBy } from "../../report/run/causes/named.ts";
import { reportOf } from "../../report/simulated-report.ts";
import { ms, quiet, scripted } from "./scripted-node.ts";

// The scripted cluster has room for 40 nodes, so the second life of node 2 is member 42.
const afterRestartOf2 = (options) => {
  const lives = { 2: 1 };
  const rig = scripted(3, { ...quiet, ...options }, { lifeOf: (id) => lives[id] ?? 1, seesFormer() {} });
  lives[2] = 2;
  return rig;
};

test("a new name is a second member beside the old one", () => {
  const { hear, codec, members } = afterRestartOf2({ randomizeNodeName: true });
  hear(2, codec.alive(42, 1));
  expect(members.livingPeers().sort((a, b) => a - b)).toEqual([2, 3, 42]);
  expect(codec.addressOf(42)).toBe(codec.addressOf(2));
  expect(codec.nameOf(42)).not.toBe(codec.nameOf(2));
});

test("a process does not answer a ping for its former name", () => {
  const { hear, codec, sentOf, counted } = scripted(3, { ...quiet, randomizeNodeName: true }, { life: 2 });
  hear(2, codec.ping(2, 1, 7));
  hear(2, codec.ping(2, 41, 8));
  expect([sentOf("ack").map(({ parts }) => parts[0].sequence), counted]).toEqual([[8], ["misdirectedPings"]]);
});

test.each([
  ["alive", null, { deadNodeReclaimTime: ms }, false],
  ["left", 2, {}, true],
  ["dead", 3, {}, false],
  ["dead for longer than the reclaim time", 3, { deadNodeReclaimTime: 30_000 * ms }, true],
  ["dead for less than the reclaim time", 3, { deadNodeReclaimTime: 32_000 * ms }, false],
  ["dead for 31 s in Consul", 3, { delegate: "consul" }, true],
])("a new address for a name that is %s", (_, accuser, options, isTaken) => {
  const { hear, codec, members, until, counted } = afterRestartOf2({ newAddressOnRestart: true, ...options });
  if (accuser !== null) hear(3, codec.accusation("dead", 2, 1, accuser));
  until(31_000);
  hear(2, codec.alive(42, 1));
  expect([members.isLiving(42), members.length, counted.includes("addressConflicts")]).toEqual([isTaken, 3, !isTaken]);
});

describe("in a cluster", { tags: "slow" }, () => {
  const run = (protocol: string, join: string, fault: string, duration = "150 s") => {
    const report = reportOf(`duration: ${duration}
protocol: { ${protocol} }
cluster: { nodes: 6, join: ${join} }
network: { sites: { names: [a, b], latency: 1 ms } }
workload: []
faults: [${fault}]`);
    const [{ metrics, measurements }] = report.runs;
    return { metrics, measurements, cause: namedBy(report) };
  };
  const crash = "{ at: 60 s, crash: 6, restart: 3 s }";
  const rolling = "{ at: 60 s, stop: 1-4, each: 1 s, drain: 5 s, restart: 5 s }";

  test.each(["", "newAddressOnRestart: true", "zoneAwareRouting: true"])(
    "dskit's old member times out (%s)",
    (more) => {
      const { metrics, measurements } = run(`preset: dskit, ${more}`, "first", crash);
      // One probe of 5 s, and a suspicion of at least four more.
      expect(metrics["detection.dead.max"]).toBeGreaterThan(25_000 * ms);
      expect(measurements.faults[0].impact.detection.time).toBe(metrics["detection.dead.max"]);
      expect(metrics["protocol.misdirectedPings"] > 0).toBe(!more.startsWith("newAddress"));
      expect(measurements).toMatchObject({
        membership: { complete: true },
        protocol: { views: { suspicions: 6, falseSuspicions: 0, falseDeaths: 0 } },
      });
    },
  );

  test("a node with a fixed name and a new address is locked out", () => {
    const { metrics, measurements, cause } = run(
      "preset: dskit, randomizeNodeName: false, newAddressOnRestart: true",
      "first",
      crash,
      "90 s",
    );
    expect(metrics["protocol.addressConflicts"]).toBeGreaterThan(0);
    expect([measurements.membership.complete, cause.faults]).toEqual([false, [0]]);
  });

  test.each([0, 3])("a leave that takes one round is sent before the exit, with %i writers", (writers) => {
    const protocol = `preset: dskit, gossipNodes: 4, maxConcurrentWrites: ${writers}`;
    const { metrics, measurements } = run(protocol, "first", "{ at: 60 s, stop: 6, drain: 20 s }");
    expect(measurements.protocol.views.suspicions).toBe(0);
    expect(metrics["detection.dead.max"]).toBeLessThan(1000 * ms);
  });

  test("seeds that are down together split the cluster, and a DNS name does not", () => {
    expect(run("preset: dskit", "{ first: 3 }", rolling).cause.settings).toContain("cluster.join");
    expect(run("preset: dskit", "{ dns: all }", rolling).measurements.membership.complete).toBe(true);
  });

  test.each(["first", "{ nodes: [5] }", "line"])(
    "Consul's agents do not miss a seed that starts with them: %s",
    (join) => {
      expect(run("preset: consul-lan", join, "", "5 s").metrics["protocol.failedJoins"]).toBe(0);
    },
  );
});
