import { createHash } from "node:crypto";
import { gunzipSync, gzipSync } from "node:zlib";
import { describe, expect, test } from "vitest";
import { UserError } from "../../../src/kernel/user-error.ts";
import { runKeys } from "../../../src/runner/jobs/run-key.ts";
import { exitCode } from "../../../src/runner/terminal/exit-code.ts";
import { reportFailure } from "../../../src/runner/terminal/report-failure.ts";
import { metrics } from "../../../src/scenario/metrics/catalog.ts";
import { parseScenario } from "../../../src/scenario/parse.ts";
import { openRequest, runStateOf } from "../../../src/tools/queue/run-state.ts";
import { encodeScenario, readScenario } from "../../../src/tools/queue/scenario-body.ts";
import { Signer } from "../../../src/tools/queue/signature.ts";
import { tiny } from "../../cli/support.ts";
import fc, { cases } from "../../property.ts";
import { type Json, mutated, mutation } from "../../runner/files/mutated.ts";

/** Without a key, every well-formed message is read. */
const signer = new Signer(null);

/** What the user sees of it: one line, and the exit code of a mistake. */
function isOneLine(error: unknown): void {
  if (!(error instanceof UserError)) throw error;
  const shown: string[] = [];
  const code = reportFailure(error, { what: null, command: "" }, { err: (text) => void shown.push(text) });
  expect(code).toBe(exitCode.userError);
  expect(shown.join("")).toMatch(/^gossipsim: [^\p{Cc}\u2028-\u202e]{1,389}\n$/u);
}

/** What is read of a message, or null after a mistake of the sender. */
function attempt<Result>(read: () => Result): Result | null {
  try {
    return read();
  } catch (error) {
    isOneLine(error);
    return null;
  }
}

describe("what others write to a queue is used only if it has the right form", () => {
  test("requests", async () => {
    const request: Json = { scenario: "0".repeat(32), seed: 1 };
    await fc.assert(
      fc.property(mutation, fc.boolean(), (change, isWithin) => {
        const whole: Json = { ...signer.sign("request", "run-1", request) };
        const data = isWithin ? signer.sign("request", "run-1", mutated(request, change)) : mutated(whole, change);
        const read = attempt(() => openRequest({ id: "run-1", data }, signer));
        if (read !== null) expect(read).toEqual({ scenario: "0".repeat(32), seed: expect.any(Number) });
      }),
      { numRuns: cases(2000) },
    );
  });

  test("results", async () => {
    const summary = {
      fingerprint: "0123456789abcdef",
      metrics: Object.fromEntries(metrics.map(({ name }) => [name, 1])),
      events: 10,
      milliseconds: 5,
    };
    const outcomes: readonly Json[] = [
      { kind: "done", summary },
      { kind: "failed", message: "the heap is full", stack: null },
      { kind: "gone" },
    ];
    await fc.assert(
      fc.property(fc.constantFrom(...outcomes), mutation, fc.boolean(), (outcome, change, isWithin) => {
        const whole: Json = { ...signer.sign("result", "run-1", outcome) };
        const returnvalue = isWithin
          ? signer.sign("result", "run-1", mutated(outcome, change))
          : mutated(whole, change);
        const job = { id: "run-1", finishedOn: 1, stalledCounter: 0, progress: 0, returnvalue };
        const state = runStateOf(job as never, signer);
        if (state.kind === "done") expect(Object.keys(state.summary).sort()).toEqual(Object.keys(summary).sort());
        // A worker may send a stack trace of its own: a defect is to be reported as one.
        if (state.kind === "failed" && state.error instanceof UserError) isOneLine(state.error);
      }),
      { numRuns: cases(2000) },
    );
  });

  test("scenarios", async () => {
    const scenario = parseScenario({ file: "x.yaml", text: tiny, read: String });
    const { bytes } = encodeScenario(scenario);
    const settings = JSON.parse(gunzipSync(bytes).toString("utf8")) as Json;
    await fc.assert(
      fc.property(mutation, (change) => {
        const text = JSON.stringify(mutated(settings, change));
        const hash = createHash("sha256").update(text).digest("hex").slice(0, 32);
        const read = attempt(() => readScenario({ hash, bytes: gzipSync(text, { level: 1 }) }));
        // Its key decides whether a run of it is asked for at all.
        if (read !== null) expect(runKeys(read)(1)).toMatch(/^\w+$/);
      }),
      { numRuns: cases(2000, 50) },
    );
  });
});
