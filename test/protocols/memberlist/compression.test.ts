import { expect, test, vi } from "vitest";
import { parseScenario } from "../../../src/library/scenarios.ts";
import { Identities } from "../../../src/protocols/memberlist/identities.ts";
import { memberlistPresets } from "../../../src/protocols/memberlist/presets.ts";
import { MemberlistCodec, typeByte } from "../../../src/protocols/memberlist/wire/codec.ts";
import { Envelopes } from "../../../src/protocols/memberlist/wire/envelopes.ts";
import { LzwLength } from "../../../src/protocols/memberlist/wire/lzw.ts";
import { rawLength } from "../../../src/protocols/memberlist/wire/msgpack.ts";
import fc from "../../property.ts";
import { run } from "../../running.ts";

const lzw = new LzwLength();

/** Always compresses, as the library does, and keeps the shorter form. */
function shortest(chunks) {
  const bytes = Buffer.concat(chunks);
  lzw.write(bytes);
  return Math.min(bytes.length, 12 + rawLength(lzw.finish()));
}

function packetChunks(parts) {
  const chunks = parts.map(({ bytes }) => bytes);
  const lengths = chunks.flatMap(({ length }) => [length >> 8, length]);
  return chunks.length === 1 ? chunks : [Uint8Array.of(typeByte.compound, chunks.length, ...lengths), ...chunks];
}

function pushPullChunks(codec, message) {
  const { members, user } = message;
  const entries = Array.from({ length: members.length / 3 }, (_, index) =>
    codec.pushPullEntry(...members.subarray(3 * index, 3 * index + 3)),
  );
  return [codec.pushPullHeader(message), ...entries, user.bytes];
}

/** For each packet, and each push/pull of dskit: the size that the run charged, less the size after compression. */
function excesses({ preset, nodes, size, every, nameSize, metaSize }) {
  const scenario = parseScenario(`
name: sizes
duration: 3 s
protocol: { preset: ${preset}, nameSize: ${nameSize} B, metaSize: ${metaSize} B, pushPullInterval: 500 ms }
cluster: { nodes: ${nodes}, start: { within: 1 s } }
network: { sites: { latency: 1 ms } }
workload: [{ key: "ring:{node}", size: ${size} B, from: all, at: 1 s, every: ${every} ms, phase: random }]`);
  const { options } = scenario.protocol;
  const codec = new MemberlistCodec(options, new Identities(scenario.cluster.nodes.length, options));
  using packets = vi.spyOn(Envelopes.prototype, "packet");
  using streams = vi.spyOn(Envelopes.prototype, "pushPull");
  const excess = ({ mock }, expected) =>
    mock.calls.map((call, at) => mock.results[at].value.compressed - expected(...call));
  run(scenario, { seed: 1, probes: [] });
  return [
    ...excess(packets, (parts, hasChecksum) => shortest(packetChunks(parts)) + (hasChecksum ? 5 : 0)),
    ...(preset === "dskit" ? excess(streams, (message) => shortest(pushPullChunks(codec, message))) : []),
  ];
}

test.each(["dskit", "consul-lan", "memberlist-lan"])(
  "skipping LZW on mostly random messages changes no size with %s",
  { tags: "slow", timeout: 600_000 },
  async (preset) => {
    const setUps = fc.record({
      nodes: fc.integer({ min: 2, max: 8 }),
      size: fc.oneof(...[40, 400, 3000].map((max) => fc.integer({ min: 1, max }))),
      every: fc.integer({ min: 50, max: 1500 }),
      nameSize: fc.integer({ min: 8, max: 64 }),
      metaSize: fc.integer({ min: 0, max: 200 }),
    });
    await fc.assert(
      fc.property(setUps, (setUp) => {
        expect([...new Set(excesses({ preset, ...setUp }))]).toEqual([0]);
      }),
      { endOnFailure: true },
    );
  },
);

test("skipping LZW on a lone ping changes no size, however much its names and its number repeat", () => {
  const saves = [8, 9, 10, 11, 12, 13, 255].map((nameSize) => {
    const options = { ...memberlistPresets["memberlist-lan"].options, nameSize };
    const codec = new MemberlistCodec(options, new Identities(12_000, options));
    const envelopes = new Envelopes(codec, options);
    const ids = [1, 2, 112, 1112, 11_112];
    const pings = ids.flatMap((from) =>
      ids.flatMap((to) => [0, 0xcc, 0xcdcd, 0x31313131].map((sequence) => codec.ping(from, to, sequence))),
    );
    const sizes = pings.map((ping) => envelopes.packet([ping], false));
    expect(sizes.map(({ compressed }) => compressed)).toEqual(pings.map(({ bytes }) => shortest([bytes])));
    return sizes.some(({ bytes, compressed }) => compressed < bytes);
  });
  expect([saves[0], saves.at(-1)]).toEqual([false, true]);
});
