import { clusterQuestion, hexOf, mustBeOfCluster } from "./cluster-guard.ts";
import { introductionQuestion } from "./handshake.ts";
import { announcedVersion, decodePing, encodePong } from "./heartbeat.ts";
import type { Log } from "./log.ts";
import { RpcError, statusCode } from "./rpc-error.ts";

export interface PingServiceOptions {
  /** 16 bytes; all zero while unknown. */
  readonly clusterId: Uint8Array;
  /** 0 while the node has none. */
  readonly nodeId: () => number;
  readonly introduction?: () => string | undefined;
  /** Is told by how many milliseconds, at least, a caller has found its own clock to be ahead. */
  readonly clockMeasured?: (address: string, offsetMs: number) => void;
  readonly log: Log;
}

/** Answers the pings of other nodes. */
export class PingService {
  readonly #options: PingServiceOptions;
  /** The maximum clock offset of the first peer that gave one. */
  #maxOffset: bigint | null = null;
  #hasWarned = false;

  constructor(options: PingServiceOptions) {
    this.#options = options;
  }

  answer(request: Uint8Array, peer: string): Uint8Array {
    const { clusterId, nodeId } = this.#options;
    const ping = decodePing(request);
    mustBeOfCluster(ping.clusterId, clusterId);
    // Addresses are reused: a caller that names a node must not take this one for it.
    if (ping.targetId !== undefined && ping.targetId !== nodeId()) {
      throw new RpcError(statusCode.unknown, `the ping is for node ${ping.targetId}, and this is node ${nodeId()}`);
    }
    this.#compareOffsets(ping.maxOffset, peer);
    const [offset, uncertainty] = [Number(ping.offset.offset) / 1e6, Number(ping.offset.uncertainty) / 1e6];
    this.#options.clockMeasured?.(ping.address, -Math.sign(offset) * Math.max(0, Math.abs(offset) - uncertainty));
    const time = BigInt(Date.now()) * 1_000_000n;
    return encodePong({ time, version: announcedVersion, text: this.#replyTo(ping.text ?? ""), isOfAnyCluster: true });
  }

  #replyTo(text: string): string {
    const { clusterId, introduction } = this.#options;
    if (text === introductionQuestion) return introduction?.() ?? text;
    return text === clusterQuestion ? hexOf(clusterId) : text;
  }

  /**
   * Nodes of CockroachDB with different limits terminate each other. This node has no limit, and only logs the
   * difference.
   */
  #compareOffsets(maxOffset: bigint, peer: string): void {
    if (maxOffset === 0n) return;
    this.#maxOffset ??= maxOffset;
    if (maxOffset === this.#maxOffset || this.#hasWarned) return;
    this.#hasWarned = true;
    const [maxOffsetMs, othersMs] = [Number(maxOffset / 1_000_000n), Number(this.#maxOffset / 1_000_000n)];
    this.#options.log("warning", "peers tolerate different clock offsets", { peer, maxOffsetMs, othersMs });
  }
}
