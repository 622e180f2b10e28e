import type { Redis } from "ioredis";
import { keepSeconds, prefix, queueName } from "./run-queue.ts";
import { type SignedMessage, type Signer, signedMessage } from "./signature.ts";

/**
 * Keeps a result until BullMQ has accepted it. A worker's lock expires during an outage, so BullMQ refuses its result
 * and hands the run out again. Whoever gets it then finds the result here.
 */
export class SavedResults {
  readonly #redis: Redis;
  readonly #signer: Signer;

  constructor(redis: Redis, signer: Signer) {
    this.#redis = redis;
    this.#signer = signer;
  }

  async save(jobId: string, result: SignedMessage): Promise<void> {
    await this.#redis.set(keyOf(jobId), JSON.stringify(result), "EX", keepSeconds);
  }

  /** Null if there is none that can be read and trusted. */
  async find(jobId: string): Promise<SignedMessage | null> {
    try {
      const result = signedMessage.parse(JSON.parse((await this.#redis.get(keyOf(jobId))) ?? ""));
      return this.#signer.open("result", jobId, result) === null ? null : result;
    } catch {
      return null;
    }
  }

  async drop(jobId: string): Promise<void> {
    await this.#redis.del(keyOf(jobId));
  }
}

function keyOf(jobId: string): string {
  return `${prefix}:${queueName()}:saved-${jobId}`;
}
