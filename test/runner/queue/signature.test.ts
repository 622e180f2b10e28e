import { expect, test } from "vitest";
import { readSigner, Signer } from "../../../src/runner/queue/signature.ts";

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
