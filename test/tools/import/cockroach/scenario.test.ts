import { describe, expect, test } from "vitest";
import { ObservationError, type ObservedCluster } from "../../../../src/tools/import/cockroach/cluster.ts";
import { scenarioText } from "../../../../src/tools/import/cockroach/scenario.ts";
import { parse } from "../../../scenario/support.ts";
import { descriptorOf, heard, infosOfNode, observed } from "./cluster-of.ts";

const textOf = (cluster: ObservedCluster) => scenarioText(cluster, { name: "real", source: "a test", rtt: null });

const region = (region: string, zone: string) => [
  { key: "region", value: region },
  { key: "zone", value: zone },
];

describe("a scenario of an observed cluster", () => {
  test("has its nodes, sites, releases and connections", () => {
    const nodes = [
      descriptorOf(1, { locality: region("eu", "a") }),
      descriptorOf(2, { locality: region("eu", "b"), buildTag: "v24.3.1" }),
      descriptorOf(5, { locality: region("us", "a") }),
    ];
    const observer = observed(nodes.flatMap((node) => infosOfNode(node)));
    observer.connection({ client: 2, server: 1 });
    observer.connection({ client: 5, server: 2 });
    const text = textOf(observer.cluster());
    const { cluster, network, protocol, groupReleases } = parse(text);
    expect(cluster.nodes.map(({ group }) => group)).toEqual(["n1", "n2", "n5"]);
    expect(network.sites).toEqual(["eu-a", "eu-b", "us-a"]);
    expect(cluster.initialConnections).toEqual([
      [2, 1],
      [3, 2],
    ]);
    expect(protocol.preset).toBe("cockroach-23.1");
    expect(groupReleases.map(({ group, protocol }) => [group, protocol.preset])).toEqual([["n2", "cockroach-24.3"]]);
    expect(text).toContain("# assumed: round trips of 0.2 ms in one place");
  });

  test("takes half a measured round trip as the latency of both directions", () => {
    const nodes = ["eu", "us"].map((name, index) => descriptorOf(index + 1, { locality: region(name, "a") }));
    const cluster = observed(nodes.flatMap((node) => infosOfNode(node))).cluster();
    const { network } = parse(textOf({ ...cluster, roundTrips: [{ from: 2, to: 1, duration: 34e6 }] }));
    expect(network.latency.slice(1, 3)).toEqual([17e6, 17e6]);
  });

  test("publishes additional infos with their observed intervals and sizes", () => {
    const infos = [
      ...[1, 2].flatMap((id) => infosOfNode(descriptorOf(id))),
      ...[0, 10, 20].map((at) => heard("health-alert:2", 2, "x".repeat(40), { at, ttl: 20 })),
      heard("quota", 1, "x".repeat(900), { ttl: 60 }),
      heard("settings", 7, "x"),
    ];
    const text = textOf(observed(infos, true).cluster());
    const items = parse(text).workload.flatMap((item) => ("infos" in item ? [item] : []));
    expect(items.map(({ infos, from, every }) => [infos[0], from, every])).toEqual([
      [{ key: "health-alert:{node}", size: 40, ttl: 20e9 }, [2], 10e9],
      [{ key: "quota", size: 900, ttl: 60e9 }, [1], 30e9],
      [{ key: "settings", size: 1, ttl: Number.POSITIVE_INFINITY }, [1], null],
    ]);
    expect(text).toContain("# assumed: published again after half of its time to live");
    expect(text).toContain("# assumed: node 1 publishes what node 7 did");
  });

  test("takes the options of background traffic from the observations", () => {
    const observer = observed([
      ...[1, 2, 3].flatMap((id) => infosOfNode(descriptorOf(id), 999)),
      heard("sentinel", 1, "0123456789abcdef", { ttl: 3 }),
      heard("distsql-draining:9", 9, "x"),
    ]);
    const [background] = parse(textOf(observer.cluster())).workload;
    expect(background).toMatchObject({ sentinelTtl: 3e9, storeSize: 999, removedNodes: 1, distsqlVersion: false });
  });

  test("lists in a comment what a scenario cannot publish", () => {
    const observer = observed([...infosOfNode(descriptorOf(1)), heard("my system-db copy", 1, "x")]);
    const text = textOf(observer.cluster());
    expect(text).toContain('# left out: "my system-db copy", 1 B: ');
    expect(parse(text).workload).toHaveLength(1);
  });

  test("is valid whatever names and keys contain", () => {
    const withSyntax = ['"\n- evil: true #', "{node}", "\u2028\u202e\u0000", "all", "null", "a,b;c|d"];
    const hostile = [...withSyntax, "x".repeat(5000), "ümlaut 🙂"];
    const nodes = hostile.map((value, index) =>
      descriptorOf(index + 1, { locality: [{ key: value, value }], buildTag: value }),
    );
    const observer = observed([
      ...nodes.flatMap((node) => infosOfNode(node)),
      ...hostile.map((key) => heard(key, 1, "x")),
      ...hostile.map((key) => heard(`${key}:1`, 1, "x", { ttl: 1 })),
    ]);
    observer.skip("bad\nname: evil");
    const scenario = parse(textOf(observer.cluster()));
    expect(scenario.name).toBe("real");
    expect(scenario.cluster.nodes).toHaveLength(hostile.length);
  });

  test("requires at least one node", () => {
    expect(() => textOf(observed([heard("quota", 1, "x")]).cluster())).toThrow(ObservationError);
  });
});
