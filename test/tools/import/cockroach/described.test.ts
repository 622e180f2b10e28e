import { describe, expect, test } from "vitest";
import { formatValue } from "../../../../src/tools/import/cockroach/decoded-value.ts";
import { ClusterObserver } from "../../../../src/tools/import/cockroach/observer.ts";
import { measuredPlacesOf } from "../../../../src/tools/import/cockroach/places.ts";
import { scenarioText } from "../../../../src/tools/import/cockroach/scenario.ts";
import { observeText } from "../../../../src/tools/import/cockroach/sources.ts";
import { parse } from "../../../scenario/support.ts";

function imported(...texts: readonly string[]) {
  const observer = new ClusterObserver({ isContinuous: false });
  for (const text of texts) observeText(text, observer);
  const observed = observer.cluster();
  const text = scenarioText(observed, { name: "real", source: "a test", rtt: null });
  const edges = observed.connections.map(({ client, server }) => `${client}>${server}`);
  return { ...parse(text), text, observed, edges, ids: observed.nodes.map(({ id }) => id) };
}

/** `cockroach node status` of nodes with these builds and localities. */
const status = (...nodes: readonly (readonly [string, string?])[]) =>
  [
    "id\taddress\tbuild\tlocality",
    ...nodes.map(([build, locality = ""], index) => `${index + 1}\tdb:1\t${build}\t${locality}`),
  ].join("\n");

const nodesJson = (region: (id: number) => string, livenessByNodeId = {}) =>
  JSON.stringify({
    nodes: [1, 2, 3].map((nodeId) => ({
      desc: { nodeId, locality: { tiers: [{ key: "region", value: region(nodeId) }] } },
    })),
    livenessByNodeId,
  });

describe("only live nodes are imported", () => {
  test("from node status, with a comment on the others", () => {
    const { ids, text } = imported(
      "id,address,build,is_live,membership\n1,NULL,NULL,false,decommissioned\n2,a:1,v22.1.9,true,active\n3,b:1,v22.1.9,false,active\n4,c:1,v22.1.9,true,decommissioning\n5,NULL,NULL,false,decommissioned\n",
    );
    expect(ids).toEqual([2, 4]);
    expect(text).toContain(
      "# not used: nodes 1 and 5, which are decommissioned\n# not used: node 3, which is not live\n",
    );
  });

  test.each([
    [nodesJson(() => "a", { 1: 3, 2: 1, 3: "NODE_STATUS_LIVE" })],
    [nodesJson(() => "a", { 2: "NODE_STATUS_DECOMMISSIONED" })],
    ["node_id,expiration,membership\n1,1700000600.5,active\n2,1700000000.1,active\n3,1700000598.0,active\n"],
    [
      `${nodesJson(() => "a")}\n${[1700000600, 1700000000, 1700000597].map((time, index) => `"liveness:${index + 1}": liveness(nid:${index + 1} epo:1 exp:${time}.0,0)`).join("\n")}`,
    ],
  ])("by their liveness, and without the connections of the others: %#", (text) => {
    const { ids, edges } = imported(text, "source_id,target_id\n2,1\n3,1\n");
    expect({ ids, edges }).toEqual({ ids: [1, 3], edges: ["3>1"] });
  });

  test("unless none is live", () => {
    const { ids, text } = imported("id,address,build,is_live\n1,a:1,v22.1.9,false\n2,b:1,v22.1.9,false\n");
    expect(ids).toEqual([1, 2]);
    expect(text).toContain("# assumed: the nodes run");
  });
});

describe("localities", () => {
  test.each([
    ["cloud=gce,region=us-east1,zone=b", "cloud=gce,region=europe-west1,zone=b", 60],
    ["cloud=gce,region=us-east1,zone=b", "cloud=gce,region=us-east1,zone=c", 1],
    ["country=us,datacenter=east", "country=us,datacenter=west", 60],
    ["dc=east,rack=1", "dc=east,rack=2", 1],
    ["zone=us-east1-b", "zone=us-east1-c", 1],
    ["zone=us-east1-b", "zone=us-west1-b", 60],
  ])("%s and %s keep their tiers, %d ms apart", (one, other, roundTrip) => {
    const { network, cluster } = imported(status(["v23.2.4", one], ["v23.2.4", other]));
    expect(2 * network.latency[1]!).toBe(roundTrip * 1e6);
    const tiers = cluster.groupLocalities?.map(({ locality }) =>
      locality.map(({ key, value }) => `${key}=${value}`).join(),
    );
    expect(tiers).toEqual([one, other]);
  });

  test("that are redacted are said to be", () => {
    expect(imported(nodesJson(() => "<redacted>")).text).toContain(
      '# assumed: no difference in "region" among nodes 1–3: the source is redacted there',
    );
  });

  test.each([
    { names: ["South Isle 2", "North Isle"], siteOf: [1, 0] },
    { names: ["North (Isle) northisle", "South (Isle) southisle2"], siteOf: [0, 1] },
    { names: ["n2", "n1"], siteOf: [1, 0] },
  ])("find their sites among $names", ({ names, siteOf }) => {
    const { nodes } = imported(
      status(["v23.2.4", "region=northisle,zone=a"], ["v23.2.4", "region=southisle2"]),
    ).observed;
    expect(measuredPlacesOf(nodes, { file: "f", names })).toMatchObject({ siteOf });
  });
});

describe("the release", () => {
  test.each([
    ["v25.2.5", { preset: "cockroach-24.3", batchDelay: 0 }],
    ["v25.2.9", { preset: "cockroach-24.3", batchDelay: 1e7 }],
    ["v24.3.0", { stallInterval: 2e9 }],
    ["v24.3", { stallInterval: 1e9 }],
    ["v23.2", { stallInterval: 2e9, dialBreaker: "probe" }],
    ["v23.2.16", { stallInterval: 2e9, dialBreaker: "probe" }],
    ["v23.2.17", { stallInterval: 1e9 }],
    ["v22.2.2", { clientsInterval: Number.POSITIVE_INFINITY }],
    ["v2.1.11", { preset: "cockroach-2.1" }],
  ])("has the options of the patch %s", (tag, protocol) => {
    expect(imported(status([tag])).protocol).toMatchObject(protocol);
  });

  test("of a group has its own patch", () => {
    const { protocol, groupReleases, workload } = imported(status(["v24.1.9"], ["v24.1.8"], ["v24.1.7"]));
    expect([protocol.stallInterval, groupReleases[0]?.protocol.stallInterval]).toEqual([1e9, 2e9]);
    expect(workload).toMatchObject([{ sentinelTtl: 3e9 }]);
  });

  test("is called assumed where its patch is unknown and matters", () => {
    expect(imported(status(["v24.3"])).text).toContain(
      "# assumed: v24.3 gossips as its preset does; its patches differ",
    );
    for (const tag of ["v24.3.2", "v22.1"]) expect(imported(status([tag])).text).not.toContain("patches differ");
  });

  test("is called assumed where it is newer than the presets, or unknown", () => {
    expect(imported(status(["v26.3.1"])).text).toContain("# assumed: 26.3 gossips as cockroach-25.4 does");
    expect(imported(status(["v26.1.1"])).text).not.toContain("newer");
    expect(imported(status([""])).text).toContain("# assumed: the newest release; the source names none");
  });

  test("is that which a log names", () => {
    const { protocol, text } = imported(
      "I191101 10:00:00.1 1 util/log/clog.go:1  [config] binary: CockroachDB CCL v19.1.5 (x86_64)\nI191101 10:01:00.1 5 gossip/gossip.go:5  [n1] gossip status (ok, 3 nodes)",
    );
    expect(protocol.preset).toBe("cockroach-19.1");
    expect(text).toContain("# assumed: the same release on nodes 2–3");
  });
});

describe("logs", () => {
  const log = (time: string, address: string, peer: number) =>
    [
      " gossip status (ok, 2 nodes)",
      "+gossip client (1/3 cur/max conns)",
      `+  ${peer}: ${address} (5m0s: infos 9/4 sent/received)`,
    ]
      .map((line) => `I250301 ${time}.000001 310 2@gossip/gossip.go:592 ⋮ [T1,Vsystem,n2] 41 ${line}`)
      .join("\n");

  test.each(["‹×›", "<redacted>", "‹[fd00::2]:26257›"])("have connections with the address %s", (address) => {
    expect(imported(log("10:00:00", address, 1)).edges).toEqual(["2>1"]);
  });

  test("count by their time, not by the order of their files", () => {
    const { edges, ids } = imported(log("11:00:00", "a:1", 1), log("10:00:00", "b:1", 7));
    expect({ edges, ids }).toEqual({ edges: ["2>1"], ids: [1, 2] });
  });

  test.each([
    ["11:00:00", 0, []],
    ["09:00:00", 0, ["2>1"]],
    ["11:00:00", 1, ["2>1"]],
  ])("lose a connection only to a later, whole list of its other end: %s, %i announced", (time, count, edges) => {
    const message = `gossip server (${count}/3 cur/max conns)`;
    const timestamp = `${Date.parse(`2025-03-01T${time}Z`) / 1000}.000001`;
    for (const other of [`I250301 ${time}.000001 [n1] ${message}`, JSON.stringify({ node_id: 1, timestamp, message })])
      expect(imported(log("10:00:00", "a:1", 1), other).edges).toEqual(edges);
  });

  test("of a part of the cluster give one cluster, in which no observed client is displaced", () => {
    const { text } = imported("[n2] gossip status (ok, 8 nodes)\nn3 -> n2; n4 -> n2; n5 -> n2; n6 -> n7;");
    expect(text.match(/\d: \[.*\]/g)).toEqual(["1: [3]", "3: [2]", "4: [2]", "5: [2]", "6: [7]", "7: [3]"]);
    expect(text).toContain("# assumed: the last server of nodes 1 and 7");
    expect(text).toContain("# assumed: a fresh join of node 8");
  });

  test.each(["2025-03-01T10:00:00.000Z ", "[pod/db-0/db] ", "roach1  | ", "2025-03-01T10:00:00Z stdout F "])(
    "in JSON may follow %j",
    (prefix) => {
      const message = "gossip status (ok, 2 nodes)\ngossip server (1/3 cur/max conns)\n  2: h:1 (2m0s)\n";
      const { edges, protocol } = imported(`${prefix}${JSON.stringify({ node_id: 1, version: "v22.1.3", message })}\n`);
      expect([edges, protocol.preset]).toEqual([["2>1"], "cockroach-22.1"]);
    },
  );
});

test.each([
  [
    "records",
    "-[ RECORD 1 ]\nid       | 1\naddress  | a:1\nlocality | region=a,zone=1\n-[ RECORD 2 ]\nid       | 2\naddress  | b:1\nlocality | region=b\n",
  ],
  [
    "ids and localities",
    "  node_id |   locality\n----------+------\n   1 | region=a,zone=1\n   2 | region=b\n(2 rows)\n",
  ],
  ["localities in JSON", ' node_id | locality\n---+---\n 1 | {"zone": "1", "region": "a"}\n 2 | {"region": "b"}\n'],
  [
    "a frame",
    "+----+----------+\n| id | locality |\n+----+----------+\n|  1 | region=a,zone=1 |\n|    | |\n|  2 | region=b |\n+----+----------+\n",
  ],
  ["a spreadsheet", 'Nodes;;\nNode ID;Note;Locality\nn1;"first\nrack";region=a,zone=1\n;;\n# moved\nn2;;region=b\n'],
  ["commas without quotation marks", "node_id,locality,address\n1,region=a,zone=1,a:1\n2,region=b,b:1\n"],
  ["spaces", "> select node_id, locality from t;\nnode_id locality\n1 region=a,zone=1\n2 region=b\n"],
])("a table of nodes with %s", (_, table) => {
  expect(imported(table).network.sites).toEqual(["a-1", "b"]);
});

test("a row without an id is reported, and a table ends with its count of rows", () => {
  const { ids, observed } = imported("node_id,locality\n1,a=b\n#N/A 2,a=b\n3,a=b\n(3 rows)\n7,other\n");
  expect(ids).toEqual([1, 3]);
  expect(observed.skipped).toEqual(['the row "#N/A 2,a=b": it has no id']);
});

test("the version in a table names the release", () => {
  expect(imported("node_id | address | server_version\n1 | a:1 | 2.0\n").protocol.preset).toBe("cockroach-2.0");
});

test("the short form of a liveness record is read", () => {
  const { infos } = imported(
    status(["v23.1.1"]),
    '"liveness:1": liveness(nid:1 epo:7 exp:1700000000.5,0 drain:true membership:active)',
  ).observed;
  expect(infos.map(formatValue)).toEqual(["epoch 7, draining"]);
});
