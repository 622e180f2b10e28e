import type { Info } from "../../gossip/info.ts";
import { clusterIdKey, sentinelKey } from "../../gossip/keys.ts";
import { closeTexts } from "../../gossip/peers/close-reason.ts";
import { sameBytes } from "../../gossip/same-bytes.ts";
import { valueData } from "../../gossip/wire/checksum.ts";
import { RpcError, statusCode } from "./rpc-error.ts";

/** The text of a ping that a library node answers with its cluster id, in hex. Other programs echo it. */
export const clusterQuestion = "cluster?";

/** Whether the answer to `clusterQuestion` is a library node's. */
export function namesCluster(text = ""): boolean {
  return /^[\da-f]{32}$/.test(text);
}

/** Keeps named clusters apart: a node without a name takes the id of the first one that it meets. */
export class ClusterGuard {
  readonly #own: Uint8Array;
  #isOfCockroach = false;

  /** `own` has 16 bytes, all zero while unknown, and is filled in. */
  constructor(own: Uint8Array) {
    this.#own = own;
  }

  /** @throws RpcError if the answer to `clusterQuestion` names another cluster */
  checkAnswer(text = ""): void {
    if (namesCluster(text)) this.#meet(Buffer.from(text, "hex"));
  }

  /** @throws RpcError if the infos are another cluster's */
  checkInfos(delta: readonly Info[]): void {
    // CockroachDB has a key for its id. A library cluster's is in the sentinel.
    this.#isOfCockroach ||= delta.some(({ key }) => key === clusterIdKey);
    const info = delta.find(({ key }) => key === (this.#isOfCockroach ? clusterIdKey : sentinelKey));
    if (info !== undefined && !info.isEmpty) this.#meet(valueData(info.value.bytes).subarray(0, this.#own.length));
  }

  #meet(id: Uint8Array): void {
    if (id.length !== this.#own.length) return;
    mustBeOfCluster(id, this.#own);
    if (isKnownCluster(id)) this.#own.set(id);
  }
}

/** An unknown id, which is all zero or missing, is always accepted. */
export function mustBeOfCluster(theirs: Uint8Array, own: Uint8Array): void {
  if (!isKnownCluster(theirs) || !isKnownCluster(own) || sameBytes(theirs, own)) return;
  throw new RpcError(statusCode.unknown, `cluster id ${hexOf(theirs)} ${closeTexts.foreignCluster}`);
}

export function hexOf(id: Uint8Array): string {
  return Buffer.from(id.subarray(0, 16)).toString("hex");
}

export function isKnownCluster(id: Uint8Array): boolean {
  return id.some((byte) => byte !== 0);
}
