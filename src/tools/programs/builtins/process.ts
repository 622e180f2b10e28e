import fs from "node:fs";
import { constants } from "node:os";
import { formatDuration } from "../../../kernel/units.ts";
import { deepError, exitSignal, type Life, outsideTurn, refuseUse } from "../life.ts";
import { type Callback, virtualize, virtualizeValue } from "../patch.ts";

const registering = "on once off addListener prependListener prependOnceListener removeListener removeAllListeners";
const inspecting = "listeners rawListeners listenerCount eventNames";

/** Gives each life its own uncaught errors, events on `process`, signals and exit. */
export function virtualizeProcess(): void {
  for (const name of `${registering} ${inspecting}`.split(" ")) {
    virtualize(process, name, ({ events }, ...values) => {
      const result = Reflect.get(events, name).apply(events, values);
      return result === events ? process : result;
    });
  }
  const emit: Callback = virtualize(process, "emit", (life, event: string, ...values: unknown[]) => {
    // The thread's own listener prints warnings.
    if (event === "warning") emit.call(process, event, ...values);
    if (event !== "uncaughtException" && event !== "unhandledRejection") return life.events.emit(event, ...values);
    life.uncaught(values[0], event);
    return true;
  });
  // An exception that left the drain would corrupt Node's stack of async ids.
  for (const [name, owner] of Object.entries({ nextTick: process, queueMicrotask: globalThis })) {
    const real: Callback = virtualize(owner, name, (life, callback: Callback, ...values: unknown[]) =>
      real(() => life.guard(() => callback(...values))),
    );
  }

  virtualize(process, "exit", (life, code) => {
    const status = Number(code ?? process.exitCode ?? 0);
    // No fault explains why this node is down.
    if (!life.isStopping) printOutput(life, `the program called process.exit(${status})`);
    exitProcess(life, status);
    // This property cannot be redefined, so all nodes share it.
    process.exitCode = undefined;
    throw exitSignal;
  });
  virtualize(process, "kill", (life, pid, signal: string | number = "SIGTERM") => {
    if (pid !== process.pid) refuseUse("a signal to another process (process.kill)");
    const [name] = Object.entries(constants.signals).find((entry) => entry.includes(signal)) ?? [];
    if (name !== undefined) life.soon(() => sendSignal(life, name as NodeJS.Signals) || life.exit());
    else if (signal !== 0)
      throw Object.assign(new TypeError(`Unknown signal: ${signal}`), { code: "ERR_UNKNOWN_SIGNAL" });
    return true;
  });
  // Packages such as signal-exit wrap these, which must not affect other nodes.
  for (const name of ["emit", "exit"]) {
    const patched = Reflect.get(process, name);
    virtualizeValue(process, name, () => patched);
  }
}

/** Returns whether the process has a listener for it. */
export function sendSignal(life: Life, signal: NodeJS.Signals): boolean {
  return life.events.emit(signal, signal, constants.signals[signal]);
}

export function exitProcess(life: Life, code: number): void {
  if (life.hasEnded) return;
  if (code !== 0 && !life.isStopping)
    life.abnormalExit = deepError(`the program called process.exit(${code}), and no fault restarted the node`);
  // A listener may call `process.exit` again.
  const listeners = life.events.listeners("exit");
  life.events.removeAllListeners("exit");
  for (const listener of listeners) listener.call(process, code);
  life.exit();
}

export function virtualizeOutput(): void {
  for (const [index, stream] of [process.stdout, process.stderr].entries()) {
    Object.assign(stream, { fd: index + 1 });
    virtualize(stream, "write", (life, data: string | Uint8Array, ...rest: unknown[]) => {
      printOutput(life, data);
      if (typeof rest.at(-1) === "function") process.nextTick(rest.at(-1) as Callback, null);
      return true;
    });
  }
}

/** To standard error, since standard output may be a report. A thread's streams would need its event loop. */
export function printOutput({ host, hasEnded }: Life, data: string | Uint8Array): number {
  const bytes = Buffer.from(data);
  if (hasEnded) return bytes.length;
  const lines = bytes
    .toString()
    .replace(/\n$/, "")
    .replace(/^/gm, `node ${host.id} at ${formatDuration(host.now())}: `);
  for (let rest = Buffer.from(`${lines}\n`); rest.length > 0;) {
    try {
      rest = rest.subarray(outsideTurn(() => fs.writeSync(2, rest)));
    } catch (error) {
      if (Object(error).code !== "EAGAIN") break;
    }
  }
  return bytes.length;
}
