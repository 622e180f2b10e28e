import { readFileSync } from "node:fs";
import { join } from "node:path";
import { expect, test } from "vitest";
import type { Request, Response } from "../../../src/gossip/wire/messages.ts";
import { Codec } from "../../../src/gossip/wire/wire.ts";
import { paths } from "../../../src/node/grpc/paths.ts";
import { defaultClientOptions, RpcClient } from "../../../src/node/grpc/rpc-client.ts";
import { inlineGrpcThreads } from "../../../src/tools/real/grpc-threads.ts";
import { runReal } from "../../../src/tools/real/run-real.ts";
import { folderWith, gossipsim, inline, simulatorWith, tiny } from "../../cli/support.ts";
import { measure } from "../../running.ts";
import { scenario } from "../../simulation/support.ts";

const isRequest = ({ kind }: Request | Response): boolean => kind.startsWith("request");

test("a cluster of real servers executes the faults of its scenario and recovers", { tags: "slow" }, async () => {
  const cluster = scenario({
    nodes: 5,
    duration: "10 min",
    stop: "{ when: membership, settle: 0 s }",
    latency: "5 ms",
    workload: ["use: cockroach-2.1"],
    faults: ["{ at: 500 ms, partition: [[1, 2], [3, 4, 5]], for: 1 s }", "{ at: 2 s, crash: 4, restart: 500 ms }"],
  });
  const { probes, measurements } = measure(cluster);
  const codec = new Codec(cluster.protocol.dialect);
  let sent = 0;
  const countsBytes = {
    messageSent(_: number, __: number, message: Request | Response) {
      sent++;
      const encoded = isRequest(message)
        ? codec.encodeRequest(message as Request)
        : codec.encodeResponse(message as Response);
      // What a simulation counts is what is sent.
      expect(encoded.length).toBe(message.length);
    },
  };
  const threads = inlineGrpcThreads();
  await runReal(cluster, { seed: 1, probes: [...probes, countsBytes] }, threads);
  for (const thread of threads.all) thread.end();
  const { membership, bytes, faults } = measurements();
  expect(membership.complete).toBe(true);
  expect(faults).toMatchObject([{ words: expect.stringContaining("partition") }, { words: "crash of node 4" }]);
  expect(sent).toBe(bytes.messages);
  // How much has not left when a node crashes or the run stops depends on the machine. But whatever was received has been on the wire.
  const received = bytes.receivedPerNode.reduce((sum, count) => sum + count);
  expect(received).toBeGreaterThan(0);
  expect(bytes.wire.protobuf).toBeGreaterThanOrEqual(received);
  expect(bytes.wire.protobuf).toBeLessThanOrEqual(bytes.total);
  expect(bytes.wire.framing).toBeGreaterThan(14 * sent);
});

test("a stream whose connection has ended meanwhile is closed", async () => {
  const [thread] = inlineGrpcThreads().all;
  const server = thread!.serve(new Uint8Array(16), () => null);
  const closed = new Promise<string | null>((resolve) => {
    void server.port.then((port) => {
      const client = new RpcClient(`127.0.0.1:${port}`, defaultClientOptions, {
        connected: () => client.open(paths.gossip, { received() {}, closed: resolve }),
        disconnected: resolve,
      });
    });
  });
  expect(await closed).toBeNull();
  thread!.end();
});

test("run --real marks the report, and states how late events were", { tags: "slow" }, async () => {
  const folder = folderWith({
    "my.yaml": `name: my
duration: 10 min
stop: { when: membership, settle: 0 s }
cluster: { nodes: 3 }
network: { sites: { latency: 1 ms } }
`,
  });
  const { code, out } = await gossipsim(folder, ["run", "my.yaml", "--real", "--no-html", "--no-charts"]);
  expect(code).toBe(0);
  expect(out).toMatch(/^my: 3 nodes, seed 1, .* of real time over gRPC; cockroach-2.1/m);
  expect(out).toContain("on average the process was late by");
  const report = JSON.parse(readFileSync(join(folder, "reports/my/report.json"), "utf8"));
  expect(report.runs[0].real).toEqual({
    counts: expect.any(Boolean),
    lag: { mean: expect.any(Number), max: expect.any(Number) },
  });
  expect(readFileSync(join(folder, "reports/my/summary.md"), "utf8")).toContain("--real");
  const compared = await gossipsim(folder, ["compare", "my.yaml", "--real", "--no-html", "--no-charts"]);
  expect(compared).toMatchObject({ code: 0, out: expect.stringMatching(/seed 1; .*\n\n +my +real\n/) });
});

test.each([
  ["--real", [false, true]],
  ["--set=cluster.nodes=3", [false, false]],
])("with %s, compare runs its sides in real time: %j", async (flag, expected) => {
  const asked: boolean[] = [];
  const createSimulator = simulatorWith({
    simulate({ isReal = false, ...job }, onProgress) {
      asked.push(isReal);
      return inline.simulate(job, onProgress);
    },
  });
  const command = `compare tiny.yaml ${flag} --seeds 1 --no-html --no-charts`;
  const { code } = await gossipsim(folderWith({ "tiny.yaml": tiny }), command, { createSimulator });
  expect({ code, asked }).toEqual({ code: 0, asked: expected });
});
