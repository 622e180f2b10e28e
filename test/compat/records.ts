import { vi } from "vitest";
import { flagId, flags, keyCountId } from "../../src/gossip/extension/flags.ts";
import { lives } from "../../src/gossip/extension/life.ts";
import { encodeValue, valueData } from "../../src/gossip/wire/checksum.ts";
import { Simulation } from "../../src/index.ts";
import { encodeMemberRecord, parseMemberRecord } from "../../src/node/app/member-record.ts";
import { AntiEntropy } from "../../src/node/app/store/anti-entropy.ts";
import { encodeCheckpoint, parseCheckpoint } from "../../src/node/app/store/checkpoint.ts";
import { decodeInventory, encodeInventory } from "../../src/node/app/store/digest.ts";
import { encodeProvenance, parseProvenance } from "../../src/node/app/store/provenance.ts";
import { Replica } from "../../src/node/app/store/replica.ts";
import { dataOf, valueFrom } from "../../src/node/app/values.ts";

/** The numbers that two library nodes must agree on, beside their records. */
export const wireConstants = { flagId, keyCountId, flags, lives };

export const hex = (bytes: Uint8Array) => Buffer.from(bytes).toString("hex");

interface Codec {
  read(bytes: Uint8Array): unknown;
  write(record: never): Uint8Array;
}

const codecs: Record<string, Codec> = {
  "gossip-member": { read: parseMemberRecord, write: encodeMemberRecord },
  "gossip-checkpoint": { read: parseCheckpoint, write: encodeCheckpoint },
  "gossip-origin": { read: parseProvenance, write: encodeProvenance },
  "gossip-inventory": { read: (bytes) => decodeInventory(valueData(bytes)), write: encodeInventory },
};
const tagged: Codec = { read: (bytes) => valueFrom("", valueData(bytes)), write: (value) => dataOf("", value) };
const raw: Codec = { read: (bytes) => hex(valueData(bytes)), write: (text) => Buffer.from(text, "hex") };

export function codecOf(key: string, bytes: Uint8Array): Codec {
  if (valueData(bytes).length === 0 || key === "sentinel" || key === "cluster-id") return raw;
  return codecs[key.split(":")[0]!] ?? tagged;
}

/** JSON's view of a decoded record. */
export function plain(value: unknown): unknown {
  const replace = (_: string, inner: unknown) =>
    typeof inner === "object" && inner !== null && Symbol.iterator in inner ? [...(inner as Iterable<unknown>)] : inner;
  return JSON.parse(JSON.stringify(value, replace));
}

/** Key and value of all that three library nodes write, in a history that needs every kind of record. */
export async function writtenRecords(): Promise<[key: string, bytes: Uint8Array][]> {
  const writes = vi.spyOn(Replica.prototype, "write");
  const markers = vi.spyOn(Replica.prototype, "writeMarker");
  const audits = vi.spyOn(AntiEntropy.prototype, "received");
  try {
    await runHistory();
    return [
      ...writes.mock.calls.map(([key, data]) => [key, encodeValue(key, data)]),
      ...markers.mock.calls.map(([key]) => [key, encodeValue(key, new Uint8Array())]),
      ...audits.mock.calls.map(([{ key, value }]) => [key, value.bytes]),
    ] as [string, Uint8Array][];
  } finally {
    vi.restoreAllMocks();
  }
}

async function runHistory(): Promise<void> {
  const network = { sites: { latency: "1 ms" } };
  const sim = await Simulation.start({ duration: "3 h", cluster: { nodes: 3 }, network }, { seed: 1 });
  await sim.advance("5 s");
  const values = { text: "größe", json: { max: [1, null] }, bytes: Uint8Array.of(0, 255), removed: 1 };
  for (const [key, value] of Object.entries(values)) await sim.node(3).addInfo(key, value);
  await sim.advance("10 s");
  await sim.node(1).removeInfo("removed");
  // Node 3 restarts on the other side of a partition, with its clock set back, so its two processes hide each other.
  await sim.partition(1, "rest");
  await sim.node(3).addInfo("hidden", 1);
  await sim.advance("30 s");
  await sim.crash(3);
  await sim.heal();
  await sim.partition(2, "rest");
  await sim.fault({ clock: { node: 3, offset: "-35 s" } });
  await sim.restart(3);
  await sim.advance("30 s");
  await sim.heal();
  // Tombstones make way for a checkpoint.
  await sim.advance("150 min");
  await sim.stop();
}
