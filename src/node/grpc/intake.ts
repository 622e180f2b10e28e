import { flagBits, flagId, flags } from "../../gossip/extension/flags.ts";
import type { Info } from "../../gossip/info.ts";
import { systemConfigKey } from "../../gossip/keys.ts";
import { later, nanosecondsSince1970, type Stamp, stampHorizon, unset } from "../../gossip/stamp.ts";
import type { KeyTable } from "../../gossip/store/key-table.ts";
import { FieldReader } from "../../gossip/wire/field-reader.ts";
import type { MessageContent } from "../../gossip/wire/messages.ts";
import { malformed } from "../../gossip/wire/proto.ts";
import { integerTag, lengthTag } from "../../gossip/wire/varint.ts";
import { sumBy } from "../../kernel/sum.ts";
import { maxOffsetMs } from "./clock-check.ts";
import type { ClusterGuard } from "./cluster-guard.ts";
import type { Log } from "./log.ts";
import { RpcError, statusCode } from "./rpc-error.ts";

/** How much of what peers gossip a node keeps. */
export interface IntakeLimits {
  /** Keys at one time. */
  readonly maxKeys: number;
  /** Origins of the infos in the store, with the nodes that one message names. */
  readonly maxNodes: number;
  /** Bytes of the infos in the store. */
  readonly maxStore: number;
}

export const defaultIntakeLimits: IntakeLimits = {
  maxKeys: 250_000,
  maxNodes: 10_000,
  maxStore: 256 * 1024 * 1024,
};

export interface IntakeOptions {
  readonly limits: IntakeLimits;
  /** The infos that the node holds. */
  readonly stored: () => readonly Info[];
  /** The table that the keys of decoded infos end up in. */
  readonly keys: () => KeyTable;
  /** Has the core forget the ids of which it holds no info. */
  readonly forget?: () => void;
  readonly guard?: ClusterGuard | undefined;
  readonly wallTime: () => Stamp;
  readonly log: Log;
}

/**
 * Stands between the network and the core. It refuses a message with which the node would hold more than its limits or
 * that the core treats as fatal (C1, K6, S4, S5); only the peer that sent it is cut off. Infos from the
 * future are let through, as in CockroachDB, and reported once for each origin.
 */
export class Intake {
  readonly #options: IntakeOptions;
  #nodes = new Set<number>();
  readonly #ahead = new Set<number>();
  /** Bytes in the store when it was last measured, and what has arrived since. */
  #stored = 0;
  #received = 0;

  constructor(options: IntakeOptions) {
    this.#options = options;
  }

  /**
   * Decodes a message that is let through.
   *
   * @throws RpcError or WireError if it is not
   */
  read<Message extends Pick<MessageContent, "delta" | "stamps">>(
    bytes: Uint8Array,
    kind: "request" | "response",
    decode: (bytes: Uint8Array) => Message,
  ): Message {
    const { keys, nodes } = scan(bytes, kind);
    this.#admitNodes(nodes);
    this.#admitKeys(keys);
    this.#admitBytes(bytes.length);
    const message = decode(bytes);
    this.#admitNodes(message.delta.map(({ nodeId }) => nodeId));
    checkTimes(message, this.#options.wallTime());
    checkOrigins(message);
    this.#checkClocks(message.delta);
    this.#options.guard?.checkInfos(message.delta);
    return message;
  }

  #admitNodes(nodes: readonly number[]): void {
    const { limits, stored, forget } = this.#options;
    const hasRoom = () =>
      this.#nodes.size + new Set(nodes.filter((node) => !this.#nodes.has(node))).size <= limits.maxNodes;
    if (!hasRoom()) {
      forget?.();
      this.#nodes = new Set(stored().map(({ nodeId }) => nodeId));
      this.#ahead.clear();
      if (!hasRoom()) throw refusal(`more than ${limits.maxNodes} nodes`);
    }
    for (const node of nodes) this.#nodes.add(node);
  }

  #admitKeys(keys: readonly string[]): void {
    const { maxKeys } = this.#options.limits;
    for (const key of keys) {
      if (key.length > maxKeyLength) throw refusal(`a key of ${key.length} characters`);
      if (key !== systemConfigKey && key.includes(systemConfigKey)) throw refusal(`the key ${key} is reserved`);
    }
    const table = this.#options.keys();
    const added = keys.filter((key) => table.find(key) === undefined).length;
    if (table.size + added > maxKeys) throw refusal(`more than ${maxKeys} keys`);
  }

  #admitBytes(length: number): void {
    const { limits, stored } = this.#options;
    if (this.#stored + this.#received + length > limits.maxStore) {
      this.#stored = sumBy(stored(), (info) => info.entryLength);
      this.#received = 0;
    }
    if (this.#stored + length > limits.maxStore) throw refusal(`more than ${limits.maxStore} bytes of infos`);
    this.#received += length;
  }

  #checkClocks(delta: readonly Info[]): void {
    const { wallTime, log } = this.#options;
    const now = wallTime();
    const limit = later(now, maxOffsetMs * 1e6);
    for (const { nodeId, key, originStamp } of delta) {
      if (originStamp <= limit || this.#ahead.has(nodeId)) continue;
      this.#ahead.add(nodeId);
      const ahead = (nanosecondsSince1970(originStamp) - nanosecondsSince1970(now)) / 1_000_000n;
      log("warning", "info from the future", { origin: nodeId, key, aheadMs: Number(ahead) });
    }
  }
}

/** Characters. The longest keys of CockroachDB have about thirty. */
const maxKeyLength = 1024;

/** For each message, its name and the tags of the fields that can make it expensive. */
const fieldsOf = {
  request: { name: "cockroach.gossip.Request", stamps: lengthTag(3), delta: lengthTag(4) },
  response: { name: "cockroach.gossip.Response", stamps: lengthTag(6), delta: lengthTag(5) },
} as const;

/** The keys of all infos in a message, and the nodes of its stamps. */
function scan(message: Uint8Array, kind: "request" | "response"): { keys: string[]; nodes: number[] } {
  const fields = fieldsOf[kind];
  const keys: string[] = [];
  const nodes: number[] = [];
  const reader = new FieldReader(message);
  try {
    while (reader.hasMore) {
      const tag = reader.tag();
      if (tag !== fields.delta && tag !== fields.stamps) {
        reader.skipField(tag);
        continue;
      }
      const outer = reader.enter();
      while (reader.hasMore) {
        const part = reader.tag();
        if (part === keyTag.text && tag === fields.delta) keys.push(reader.string());
        else if (part === keyTag.number && tag === fields.stamps) nodes.push(reader.int32());
        else reader.skipField(part);
      }
      reader.leave(outer);
    }
  } catch (cause) {
    throw malformed(fields.name, cause);
  }
  return { keys, nodes };
}

/** How the key of a map's entry begins. */
const keyTag = { text: lengthTag(1), number: integerTag(1) };

function checkTimes({ delta, stamps }: Pick<MessageContent, "delta" | "stamps">, now: Stamp): void {
  const limit = stampHorizon(now);
  const isTooLate = ({ originStamp, value }: Info) => originStamp > limit || value.time > limit;
  if (delta.some(isTooLate) || stamps.changes.some(([, stamp]) => stamp > limit))
    throw refusal("a timestamp centuries ahead");
}

/** proto3 lets a sender omit any field. Negative ids are reserved for flags. */
function checkOrigins(message: Pick<MessageContent, "delta" | "stamps">): void {
  const needsStamps = !bypassesStore(message);
  for (const { key, nodeId, originStamp } of message.delta) {
    const field = nodeId <= 0 ? "node_id" : originStamp <= unset && needsStamps ? "orig_stamp" : null;
    if (field !== null) throw new RpcError(statusCode.invalidArgument, `the info ${key} needs a positive ${field}`);
  }
}

/** Library nodes do not stamp what is meant for one neighbour. The flags of a forward are not read. */
function bypassesStore({ stamps, alternate }: Pick<MessageContent, "stamps"> & { alternate?: object | null }): boolean {
  return !alternate && stamps.changes.some(([id, stamp]) => id === flagId && (flagBits(stamp) & flags.inAdvance) !== 0);
}

function refusal(message: string): RpcError {
  return new RpcError(statusCode.resourceExhausted, message);
}
