import type { Redis } from "ioredis";
import { UserError } from "../../kernel/user-error.ts";
import type { Scenario } from "../../scenario/scenario.ts";
import { keepSeconds, prefix } from "./run-queue.ts";
import { encodeScenario, readScenario, type ScenarioBody } from "./scenario-body.ts";

/** Scenarios on the server of the queue: one copy for all runs, which expires some days after the last request. */
export class ScenarioStore {
  readonly #redis: Redis;
  readonly #written = new WeakMap<Scenario, ScenarioBody>();
  /** By hash, least recently used first. */
  readonly #read = new Map<string, Scenario>();

  constructor(redis: Redis) {
    this.#redis = redis;
  }

  hashOf(scenario: Scenario): string {
    return this.#bodyOf(scenario).hash;
  }

  /** Stores it, or extends its life. */
  async put(scenario: Scenario): Promise<void> {
    const { hash, bytes } = this.#bodyOf(scenario);
    const lives = await this.#redis.expire(keyOf(hash), keepSeconds);
    if (lives === 0) await this.#redis.set(keyOf(hash), bytes, "EX", keepSeconds);
  }

  /** Null when it is not there any more. Throws `UserError` when it does not match its hash. */
  async get(hash: string): Promise<Scenario | null> {
    const known = this.#read.get(hash) ?? (await this.#fetch(hash));
    if (known === null) return null;
    this.#read.delete(hash);
    this.#read.set(hash, known);
    for (const oldest of this.#read.keys()) {
      if (this.#read.size <= maxRead) break;
      this.#read.delete(oldest);
    }
    return known;
  }

  async #fetch(hash: string): Promise<Scenario | null> {
    if ((await this.#redis.strlen(keyOf(hash))) > maxPacked)
      throw new UserError("the scenario in the queue is too large");
    const bytes = await this.#redis.getBuffer(keyOf(hash));
    return bytes === null ? null : readScenario({ hash, bytes });
  }

  #bodyOf(scenario: Scenario): ScenarioBody {
    return this.#written.getOrInsertComputed(scenario, encodeScenario);
  }
}

/** Runs of a scenario are requested one after the other, so few scenarios are in use at once. */
const maxRead = 8;

/** Bytes of a compressed scenario. */
const maxPacked = 16 * 1024 * 1024;

function keyOf(hash: string): string {
  return `${prefix}:scenario:${hash}`;
}
