// The outside of a program's thread, with the test in the thread's place.

import { EventEmitter } from "node:events";
import { existsSync, mkdirSync } from "node:fs";
import { syncBuiltinESMExports } from "node:module";
import { setImmediate } from "node:timers/promises";
import threads from "node:worker_threads";
import { beforeEach, expect, test } from "vitest";
import { steppedScenario } from "../../../src/library/simulation.ts";
import { performProgramTask, programStepper } from "../../../src/tools/programs/launch.ts";
import { cloneForCall, pack } from "../../../src/tools/programs/parcel.ts";
import { receivedError, sendableError } from "../../../src/tools/programs/sent-error.ts";

const workers: FakeWorker[] = [];

class FakeWorker extends EventEmitter {
  state = "new";
  constructor(_: URL, { workerData, transferList }: threads.WorkerOptions) {
    super();
    workers.push(Object.assign(this, workerData, { transferList }));
  }
  ref = () => Object.assign(this, { state: "awaited" });
  unref = () => Object.assign(this, { state: "idle" });
  terminate = async () => Object.assign(this, { state: "ended" });
  async post(...messages: object[]): Promise<void> {
    for (const message of messages) this.emit("message", message);
    await setImmediate();
  }
}

beforeEach(() => {
  const { Worker } = threads;
  const use = (Class) => syncBuiltinESMExports(Object.assign(threads, { Worker: Class }));
  workers.length = 0;
  use(FakeWorker);
  return () => use(Worker);
});

const scenario = steppedScenario({ cluster: { nodes: 2 }, network: { sites: { latency: "1 ms" } } });
const perform = (protocol = scenario.protocol, onProgress = () => {}) =>
  performProgramTask({ job: { scenario: { ...scenario, protocol } } }, onProgress).catch(String);
const done = { value: { result: "result", checksums: [7] } };

test("a task reports progress, and leaves neither its thread nor its disks", async () => {
  const progress = [];
  const result = perform({}, (...values) => progress.push(values));
  mkdirSync(workers[0].disks);
  await workers[0].post({ progress: [1, 2] }, done);
  expect(workers.map(({ state, disks }) => [state, existsSync(disks)])).toEqual([["ended", false]]);
  expect([await result, progress]).toEqual(["result", [[1, 2]]]);
});

test("a strict task runs again, against the first run's checksums", async () => {
  const result = perform({ isStrict: true });
  await workers[0].post(done);
  await workers[1].post({ error: { userError: ["differs"] } });
  expect([workers[1].programOrder.expected, await result]).toEqual([[7], "UserError: differs"]);
});

test.each([
  ["exit", 1, /has exited/],
  ["error", "other", /^other$/],
  ["error", { code: "ERR_WORKER_OUT_OF_MEMORY" }, /memory/],
])("a thread's %s with %j fails its task", async (event, value, message) => {
  const result = perform();
  workers[0].emit(event, value);
  expect(await result).toMatch(message);
});

test("a step wakes the thread, keeps the process alive meanwhile, and restores errors", async () => {
  const stepper = programStepper({ scenario });
  const [step, [worker]] = [stepper.step("requests"), workers];
  const { port, posted } = worker.programOrder;
  expect(threads.receiveMessageOnPort(port).message.value).toBe("requests");
  expect([...posted, worker.state, worker.transferList]).toEqual([1, "awaited", [port]]);
  await worker.post({ value: pack({ outcomes: [{ value: 1 }, { error: sendableError(new RangeError("a")) }] }) });
  expect([(await step).outcomes, worker.state]).toEqual([[{ value: 1 }, { error: new RangeError("a") }], "idle"]);
  expect(() => stepper.accept({ kind: "call", method: "m", values: [() => {}] })).toThrow(/^m: .*no functions/);
  await worker.post({ error: "first" }, { error: "second" });
  await expect(stepper.step("more")).rejects.toBe("first");
  stepper.close();
  expect(worker.state).toBe("ended");
});

test("a copy keeps Buffers apart from plain bytes, at any depth", () => {
  const value = { plain: Uint8Array.of(1), none: null, map: new Map([[Buffer.of(2), new Set([[Buffer.of(3)]])]]) };
  const copy = cloneForCall("m", Object.assign(value, { value }));
  const [[key, [[member]]]] = copy.value.map;
  expect(Buffer.isBuffer(copy.plain)).toBe(false);
  expect([key, member, cloneForCall("m", Buffer.of(4))].map(Buffer.isBuffer)).toEqual([true, true, true]);
});

test("a sent error keeps its name and an inherited code, and may be text or its own cause", () => {
  const sent = (thrown) => receivedError(structuredClone(sendableError(thrown)));
  expect({ ...sent(new DOMException("a", "AbortError")) }).toEqual({ name: "AbortError", code: 20 });
  expect([sent("text").message, Object.keys(sent("text"))]).toEqual(["text", []]);
  const [cycle, depthOf] = [new Error("a", { cause: 1 }), ({ cause }) => (cause ? 1 + depthOf(cause) : 0)];
  expect([depthOf(sent(cycle)), depthOf(sent(Object.assign(cycle, { cause: cycle })))]).toEqual([0, 8]);
});
