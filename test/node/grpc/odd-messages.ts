import { flagId, flags, infersId, keyCountId } from "../../../src/gossip/extension/flags.ts";
import { epoch, stampOf } from "../../../src/gossip/stamp.ts";
import { encodeValue } from "../../../src/gossip/wire/checksum.ts";
import { lookupMessage } from "../../../src/gossip/wire/proto.ts";
import * as keys from "../../../src/node/app/keys.ts";
import { encodeCheckpoint } from "../../../src/node/app/store/checkpoint.ts";
import { encodeInventory } from "../../../src/node/app/store/digest.ts";
import { provenanceKey } from "../../../src/node/app/store/provenance.ts";
import { dataOf } from "../../../src/node/app/values.ts";

const int64Max = 2n ** 63n - 1n;
const year = 365n * 86_400n * 10n ** 9n;
/** The library's own keys and prefixes, future ones included. */
const reservedKeys = Object.values(keys).filter((key) => typeof key === "string");
const coreKeys = ["sentinel", "cluster-id", "system-db", "node:", "store:", "gossip-clients:", "", "__proto__"];

/** Well-formed protobuf for node 1, in which a share of the fields is missing or extreme. */
export class OddMessages {
  readonly #random: () => number;
  readonly #share: number;

  constructor(random: () => number) {
    this.#random = random;
    this.#share = this.pick([0.03, 0.1, 0.3]);
  }

  pick<T>(choices: readonly T[]): T {
    return choices[Math.floor(this.#random() * choices.length)]!;
  }

  message(type: "Request" | "Response"): Uint8Array {
    const bits = this.#some(() => this.pick(Object.values(flags))).reduce((all, bit) => all | bit, 0);
    const message = this.#thinned({
      node_id: this.#id(),
      addr: { address_field: this.#address() },
      cluster_id: new Uint8Array(this.#mostly(16, [0, 0, 0, 3])),
      alternate_addr: this.#mostly(null, [{}, { address_field: this.#address() }]),
      alternate_node_id: this.#id(),
      delta: Object.fromEntries(this.#some(() => this.#entry())),
      high_water_stamps: Object.fromEntries([
        [flagId, String(this.#mostly(epoch + BigInt(bits), [epoch + 2n ** 52n, this.#stamp()]))],
        ...this.#some(() => [this.#mostly(this.#id(), [keyCountId, infersId]), String(this.#stamp())]),
      ]),
    });
    return lookupMessage(`cockroach.gossip.${type}`).encode(message).finish();
  }

  #mostly<T>(usual: T, odd: readonly T[]): T {
    return this.#random() < this.#share ? this.pick(odd) : usual;
  }

  #some<T>(make: () => T): T[] {
    return Array.from({ length: this.pick([0, 1, 1, 2, 4]) }, make);
  }

  #thinned(fields: object): object {
    return Object.fromEntries(Object.entries(fields).filter(() => this.#random() > this.#share / 3));
  }

  #id(): number {
    return this.#mostly(this.pick([1, 2, 2, 3, 4, 5]), [0, -1, -2, 2 ** 31 - 1, -(2 ** 31)]);
  }

  #address(): string {
    return this.#mostly(`127.0.0.1:${this.pick([2, 3, 4, 5, 6, 7])}`, ["", ":", "[::1]:99999", "é".repeat(300)]);
  }

  #stamp(): bigint {
    const now = BigInt(Date.now()) * 1_000_000n + BigInt(this.pick([0, 1, 4096, -1e9, 5e9]));
    return this.#mostly(now, [0n, 1n, -1n, -int64Max - 1n, epoch, now + 150n * year, 9n * 10n ** 18n, int64Max]);
  }

  /** For the records that are text. */
  #digits(usual: number | bigint): string {
    return this.#mostly(String(usual), ["", "0", ...[10, 13, 19, 400].map((length) => "9".repeat(length))]);
  }

  #entry(): [string, object] {
    const id = this.#id();
    const [key, data] = this.#value(id);
    const whole = encodeValue(key, this.#mostly(data, [new Uint8Array(), this.#value(id)[1]]));
    const bytes = this.#mostly(whole, [whole.subarray(0, this.pick([1, 4, 6, -1])), whole.toReversed()]);
    const info = {
      value: this.#thinned({ raw_bytes: bytes, timestamp: { wall_time: String(this.#stamp()) } }),
      orig_stamp: String(this.#stamp()),
      ttl_stamp: String(this.pick([int64Max, int64Max - 1n, this.#stamp(), this.#stamp()])),
      hops: this.#mostly(this.pick([0, 1, 2]), [15, 2 ** 31, 2 ** 32 - 1]),
      node_id: this.#mostly(id, [this.#id()]),
      peer_id: this.#id(),
    };
    return [key, this.#thinned(info)];
  }

  #value(id: number): [string, Uint8Array] {
    const text = (...parts: unknown[]) => dataOf("", parts.join(" "));
    const [name, time] = [this.#digits(id), () => this.#digits(this.pick([1.7e12, Date.now()]))];
    const [digits, stamp] = [() => this.#digits(this.#stamp()), () => stampOf(this.#stamp())];
    const stamps = () => new Map(this.#some(() => [this.#id(), stamp()] as const));
    const lifespans = this.#some(() => ({ origin: this.#id(), from: stamp(), to: stamp(), life: null }));
    const anyKey = this.pick([...reservedKeys, ...coreKeys]).replace(/:$/, `:${name}`);
    const checkpoint = { from: stamp(), covered: stamps(), lifespans, keys: new Set<number>() };
    return this.pick<() => [string, Uint8Array]>([
      () => [this.pick(["a", "b"]), dataOf("", this.pick(["text", { json: 1 }, Uint8Array.of(1)]))],
      () => [anyKey, new Uint8Array()],
      () => [anyKey, dataOf("", this.pick([-1, null, "1,x"]))],
      () => ["sentinel", new Uint8Array(this.pick([16, 17]))],
      () => [`node:${name}`, this.#descriptor(id)],
      () => [keys.memberPrefix + name, text(time(), this.#address(), time(), this.#digits(this.#id()), digits())],
      () => [`${keys.lifespanPrefix}${name}:${time()}:${this.#digits(7)}`, new Uint8Array()],
      () => [provenanceKey("a"), text(name, digits(), digits(), "a")],
      () => [keys.checkpointPrefix + name, encodeCheckpoint(checkpoint)],
      () => [keys.inventoryKey, encodeInventory({ sums: new Int32Array(32), listed: -1, times: stamps() })],
    ])();
  }

  #descriptor(id: number): Uint8Array {
    const descriptor = this.#thinned({
      node_id: this.#mostly(id, [this.#id()]),
      address: { address_field: this.#address() },
      attrs: { attrs: this.#some(() => this.pick(["gossipsim", "join=", ""])) },
      locality: { tiers: this.#some(() => this.#thinned({ key: "region", value: this.pick(["a", "b"]) })) },
      build_tag: "gossipsim",
      started_at: String(this.#stamp()),
    });
    return lookupMessage("cockroach.roachpb.NodeDescriptor").encode(descriptor).finish();
  }
}
