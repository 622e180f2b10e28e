import { readFileSync } from "node:fs";
import { join } from "node:path";
import { describe, expect, test, vi } from "vitest";
import { folderWith, gossipsim, inline, simulatorWith } from "../../cli/support.ts";

const scenario = `name: four
duration: 3 s
cluster: { nodes: 4 }
network: { sites: { latency: 5 ms } }
workload:
  - use: cockroach-2.1
  - { key: "load:{node}", from: all, at: 2 s, size: 64 B, ttl: 1 h }
`;
const explain = (...more: string[]) =>
  gossipsim(folderWith({ "four.yaml": scenario }), ["explain", "four.yaml", ...more]);

describe("explain", () => {
  test("shows how an info spread, and its slowest path", { tags: "slow" }, async () => {
    const { code, out, err } = await explain("--key", "load:2");
    expect({ code, err }).toEqual({ code: 0, err: "" });
    expect(out).toMatch(
      /^four: seed 1; cockroach-2\.1 .*\nload:2, published at 2\.\d{6} s by node 2\n {2}reached +3 other nodes, the last one \(node \d\) after /,
    );
    expect(out).toMatch(/\n {2}hop +arrived +delay .*latency/);
    expect(out).toMatch(/\n {2}because +unavoidable network latency \(5\.13 ms, /);
  });

  test("shows how it reached one node, as text, as JSON and as a chart", { tags: "slow" }, async () => {
    const { out } = await explain("--key", "load:2", "--node", "3");
    expect(out).toMatch(
      /^four: seed 1; cockroach-2\.1 .*\nload:2 at node 3\n {2}published +at 2\.\d{6} s by node 2\n {2}arrived +at /,
    );
    const folder = folderWith({ "four.yaml": scenario });
    const args = ["explain", "four.yaml", "--key", "load:2", "--node", "3", "--json", "--picture", "way.svg"];
    const json = await gossipsim(folder, args);
    expect(JSON.parse(json.out)).toMatchObject({ key: "load:2", publisher: 2, arrivals: [{}, {}, {}] });
    expect(readFileSync(join(folder, "way.svg"), "utf8")).toContain("How load:2 reached node 3");
  });

  test("shows which node was the last to learn about which other node", async () => {
    const { out } = await explain("--metric", "membership.time");
    expect(out).toMatch(
      /^four: seed 1; cockroach-2\.1 .*\nmembership\.time is .+ s: node \d was the last to know, and heard of node \d at \d\.\d{6} s\.\n\nnode:\d at node \d\n/,
    );
  });

  test("shows why two nodes are connected, or are not", { tags: "slow" }, async () => {
    const { out } = await explain("--connection", "1,2");
    expect(out).toMatch(/node 2 +dials node 1: an address it was given or has learnt \(T1\)/);
    expect(out).toMatch(/\nConnected since \d\.\d{6} s: node 2 is the client, node 1 the server\.\n/);
    expect(out).toContain("rules in src/gossip/PROTOCOL.md");
    const { out: apart } = await explain("--connection", "2,3");
    expect(apart).toContain("\nNot connected at the end. Neither dialled the other");
  });

  test.each([
    [["--key", "laod:2"], 'nobody published "laod:2"; did you mean "load:2"?'],
    [["--key", "load:2", "--at", "1 s"], "load:2 had not been published by 1 s"],
    [["--key", "load:2", "--node", "5"], "there is no node 5; ids are 1 to 4"],
    [["--key", "load:2", "--node", "2"], "node 2 published load:2 itself, at 2."],
    [["--key", "load:2", "--at", "4 s"], "the run ends at 3 s, before --at"],
    [[], "expected one of --key, --connection and --metric, found none"],
    [
      ["--metric", "bytes.total"],
      "--metric: bytes.total cannot be explained; these metrics can: membership.time, settled.time, dissemination.t50, dissemination.t90, dissemination.t99, dissemination.t99.9, dissemination.t100, detection.connections, detection.returned, recovery.membership, recovery.connections, detection.dead\n",
    ],
    [["--metric", "membership.tim"], '--metric: no metric is called "membership.tim"; did you mean "membership.time"?'],
    [["--metric", "settled.time", "--picture", "a.png"], "--picture shows how an info spread"],
    [["--connection", "3"], '--connection: expected two nodes, such as 3,7, found "3"'],
    [
      ["--key", "load:2", "--picture", "a.gif"],
      '--picture: expected a name that ends with .png or .svg, found "a.gif"',
    ],
  ])("%j is a mistake", { tags: "slow" }, async (more, message) => {
    const { code, out, err } = await explain(...more);
    expect({ code, out }).toEqual({ code: 2, out: "" });
    expect(err).toContain(message);
    expect(err.trim().split("\n")).toHaveLength(1);
  });
});

test.each([
  [["--key", "k", "--node", "new york"], /k at node New York\n.* by node web\n.*web → db .*db → New York /s],
  [["--key", "k", "--node", "7018"], /k at node 1 \("7018"\)/],
  [["--connection", "db,New York"], /Nodes db and New York\n.*dials node db/s],
  [["--metric", "dissemination.t100.max"], /reached node New York/],
  [["--key", "k", "--node", "weeb"], /--node: expected the id or name of a node, found "weeb"; did you mean "web"/],
])("explain knows a graph's names: %j", { tags: "slow" }, async (question, answer) => {
  const folder = folderWith({
    "g.csv": "from,to\nweb,db\ndb,New York\nweb,7018\n",
    "g.yaml": `version: 2
cluster: { overlay: { file: g.csv } }
network: { sites: { latency: 5 ms } }
workload: [{ key: k, from: web, size: 9 B }]`,
  });
  const { out, err } = await gossipsim(folder, ["explain", "g.yaml", ...question]);
  expect(out + err).toMatch(answer);
});

test("explain times a share of the nodes that the scenario does not name", async () => {
  const ofShare = await explain("--metric", "dissemination.t80.max");
  const ofAll = await explain("--metric", "dissemination.t100.max");
  // Of four nodes, 80 % are all.
  const timeIn = ({ out }) => /[\d.]+ ms/.exec(out)[0];
  expect(timeIn(ofShare)).toBe(timeIn(ofAll));
});

test.each([
  ["one case decided", "dissemination.t100.max", [], 2, /reached node/],
  ["nothing decided", "recovery.membership", [], 1, /No fault occurred/],
  [
    "a newer update decided",
    "dissemination.t100.max",
    [
      "workload=[{ key: a, from: 1, at: 2 s, every: 10 s, size: 8 B }]",
      "duration=40s",
      "faults=[{ partition: [[3], [rest]], at: 1.5 s, for: 25 s }]",
    ],
    2,
    /skipped +by node 3.*\na at node 3\n +published +at 22/s,
  ],
])("explain --metric takes few runs if %s", { tags: "slow" }, async (_, metric, settings, runs, text) => {
  const simulator = { ask: vi.fn(inline.ask), simulate: vi.fn(inline.simulate) };
  const createSimulator = simulatorWith(simulator);
  const args = ["explain", "four.yaml", "--metric", metric, ...settings.flatMap((one) => ["--set", one])];
  const { out } = await gossipsim(folderWith({ "four.yaml": scenario }), args, { createSimulator });
  expect(out).toMatch(text);
  expect(simulator.ask.mock.calls.length + simulator.simulate.mock.calls.length).toBe(runs);
});
