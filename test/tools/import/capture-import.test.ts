import { readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { gunzipSync } from "node:zlib";
import { expect, test } from "vitest";
import { frameType, preface } from "../../../src/node/grpc/frames.ts";
import { gossipIn } from "../../../src/tools/import/capture/gossip-in.ts";
import { folderWith, gossipsim, mistake } from "../../cli/support.ts";
import { framesOf, readCapture } from "../../node/grpc/captures/capture.ts";

const captureOf = (name: string) =>
  gunzipSync(readFileSync(new URL(`../../node/grpc/captures/${name}.pcap.gz`, import.meta.url)));

const keysIn = (capture: Buffer) => new Set(gossipIn(capture).flatMap(({ infos }) => infos.map(({ key }) => key)));

/** Bytes of all gossip messages: each has a frame of its own, and a ping begins with a text. */
function gossipBytes(name: string): number {
  const frames = readCapture(name).flatMap(({ client, server }) => [
    ...framesOf(client.subarray(preface.length)),
    ...framesOf(server),
  ]);
  const messages = frames.filter(({ type, payload }) => type === frameType.data && payload[5] !== 0x0a);
  return messages.reduce((sum, { payload }) => sum + payload.length - 5, 0);
}

/** Without its first packets. */
function since(capture: Buffer, packets: number): Buffer {
  let at = 24;
  for (let count = 0; count < packets; count++) at += 16 + capture.readUInt32LE(at + 8);
  return Buffer.concat([capture.subarray(0, 24), capture.subarray(at)]);
}

test("packets between real nodes become a scenario that sends as many bytes per second", { tags: "slow" }, async () => {
  const folder = folderWith({ "three.pcap": captureOf("three-nodes-plain") });
  const imported = await gossipsim(folder, ["import", "three.pcap"]);
  expect(imported).toMatchObject({ code: 0, out: expect.stringContaining("3 nodes, 21 infos, 2 connections") });
  const scenario = readFileSync(join(folder, "cluster.yaml"), "utf8");
  expect(scenario).toContain("      1: [2]\n      3: [1]\n");
  expect(scenario).toContain("# Round trips in milliseconds: the medians of what was measured.");
  const run = await gossipsim(folder, ["run", "cluster.yaml", "--quiet", "--json"]);
  const [{ metrics }] = JSON.parse(run.out).runs;
  expect(metrics["bytes.total"] / 60 / (gossipBytes("three-nodes-plain") / 20)).toBeCloseTo(1, 1);
});

test("connections that began before the capture or lack packets are still read", () => {
  for (const name of ["three-nodes", "three-nodes-plain"]) {
    const whole = keysIn(captureOf(name));
    const late = keysIn(since(captureOf(name), 200));
    expect(late.size).toBeGreaterThan(5);
    expect(whole).toEqual(new Set([...whole, ...late]));
  }
});

test("a capture without gossip is refused, and a truncated one is read up to its end", async () => {
  const capture = captureOf("three-nodes");
  const folder = folderWith({ "none.pcap": capture.subarray(0, 24), "cut.pcap": capture.subarray(0, 20_000) });
  writeFileSync(join(folder, "noise.pcap"), Buffer.concat([capture.subarray(0, 24), Buffer.alloc(5000, 7)]));
  for (const file of ["none.pcap", "noise.pcap"]) {
    const err = await mistake(folder, "import", file);
    expect(err).toMatch(/^gossipsim: \w+\.pcap: found no gossip of a CockroachDB cluster; [^\n]*\n$/);
  }
  expect((await gossipsim(folder, ["import", "cut.pcap"])).code).toBe(0);
});
