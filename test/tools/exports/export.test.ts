import { execFileSync } from "node:child_process";
import { readdirSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { Ajv2020 } from "ajv/dist/2020.js";
import protobuf from "protobufjs";
import { describe, expect, test } from "vitest";
import { gossipIn } from "../../../src/tools/import/capture/gossip-in.ts";
import { packetsIn } from "../../../src/tools/import/capture/packets.ts";
import { folderWith, gossipsim, mistake, parquetRows, repository } from "../../cli/support.ts";
import { lacksTool } from "../../machine.ts";

const scenario = `name: six
duration: 4 s
cluster: { nodes: 6 }
network: { sites: { names: [eu, '"us" <&>'], latency: 5 ms, within: 1 ms } }
workload:
  - use: cockroach-2.1
  - { key: "load:{node}", from: all, every: 1 s, size: 64 B, ttl: 1 h }
faults:
  - { at: 2 s, crash: 5 }
`;

interface TrackEvent {
  readonly type: number;
  readonly trackUuid: string;
  readonly terminatingFlowIds?: readonly string[];
}

interface Packet {
  readonly timestamp?: string;
  readonly trackEvent?: TrackEvent;
}

/** The part of Perfetto's trace format that is used. */
const traceType = protobuf
  .parse(`syntax = "proto2";
    message Trace { repeated TracePacket packet = 1; }
    message TracePacket { optional uint64 timestamp = 8; optional TrackEvent track_event = 11; }
    message TrackEvent { optional int32 type = 9; optional uint64 track_uuid = 11; repeated fixed64 terminating_flow_ids = 48; }`)
  .root.lookupType("Trace");

const exported = (...files: string[]) => exportedWith([], ...files);

async function exportedWith(options: readonly string[], ...files: string[]) {
  const folder = folderWith({ "six.yaml": scenario });
  const args = ["run", "six.yaml", "--json", "--quiet", ...options, ...files.flatMap((file) => ["--export", file])];
  const { code, out, err } = await gossipsim(folder, args);
  expect({ code, err }).toEqual({ code: 0, err: "" });
  const bytes = (file: string) => readFileSync(join(folder, file));
  const read = (file: string) => bytes(file).toString();
  return { ...JSON.parse(out).runs[0], folder, bytes, read };
}

function linesOf(text: string) {
  const lines = text.trimEnd().split("\n");
  return lines.map((line) => JSON.parse(line));
}

describe("run --export", { tags: "slow" }, () => {
  test("events.jsonl has every event, follows its schema, and adds up to the bytes in the report", async () => {
    const { read, metrics } = await exported("events.jsonl");
    const events = linesOf(read("events.jsonl"));
    const { out } = await gossipsim(".", ["schema", "--events"]);
    const validate = new Ajv2020().compile(JSON.parse(out));
    for (const event of events) expect(validate(event), JSON.stringify(event)).toBe(true);
    const sent = events.filter(({ event }) => event === "sent");
    expect(sent.length).toBe(metrics["bytes.messages"]);
    expect(sent.reduce((sum, { bytes }) => sum + bytes, 0)).toBe(metrics["bytes.total"]);
    expect(events.filter(({ event }) => event === "fault")).toEqual([
      { time: 2e9, event: "fault", what: expect.stringContaining("crash"), active: true },
    ]);
    expect(events.at(-1)).toEqual({ time: 4e9, event: "ended" });
  });

  test("events.parquet has the same as a table", async () => {
    const { folder, read } = await exported("events.jsonl", "events.parquet");
    const events = linesOf(read("events.jsonl"));
    const rows = await parquetRows(join(folder, "events.parquet"));
    const present = rows.map(({ time_ns: time, ...row }) => ({
      time,
      ...Object.fromEntries(Object.entries(row).filter(([, value]) => value !== null)),
    }));
    expect(present).toEqual(events);
  });

  test("the overlay has the connections of the report, and escapes all names", async () => {
    const { read, measurements } = await exported("overlay.graphml", "overlay.dot");
    const { edges } = measurements.connections.overlay;
    const graphml = read("overlay.graphml");
    const count = (text: string, pattern: RegExp) => text.match(pattern)?.length ?? 0;
    expect(count(graphml, /<node /g)).toBe(5);
    expect(count(graphml, /<edge /g)).toBe(edges.length);
    expect(count(read("overlay.dot"), / -> /g)).toBe(edges.length);
    expect(graphml).toContain("&#34;us&#34; &#60;&#38;&#62;");
    expect(read("overlay.dot")).toContain('label = "\\"us\\" <&>"');
  });

  test("metrics.om ends with the totals of the report", async () => {
    const { read, metrics } = await exported("metrics.om");
    const text = read("metrics.om");
    const last = (name: string) => {
      const samples = text.matchAll(new RegExp(`^gossipsim_${name} (\\S+) 1530000004$`, "gm"));
      return samples.reduce((sum, [, value]) => sum + Number(value), 0);
    };
    expect(last("messages_total\\{.*\\}")).toBe(metrics["bytes.messages"]);
    expect(last("message_bytes_total\\{.*\\}")).toBe(metrics["bytes.total"]);
    expect(last("nodes_up")).toBe(5);
    expect(text.endsWith("\n# EOF\n")).toBe(true);
  });

  test.skipIf(lacksTool("promtool"))("OpenMetrics that promtool imports", async () => {
    const { folder } = await exported("metrics.om");
    const blocks = execFileSync("promtool", ["tsdb", "create-blocks-from", "openmetrics", "metrics.om", "data"], {
      cwd: folder,
    });
    expect(blocks.toString()).toContain("BLOCK ULID");
  });

  const busy = ["--set", "host.cores=2", "--set", "host.processing.message=2ms"];
  const eventsOf = (bytes: Buffer) =>
    traceType
      .decode(bytes)
      .toJSON()
      .packet.flatMap(({ timestamp, trackEvent }: Packet) =>
        trackEvent === undefined ? [] : [{ time: Number(timestamp), ...trackEvent }],
      );

  /** In order of time, as the viewer sorts them, each track has one slice at a time. Returns the number of tracks with slices. */
  function expectOneSliceAtATime(events: (TrackEvent & { time: number })[]): number {
    const open = new Map<string, number>();
    for (const { trackUuid, type } of events.filter(({ type }) => type !== 3).sort((a, b) => a.time - b.time)) {
      const depth = (open.get(trackUuid) ?? 0) + (type === 1 ? 1 : -1);
      expect(depth === 0 || depth === 1).toBe(true);
      open.set(trackUuid, depth);
    }
    expect([...open.values()].every((depth) => depth === 0)).toBe(true);
    return open.size;
  }

  test("the Perfetto trace has further tracks for work on several cores, and whole slices in a window", async () => {
    const { bytes } = await exportedWith(busy, "a.perfetto-trace");
    const events = eventsOf(bytes("a.perfetto-trace"));
    expect(expectOneSliceAtATime(events)).toBeGreaterThan(6);
    const begins = events.filter(({ type }: TrackEvent) => type === 1);
    const window = `${begins[5].time + 1000}ns-${begins.at(-5).time + 1000}ns`;
    const part = await exportedWith([...busy, "--window", window], "b.perfetto-trace");
    expect(expectOneSliceAtATime(eventsOf(part.bytes("b.perfetto-trace")))).toBeGreaterThan(6);
  });

  test("the Perfetto trace has a track for each node, and an arrow for each delivered message", async () => {
    const { bytes, read } = await exported("a.perfetto-trace", "a.jsonl");
    const events = eventsOf(bytes("a.perfetto-trace"));
    const arrows = events.filter(({ terminatingFlowIds }: TrackEvent) => terminatingFlowIds?.length === 1);
    expect(arrows).toHaveLength(read("a.jsonl").match(/"event":"received"/g)?.length ?? 0);
    expect(expectOneSliceAtATime(events)).toBe(6);
  });

  test("the packet capture has the bytes on the wire, with readable gossip messages", async () => {
    const { folder, bytes, metrics, fingerprint } = await exported("a.pcapng");
    expect((await exported()).fingerprint).toBe(fingerprint);
    const packets = [...packetsIn(bytes("a.pcapng"))];
    expect(packets.reduce((sum, { data }) => sum + data.length, 0)).toBe(metrics["bytes.wire"]);
    const times = packets.map(({ time }) => time);
    expect(times).toEqual([...times].sort((a, b) => (a < b ? -1 : a > b ? 1 : 0)));
    const imported = await gossipsim(folder, ["import", "a.pcapng"]);
    expect(imported).toMatchObject({ code: 0, out: expect.stringMatching(/^6 nodes, /) });
  });

  test("so it has with losses, where acknowledgements are repeated", async () => {
    const settings = ["--set", "duration=60s", "--set", "network.loss=5%"];
    const { bytes, metrics, fingerprint } = await exportedWith(settings, "a.pcapng");
    expect((await exportedWith(settings)).fingerprint).toBe(fingerprint);
    const packets = [...packetsIn(bytes("a.pcapng"))];
    expect(packets.reduce((sum, { data }) => sum + data.length, 0)).toBe(metrics["bytes.wire"]);
  });

  test.skipIf(lacksTool("tshark"))("which tshark dissects down to the fields of proto/", async () => {
    const { folder, metrics } = await exported("a.pcapng");
    const [, command = ""] =
      /^```sh\n(tshark [\s\S]*?)^```$/m.exec(readFileSync(join(repository, "docs/commands.md"), "utf8")) ?? [];
    const shown = command
      .replace("run.pcapng", "a.pcapng")
      .replace("$PWD/node_modules/gossipsim", repository.replace(/\/$/, ""));
    const dissect = (more: string) =>
      execFileSync("sh", ["-c", `${shown.trimEnd()} ${more}`], {
        cwd: folder,
        stdio: ["ignore", "pipe", "ignore"],
        maxBuffer: 1e9,
      }).toString();
    expect(dissect("-Y _ws.malformed")).toBe("");
    const text = dissect("-Y grpc -V");
    expect(text).not.toContain("Dissector bug");
    expect(text.match(/^ {4}Message: cockroach\.gossip\.Re(?:quest|sponse)$/gm)).toHaveLength(
      metrics["bytes.messages"],
    );
    expect(text).toContain("Field(1): key = load:4 (string)");
  });

  test("can be limited to some nodes and keys", async () => {
    const { read } = await exportedWith(["--nodes", "3", "--keys", "load:*,node:2"], "a.jsonl");
    const events = linesOf(read("a.jsonl")).filter(({ node }) => node !== undefined);
    expect(events.length).toBeGreaterThan(10);
    expect(events.every(({ node, from, to }) => [node, from, to].includes(3))).toBe(true);
    expect(events.every(({ key = "load:1" }) => /^load:|^node:2$/.test(key))).toBe(true);
    const gossip = gossipIn((await exportedWith(["--nodes", "3"], "a.pcapng")).bytes("a.pcapng"));
    expect(gossip.length).toBeGreaterThan(0);
    expect(gossip.every(({ client, server }) => client.id === 3 || server === 3)).toBe(true);
  });

  test("docs/grafana-dashboard.json uses only existing metrics", async () => {
    const { read } = await exported("metrics.om");
    const dashboard = readFileSync(join(repository, "docs/grafana-dashboard.json"), "utf8");
    const shown = [...new Set(dashboard.match(/gossipsim_\w+/g))];
    expect(shown.length).toBeGreaterThan(5);
    for (const name of shown) expect(read("metrics.om")).toMatch(new RegExp(`^${name}[ {]`, "m"));
  });

  test("does not influence the run, and covers the requested window", async () => {
    const { fingerprint } = await exported();
    expect((await exported("a.jsonl", "a.om", "a.dot")).fingerprint).toBe(fingerprint);
    const { read } = await exportedWith(["--window", "1s-1500ms"], "a.jsonl");
    const times = linesOf(read("a.jsonl")).map(({ time }) => time);
    expect(Math.min(...times)).toBeGreaterThanOrEqual(1e9);
    expect(Math.max(...times)).toBeLessThan(1.5e9);
  });

  test.each([
    [
      "--export events.csv",
      '--export: expected a file that ends with one of .jsonl, .parquet, .pcapng, .om, .perfetto-trace, .graphml, .dot, found "events.csv"',
    ],
    ["--window 1s-2s", "--window goes with --export"],
    ["--export a.jsonl --nodes 7", "--nodes: the scenario has nodes 1 to 6, found 7"],
    ["--export a.jsonl --keys lod:*", '--keys: no key of this scenario fits "lod:*"; did you mean "load:*"?'],
    ["--export a.om --keys load:*", "--keys goes with .jsonl, .parquet, .perfetto-trace, found a.om"],
    ["--export a.dot --window 2s", '--window: expected two times such as 5s-10s, found "2s"'],
    ["--export a.dot --window 9s-10s", "--window: the run ends at 4 s, before it begins"],
    ["--export six.yaml/a.dot", "cannot write to six.yaml/a.dot"],
    ["six.yaml --export a.dot", "both named"],
    [
      "--export a.pcapng --set network.transport=grpc-tls",
      "--export a.pcapng: a packet capture needs network.transport: grpc, with all its parts",
    ],
  ])("%j is a mistake", async (more, message) => {
    const folder = folderWith({ "six.yaml": scenario });
    expect(await mistake(folder, "run", "six.yaml", ...more.split(" "))).toContain(message);
    expect(readdirSync(folder)).toEqual(["six.yaml"]);
  });
});

test("a window that begins after an early stop gets a warning", { tags: "slow" }, async () => {
  const folder = folderWith({
    "six.yaml": `${scenario.replace("4 s", "60 s")}stop: { when: membership, settle: 1 s }`,
  });
  const { err } = await gossipsim(folder, "run six.yaml --json --export a.jsonl --window 50s-55s".split(" "));
  expect(err).toMatch(/--window: the run stopped at [\d.]+ s, before it begins/);
});
