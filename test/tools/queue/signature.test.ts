import { expect, test } from "vitest";
import { SavedResults } from "../../../src/tools/queue/process-queue.ts";
import { readSigner, Signer } from "../../../src/tools/queue/signature.ts";

const signer = new Signer("k".repeat(32));
const signed = signer.sign("result", "run-1", { kind: "gone" });

test("a signed message is accepted only for the same key, role and job", () => {
  expect(signer.open("result", "run-1", signed)).toEqual({ kind: "gone" });
  expect(signer.open("result", "run-2", signed)).toBeNull();
  expect(signer.open("request", "run-1", signed)).toBeNull();
  expect(new Signer("x".repeat(32)).open("result", "run-1", signed)).toBeNull();
  expect(signer.open("result", "run-1", { ...signed, text: signed.text.replace("gone", "done") })).toBeNull();
  expect(signer.open("result", "run-1", new Signer(null).sign("result", "run-1", { kind: "gone" }))).toBeNull();
});

test("without a key, every well-formed message is accepted", () => {
  const open = new Signer(null);
  expect(open.open("result", "run-1", signed)).toEqual({ kind: "gone" });
  for (const message of [null, "x", { text: "{" }, { text: "{", signature: null }, { text: 1, signature: null }]) {
    expect(open.open("result", "run-1", message)).toBeNull();
  }
});

test("a weak key is refused", () => {
  expect(() => readSigner({ GOSSIPSIM_QUEUE_KEY: "secret" })).toThrow(
    "GOSSIPSIM_QUEUE_KEY: expected at least 32 characters, such as: openssl rand -hex 32",
  );
});

test("a saved result is found only for its own job, and until it is dropped", async () => {
  const redis = new Map();
  const saved = new SavedResults(Object.assign(redis, { del: redis.delete }), signer);
  const jobs = ["run-1", "run-2"];
  for (const job of jobs) await saved.save(job, signed);
  expect(await Promise.all(jobs.map((job) => saved.find(job)))).toEqual([signed, null]);
  await saved.drop("run-1");
  expect([await saved.find("run-1"), redis.size]).toEqual([null, 1]);
});
