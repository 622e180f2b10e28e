import { existsSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { expect, test } from "vitest";
import type { Info } from "../../../src/gossip/info.ts";
import { epoch, never } from "../../../src/gossip/stamp.ts";
import { encodeValue } from "../../../src/gossip/wire/checksum.ts";
import { TapRecorder } from "../../../src/tools/import/tap/run-tap.ts";
import { folderWith, gossipsim } from "../../cli/support.ts";
import { addressOf, runNode } from "../../node/grpc/node-process.ts";
import { until } from "../../node/grpc/support.ts";

interface HeardLine {
  readonly key: string;
  readonly nodeId: number;
  readonly origStamp: string;
}

/** Runs `gossipsim tap` until `end`. */
function runTap(folder: string, ...args: readonly string[]) {
  const controller = new AbortController();
  let [out, err] = ["", ""];
  const outcome = gossipsim(folder, ["tap", ...args], {
    out(text) {
      out += text;
    },
    err(text) {
      err += text;
    },
    interrupted: controller.signal,
  });
  return {
    /** What it has printed as JSON. */
    heard: () =>
      out
        .split("\n")
        .filter((line) => line !== "")
        .map((line) => JSON.parse(line) as HeardLine),
    err: () => err,
    async end(): Promise<number> {
      controller.abort();
      return (await outcome).code;
    },
  };
}

test("a tap turns a cluster into a scenario and a recording of its infos, without affecting it", {
  tags: "slow",
}, async () => {
  const founder = runNode("--locality", "region=eu");
  const address = await addressOf(founder);
  const second = runNode("--join", address, "--locality", "region=us");
  await second.line("node id");
  const folder = folderWith();
  const tap = runTap(folder, address, "--out", "prod", "--json");
  const keys = () => tap.heard().map(({ key }) => key);
  await until(() => keys().includes("store:2") && keys().filter((key) => key === "sentinel").length > 1);
  expect(await tap.end()).toBe(0);
  expect(tap.err()).toContain("run the scenario with: npx gossipsim run prod/scenario.yaml");
  expect(readFileSync(join(folder, "prod/summary.txt"), "utf8")).toMatch(/^2 nodes, \d+ infos, 1 connection$/m);

  const briefly = ["run", "prod/scenario.yaml", "--set", "duration=5 s", "--no-charts", "--no-html"];
  const run = await gossipsim(folder, [...briefly, "--verbose"]);
  expect(run).toMatchObject({ code: 0, out: expect.stringMatching(/\n +start-up +\d/) });
  const scenario = readFileSync(join(folder, "prod/scenario.yaml"), "utf8");
  expect(scenario).toContain("#   - replay: trace.csv");
  expect(readFileSync(join(folder, "prod/trace.csv"), "utf8")).toMatch(
    /^time_ns,node,key,size_bytes,ttl_ns\n(?:\d+,\d+,[^,]+,\d+,\d*\n)+$/,
  );
  expect((await gossipsim(folder, [...briefly, "--set", "workload=[{ replay: prod/trace.csv }]"])).code).toBe(0);

  const again = runTap(folder, address, "--out", "prod", "--json", "--force");
  await until(() => again.heard().some(({ key }) => key === "store:2"));
  expect(await again.end()).toBe(0);

  // The second node is the only one that was ever taken for a client.
  const clients = founder.lines.filter(({ event }) => event === "accepted" || event === "forwarded");
  expect(new Set(clients.map((line) => (line as { peerId?: number }).peerId))).toEqual(new Set([2]));
});

test("a tap waits for a node that disappears, and records each version of an info once", { tags: "slow" }, async () => {
  const first = runNode();
  const address = await addressOf(first);
  const tap = runTap(folderWith(), address, "--json");
  await until(() => tap.heard().length > 5);
  await first.stop();
  await until(() => tap.err().includes(`waiting for ${address}`));
  const before = tap.heard().length;
  runNode("--listen", address);
  await until(() => tap.heard().length > before);
  expect(await tap.end()).toBe(0);
  const versions = tap.heard().map(({ key, origStamp }) => `${key} ${origStamp}`);
  expect(new Set(versions).size).toBe(versions.length);
});

test("writes nothing if no node responds", async () => {
  const folder = folderWith();
  const { code, err } = await gossipsim(folder, ["tap", "127.0.0.1:1", "--for", "200ms"]);
  expect(code).toBe(2);
  expect(err).toContain("gossipsim: 127.0.0.1:1: heard nothing (connect ECONNREFUSED 127.0.0.1:1)");
  expect(existsSync(join(folder, "cluster"))).toBe(false);
});

const info = (key: string, originStamp: number) =>
  ({
    key,
    value: { bytes: encodeValue(key, new Uint8Array(1)), time: originStamp },
    originStamp,
    ttlStamp: never,
    nodeId: 1,
    peerId: 1,
    hops: 1,
  }) as Info;

test("a tap notes when each version arrives, and how long the new ones took", () => {
  let printed = "";
  const recorder = new TapRecorder((text) => {
    printed += text;
  });
  recorder.add([info("old", 0)], true, epoch + 9_000_000_000n);
  expect(recorder.delayText()).toBe("");
  recorder.add([info("a", 9.99e9), info("b", 9.98e9), info("c", 9.9e9)], false, epoch + 10_000_000_000n);
  expect(JSON.parse(printed.split("\n")[1]!)).toMatchObject({ key: "a", arrivalStamp: `${epoch + 10_000_000_000n}` });
  expect(recorder.delayText()).toContain("median 20 ms, p99 100 ms (3 updates");
});
