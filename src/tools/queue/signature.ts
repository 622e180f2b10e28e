import { createHmac, timingSafeEqual } from "node:crypto";
import * as z from "zod";
import { orNull } from "../../kernel/or-null.ts";
import { UserError } from "../../kernel/user-error.ts";

/** Environment variable with the secret that a sweep shares with its workers. */
export const keyVariable = "GOSSIPSIM_QUEUE_KEY";

/** Short secrets can be guessed offline from one signed message. */
const minKeyLength = 32;

/** A message with its signature; null when the sender has no key. */
export const signedMessage = z.object({ text: z.string(), signature: z.string().max(100).nullable() });
export type SignedMessage = z.infer<typeof signedMessage>;

/**
 * Signs what travels through the server of a queue with HMAC-SHA-256. A signature covers the role of the sender and the
 * id of the job, so a result cannot pass for that of another run, nor a request for a result. Without a key everything
 * is accepted.
 */
export class Signer {
  readonly #key: string | null;

  constructor(key: string | null) {
    this.#key = key;
  }

  sign(role: "request" | "result", jobId: string, value: unknown): SignedMessage {
    const text = JSON.stringify(value);
    return { text, signature: this.#signatureOf(role, jobId, text) };
  }

  /**
   * The signed value, still to be checked for its form. Null when the signature is missing or wrong, or it is not a
   * signed message.
   */
  open(role: "request" | "result", jobId: string, message: unknown): unknown {
    const { success, data } = signedMessage.safeParse(message);
    if (!success) return null;
    const expected = this.#signatureOf(role, jobId, data.text);
    if (expected !== null && !isSame(expected, data.signature ?? "")) return null;
    return orNull(() => JSON.parse(data.text));
  }

  #signatureOf(role: string, jobId: string, text: string): string | null {
    if (this.#key === null) return null;
    return createHmac("sha256", this.#key).update(`${role}\n${jobId}\n${text}`).digest("hex");
  }
}

/** Reads the key from the environment. Throws `UserError` when it is too short. */
export function readSigner(env: Readonly<Record<string, string | undefined>>): Signer {
  const key = env[keyVariable] || null;
  if (key !== null && key.length < minKeyLength) {
    throw new UserError(`${keyVariable}: expected at least ${minKeyLength} characters, such as: openssl rand -hex 32`);
  }
  return new Signer(key);
}

function isSame(expected: string, found: string): boolean {
  const [a, b] = [Buffer.from(expected), Buffer.from(found)];
  return a.length === b.length && timingSafeEqual(a, b);
}
