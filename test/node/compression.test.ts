import { readFileSync } from "node:fs";
import { compressSync } from "snappy";
import { expect, test } from "vitest";
import { defineScenario } from "../../src/index.ts";
import { snappyBlockLength } from "../../src/node/compression/framed-length.ts";
import { filledValue } from "../../src/simulation/workload/filled-value.ts";

test("block lengths are those of the native encoder, for text, noise and repetitions", () => {
  const noise = filledValue(65_536, 1);
  const text = readFileSync(new URL("../../LICENSE", import.meta.url));
  const echoes = Buffer.concat(Array.from({ length: 300 }, (_, n) => noise.subarray(n * (n % 7), n * (n % 7) + n)));
  const sizes = [...Array(300).keys(), 512, 513, 5000, 16_383, 16_384, 65_536];
  for (const data of [text, noise, echoes, noise.map((byte) => byte % 3), new Uint8Array(65_536)]) {
    const blocks = sizes.map((size) => data.subarray(0, size));
    expect(blocks.map(snappyBlockLength)).toEqual(blocks.map((block) => compressSync(block).length));
  }
});

test.each([
  [{}, "snappy"],
  [{ transport: "grpc-tls" }, "snappy"],
  [{ transport: { headers: false } }, "snappy"],
  [{ transport: { compression: "none" } }, "none"],
  [{ transport: "none" }, "none"],
] as const)("with the network %j, simulated library nodes use the compression %s", (written, compression) => {
  const { network } = defineScenario({
    name: "library",
    duration: "1 s",
    cluster: { nodes: 2 },
    protocol: { preset: "gossipsim" },
    network: { sites: { latency: "1 ms" }, ...written },
  });
  expect(network.transport.compression).toBe(compression);
});
