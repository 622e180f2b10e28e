// Work for libuv's thread pool is done at once, and completes in the next turn.

import crypto from "node:crypto";
import { MessageChannel, receiveMessageOnPort, Worker } from "node:worker_threads";
import { type Life, outsideTurn } from "../life.ts";
import { type Callback, virtualize } from "../patch.ts";
import { VirtualTimer } from "./timers.ts";

/** `work` returns the callback's arguments after the error. */
export function completeLater(life: Life, work: () => readonly unknown[], callback: Callback): void {
  let values: unknown[];
  try {
    values = [null, ...work()];
  } catch (error) {
    values = [error];
  }
  new VirtualTimer(life, callback, { values });
}

export function promiseLater(life: Life, work: () => unknown): Promise<unknown> {
  return new Promise((resolve, reject) => {
    const settle: Callback = (error, value) => (error ? reject(error) : resolve(value));
    completeLater(life, () => [work()], settle);
  });
}

/** A function that calls back if its last argument is a function, and otherwise returns its result. */
export function withOptionalCallback<Values extends unknown[]>(work: (life: Life, ...values: Values) => unknown) {
  return (life: Life, ...values: unknown[]): unknown => {
    const callback = typeof values.at(-1) === "function" ? (values.pop() as Callback) : null;
    const result = () => work(life, ...(values as Values));
    return callback === null ? result() : completeLater(life, () => [result()], callback);
  };
}

export function virtualizeThreadPool(): void {
  for (const name of ["sign", "verify", "diffieHellman"]) {
    const real: Callback = virtualize(
      crypto,
      name,
      withOptionalCallback((_, ...values) => real(...values)),
    );
  }
  for (const name of ["pbkdf2", "scrypt", "hkdf", "argon2", "generateKey", "generatePrime", "checkPrime"])
    virtualize(
      crypto,
      name,
      withOptionalCallback((_, ...values) => Reflect.get(crypto, `${name}Sync`)(...values)),
    );
  for (const name of Object.keys(Object.getPrototypeOf(crypto.subtle)))
    virtualize(crypto.subtle, name, (life, ...values) => promiseLater(life, () => webCryptoNow(name, values)));
  const wasm = Reflect.get(globalThis, "WebAssembly");
  virtualize(wasm, "compile", (life, bytes) => promiseLater(life, () => new wasm.Module(bytes)));
  virtualize(wasm, "instantiate", (life, source, imports) =>
    promiseLater(life, () => {
      const module = source instanceof wasm.Module ? source : new wasm.Module(source);
      const instance = new wasm.Instance(module, imports);
      return module === source ? instance : { module, instance };
    }),
  );
}

const webCryptoThread = `
const { port, done } = require("node:worker_threads").workerData;
port.on("message", async ([name, values]) => {
  try {
    port.postMessage({ value: await globalThis.crypto.subtle[name](...values) });
  } catch (error) {
    port.postMessage({ error: [error.message, error.name] });
  }
  Atomics.store(done, 0, 1);
  Atomics.notify(done, 0);
});`;

let helper: ReturnType<typeof startHelper> | undefined;

function startHelper() {
  const { port1, port2 } = new MessageChannel();
  const done = new Int32Array(new SharedArrayBuffer(4));
  new Worker(webCryptoThread, { eval: true, workerData: { port: port2, done }, transferList: [port2] }).unref();
  return { port: port1, done };
}

/** WebCrypto has no synchronous form, so another thread does the work while this one waits. */
function webCryptoNow(name: string, values: readonly unknown[]): unknown {
  return outsideTurn(() => {
    helper ??= startHelper();
    const { port, done } = helper;
    Atomics.store(done, 0, 0);
    port.postMessage([name, values]);
    while (Atomics.load(done, 0) === 0) Atomics.wait(done, 0, 0);
    const { value, error } = Object(receiveMessageOnPort(port)).message;
    if (error !== undefined) throw new DOMException(...error);
    return value;
  });
}
