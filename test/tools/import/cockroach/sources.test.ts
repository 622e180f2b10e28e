import { describe, expect, test } from "vitest";
import { ObservationError } from "../../../../src/tools/import/cockroach/cluster.ts";
import { decodedValue, formatValue } from "../../../../src/tools/import/cockroach/decoded-value.ts";
import { ClusterObserver } from "../../../../src/tools/import/cockroach/observer.ts";
import { observeText } from "../../../../src/tools/import/cockroach/sources.ts";
import { descriptorOf, heard, infosOfNode, observed, statusJson } from "./cluster-of.ts";

function read(...texts: readonly string[]) {
  const observer = new ClusterObserver({ isContinuous: false });
  const found = texts.map((text) => observeText(text, observer));
  return { found, cluster: observer.cluster() };
}

const edges = (...texts: readonly string[]) =>
  read(...texts).cluster.connections.map(({ client, server }) => `${client}>${server}`);

describe("the status of a node's gossip", () => {
  const infos = [
    ...infosOfNode(descriptorOf(1)),
    heard("sentinel", 1, "0123456789abcdef", { ttl: 4.5, hops: 0 }),
    heard("quota", 1, "x"),
  ];

  test("is read as served over HTTP, and as stored in a debug zip", () => {
    const [http, zip] = [read(statusJson(infos)), read(statusJson(infos, { isGo: true }))];
    expect(http.found).toEqual(["4 infos"]);
    expect(http.cluster.infos.map(({ key, ttl }) => [key, ttl])).toEqual([
      ["node:1", 7200e9],
      ["quota", Number.POSITIVE_INFINITY],
      ["sentinel", 4.5e9],
      ["store:1", 20e9],
    ]);
    expect(zip.cluster).toEqual(http.cluster);
  });

  test("is found within other text", () => {
    const pasted = `$ curl http://localhost:8080/_status/gossip/local\r\nHTTP/1.1 200 OK\r\n\r\n${statusJson(infos)}\n$ \n`;
    expect(read(pasted).found).toEqual(["4 infos"]);
    expect(read(`Here it is:\n\`\`\`json\n${statusJson(infos)}\n\`\`\``).found).toEqual(["4 infos"]);
    expect(read(`[${statusJson(infos)}, ${statusJson(infos)}]`).cluster.infos).toHaveLength(4);
    expect(read(`{"nodes": {"1": ${statusJson(infos)}}}`).cluster.infos).toHaveLength(4);
    expect(read(statusJson(infos).replace(/^/gm, "> ")).found).toEqual(["4 infos"]);
  });

  test("yields intervals from two snapshots, even if versions between them were missed", () => {
    const at = (time: number) => [
      heard("sentinel", 1, "0123456789abcdef", { at: time - (time % 3), ttl: 6 }),
      heard("cluster-id", 1, "0123456789abcdef", { at: time - (time % 3) }),
      heard("odd", 1, "x", { at: time }),
    ];
    const { cluster } = read(statusJson(at(100)), statusJson(at(110)));
    expect(cluster).toEqual(observed([...at(100), ...at(110)]).cluster());
  });

  test("yields connections, and identifies the responding node by its own infos", () => {
    const status = {
      ...JSON.parse(statusJson([heard("quota", 3, "x", { hops: 0 })])),
      client: { connStatus: [{ connStatus: { nodeId: 1, address: "a:1", ageNanos: "5" }, metrics: {} }], maxConns: 3 },
      server: { connStatus: [{ nodeId: 2, address: "b:2", ageNanos: "5" }], maxConns: 3 },
      connectivity: { sentinelNodeId: 1, clientConns: [{ sourceId: 4, targetId: 1 }] },
    };
    expect(edges(JSON.stringify(status))).toEqual(["2>3", "3>1", "4>1"]);
  });

  test.each([
    ['{"infos": {"a"', "line 1: JSON that is cut off: its end is missing"],
    ['{\n"infos": {"a": nonsense}\n}', "line 2: this is not valid JSON"],
  ])("that is damaged is refused: %#", (text, message) => {
    expect(() => read(text)).toThrow(ObservationError);
    expect(() => read(text)).toThrow(message);
  });

  test("is omitted with a note if it is truncated and another one is complete", () => {
    const [whole, cut] = [statusJson(infos), statusJson(infos).slice(0, 500)];
    for (const text of [`${whole}\n${cut}`, `${cut}\n\`\`\`\n${whole}`]) {
      const { found, cluster } = read(text);
      expect(found).toEqual(["4 infos"]);
      expect(cluster.skipped).toEqual([expect.stringMatching(/^line \d+: JSON that is cut off/)]);
    }
  });

  test.each([
    "",
    "hello",
    '{"members": [{"name": "serf"}], "infos": []}',
    `PNG\0${statusJson(infos)}`,
    '"a": 1\n"b": 2',
    "[]",
    '{"nodes": [{"id": 1}]}',
    "0.12345678901234567890",
  ])("other things are nothing: %#", (text) => {
    expect(read(text).found).toEqual([null]);
  });

  test("hostile numbers, keys and values cause at most a note", () => {
    const info = { value: { rawBytes: "AAAA" }, nodeId: 1e300, hops: -5, origStamp: "x", ttlStamp: {} };
    const range = { value: { rawBytes: "AAAAAAP/////" } };
    const { cluster } = read(
      JSON.stringify({ infos: { "node:1": info, __proto__: info, "store:-1": null, "first-range": range } }),
      JSON.stringify({ infos: { "liveness:1": { value: { rawBytes: "not base64!" } } } }),
    );
    expect(cluster.skipped.length).toBeGreaterThan(0);
    expect(cluster.nodes).toEqual([]);
  });
});

describe("the status of nodes", () => {
  const status = (id: number, latency: Record<string, unknown>) => ({
    desc: {
      nodeId: id,
      address: { networkField: "tcp", addressField: `n${id}:26257` },
      locality: { tiers: [{ key: "region", value: `r${id}` }] },
      ServerVersion: { majorVal: 24, minorVal: 1 },
    },
    buildInfo: { tag: "v24.1.2" },
    storeStatuses: [{ desc: { storeId: id * 10 } }],
    activity: latency,
  });

  test("yields nodes, stores and measured round trips", () => {
    const nodes = [status(1, { 2: { latency: "31000000" } }), status(2, { 1: { latency: 30_000_000 }, 3: {} })];
    const { found, cluster } = read(JSON.stringify({ nodes }));
    expect(found).toEqual(["2 nodes"]);
    expect(cluster.nodes[0]).toEqual({
      id: 1,
      address: "n1:26257",
      locality: [{ key: "region", value: "r1" }],
      version: { major: 24, minor: 1, patch: 0, unstable: 0 },
      buildTag: "v24.1.2",
      stores: [10],
    });
    expect(cluster.roundTrips).toEqual([
      { from: 1, to: 2, duration: 31e6 },
      { from: 2, to: 1, duration: 30e6 },
    ]);
  });
});

describe("logs", () => {
  test("with the gossip status, in the format of each release", () => {
    const old = [
      "10.0.0.1: I170102 03:04:05.678901 57 gossip/gossip.go:500  [n1] gossip status (ok, 4 nodes)",
      "gossip client (1/3 cur/max conns)",
      "  2: 10.0.0.2:26257 (1h2m3s: infos 5/6 sent/received, bytes 7B/8B sent/received)",
      "gossip server (1/3 cur/max conns, infos 5/6 sent/received, bytes 7B/8B sent/received, refused 2 conns)",
      "  3: 10.0.0.3:26257 (59s)",
    ];
    const later = "I230102 03:04:05.678901 57 gossip/gossip.go:700 ⋮ [T1,n4] 99 ";
    const marked = [
      ` gossip status (ok, 4 nodes)`,
      `+gossip client (1/3 cur/max conns)`,
      `+  1: ‹10.0.0.1:26257› (4m3s: infos 5/6 sent/received, bytes 7B/8B sent/received)`,
      `+gossip server (0/3 cur/max conns, infos 5/6 sent/received, bytes 7B/8B sent/received)`,
    ].map((line) => later + line);
    const { cluster } = read(old.join("\n"), marked.join("\n"));
    expect(cluster.connections.map(({ client, server }) => `${client}>${server}`)).toEqual(["1>2", "3>1", "4>1"]);
    expect(cluster.nodes.map(({ id, address }) => [id, address])).toEqual([
      [1, "10.0.0.1:26257"],
      [2, "10.0.0.2:26257"],
      [3, "10.0.0.3:26257"],
      [4, ""],
    ]);
  });

  test("in JSON", () => {
    const message = "gossip status (ok, 2 nodes)\ngossip client (1/3 cur/max conns)\n  2: a:1 (3s: infos 1/1)";
    expect(edges(JSON.stringify({ tag: "cockroach.health", tags: { n: "1" }, message }))).toEqual(["1>2"]);
  });

  test("with the connectivity, of which the last one counts", () => {
    const log = (edges: string) =>
      `I181102 03:04:05.6 5 gossip/gossip.go:600  [n1] gossip connectivity\n  n1 [sentinel];\n  ${edges}\n`;
    expect(edges(log("n2 -> n1; n3 -> n1;") + log("n2 -> n1; n3 -> n2;"))).toEqual(["2>1", "3>2"]);
    expect(edges("gossip connectivity\n\tn2 -> n1\n\tn3 -> n1\n")).toEqual(["2>1", "3>1"]);
  });

  test("with a number of nodes without names", () => {
    const { cluster } = read("[n7] gossip status (ok, 5 nodes)");
    expect(cluster.nodes.map(({ id }) => id)).toEqual([1, 2, 3, 4, 7]);
    expect(cluster.assumed).toHaveLength(1);
    expect(read("[n7] gossip status (ok, 9999999 nodes)").cluster.nodes).toHaveLength(1);
  });

  test("with refusals, which name nodes", () => {
    const { cluster } = read("[n2] refusing gossip from node 4 (max 3 conns); forwarding to 3 ({tcp host-3:26257})");
    expect(cluster.nodes.map(({ id, address }) => [id, address])).toEqual([
      [2, ""],
      [3, "host-3:26257"],
      [4, ""],
    ]);
  });
});

test("the output of `debug gossip-values` is decoded", () => {
  const { found, cluster } = read(`$ cockroach debug gossip-values --insecure
"cluster-id": 00112233-4455-6677-8899-aabbccddeeff
"distsql-version:1": {Version:30 MinAcceptedVersion:30}
"first-range": r1:/{Min-System/} [(n2,s3):1, (n1,s1):2, next=3, gen=5]
"gossip-clients:2": 1
"liveness:1": {NodeID:1 Epoch:7 Expiration:1600000000.5,0 Draining:true Membership:active}
"node:1": {NodeID:1 Address:{NetworkField:tcp AddressField:db-1:26257} Attrs:ssd Locality:region=x,zone=y ServerVersion:20.1 BuildTag:v20.1.3 StartedAt:1590000000000000000 LocalityAddress:[]}
"store:3": {StoreID:3 Attrs: Node:{NodeID:2 Address:{NetworkField:tcp AddressField:db-2:26257} Attrs: Locality: ServerVersion:20.1} Capacity:disk (capacity=2.0 TiB, available=1.5 TiB, used=17 MiB, logicalBytes=40 MiB), ranges=57, leases=9, queries=1.5, writes=0.25}
"stuff": anything
`);
  expect(found).toEqual(["8 gossip values"]);
  expect(cluster.clusterId).toBe("00112233-4455-6677-8899-aabbccddeeff");
  expect(cluster.rangeReplicas).toEqual([2, 1]);
  expect(cluster.connections).toEqual([{ client: 2, server: 1 }]);
  expect(cluster.nodes[0]).toMatchObject({
    address: "db-1:26257",
    buildTag: "v20.1.3",
    locality: [{ key: "region" }, { value: "y" }],
  });
  expect(cluster.infos.map((info) => `${info.key} = ${formatValue(info)}`)).toEqual([
    "cluster-id = 00112233-4455-6677-8899-aabbccddeeff",
    "distsql-version:1 = { version: 30, min_accepted_version: 30 }",
    "first-range = r1 on n2, n1",
    "gossip-clients:2 = 1",
    "liveness:1 = epoch 7, draining",
    "node:1 = db-1:26257 region=x,zone=y v20.1.3 (ssd)",
    "store:3 = on n2: 57 ranges, 9 leases, 17 MiB used, 1.5 TiB of 2 TiB available",
    "stuff = anything",
  ]);
  expect(decodedValue(cluster.infos[4]!)).toMatchObject({ epoch: 7n, draining: true });
});

test.each([
  [
    "node status",
    "  id |  address  | build | locality\n-----+-----------+-------+---------\n   1 | a:1 | v23.1.1 | region=x,zone=1\n   2 | b:1 | v23.1.1 | region=y\n(2 rows)\n",
  ],
  [
    "tab separated",
    "node_id\tnetwork\taddress\tlocality\tbuild_tag\n1\ttcp\ta:1\tregion=x,zone=1\tv23.1.1\n2\ttcp\tb:1\tregion=y\tv23.1.1\n",
  ],
  ["CSV", 'node_id,address,locality,build_tag\n1,a:1,"region=x,zone=1",v23.1.1\n2,b:1,region=y,v23.1.1\n'],
  [
    "JSON",
    '[\n  {"node_id": "1", "address": "a:1", "locality": "region=x,zone=1", "build_tag": "v23.1.1"},\n  {"node_id": 2, "address": "b:1", "locality": "region=y", "build_tag": "v23.1.1"}\n]',
  ],
])("a table of nodes: %s", (_, table) => {
  const { nodes } = read(table).cluster;
  expect(nodes.map(({ id, address, buildTag, locality }) => [id, address, buildTag, locality.length])).toEqual([
    [1, "a:1", "v23.1.1", 2],
    [2, "b:1", "v23.1.1", 1],
  ]);
});

test("tables of connections, stores and measured round trips", () => {
  const { cluster } = read(
    "source_id,target_id\r\n2,1\r\n3,1\r\n",
    "node_id\tstore_id\tattrs\n1\t1\t[]\n1\t2\t[]\n2\t3\t[]\n",
    `node_id\taddress\tactivity\n1\ta:1\t"{""2"": {""latency"": 31000000}}"\n2\tb:1\t{}\n3\tc:1\t{}\n`,
  );
  expect(cluster.connections).toEqual([
    { client: 2, server: 1 },
    { client: 3, server: 1 },
  ]);
  expect(cluster.nodes.map(({ id, stores }) => [id, stores])).toEqual([
    [1, [1, 2]],
    [2, [3]],
    [3, []],
  ]);
  expect(cluster.roundTrips).toEqual([{ from: 1, to: 2, duration: 31e6 }]);
});
