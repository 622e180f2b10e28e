import { checkGauge } from "../../kernel/gauge.ts";
import { checkStateReader } from "../../kernel/state.ts";
import type { AppNode } from "./app-node.ts";
import type { App, AppHost, Cancel } from "./interface.ts";
import { mustBeFunction } from "./listeners.ts";
import type { Platform } from "./platform.ts";
import { durationOfSpan, unixTimeOf } from "./time.ts";

export interface AppStart<Options> {
  readonly app: App<Options>;
  readonly options: Options;
  /** Uniform in [0, 1). */
  readonly random: () => number;
  /** Only a simulation measures gauges. */
  readonly onGauge?: (name: string, value: number) => void;
  /** Only a simulation can be too short for a timer. Returns what hears of its changes. The delay is in nanoseconds. */
  readonly watchTimer?: (delay: number, repeats: boolean) => ((change: "set" | "fired" | "cancelled") => void) | null;
  /** Only a simulation compares states. */
  readonly onState?: (read: () => unknown) => void;
}

/** Starts an application on a node. Throws what the application throws. */
export function runApp<Options>(node: AppNode, platform: Platform, start: AppStart<Options>): void {
  const { app, options, random, onGauge, onState, watchTimer } = start;
  const { timers, listeners } = node;
  const setTimer = (method: "after" | "every", delay: number, callback: () => void): Cancel => {
    mustBeFunction(method, callback);
    const note = watchTimer?.(delay, method === "every");
    note?.("set");
    const cancel = timers[method](delay, () => {
      note?.("fired");
      listeners.guard(callback, true);
    });
    return () => {
      note?.("cancelled");
      cancel();
    };
  };
  const host: AppHost<Options> = {
    options,
    now: () => unixTimeOf(platform.wallTime()),
    random,
    gauge(name: string, value: number) {
      checkGauge(name, value);
      if (!node.hasStopped) onGauge?.(name, value);
    },
    state(read: () => unknown) {
      checkStateReader(read);
      onState?.(read);
    },
    after: (span, callback) => setTimer("after", durationOfSpan("after", span, 0), callback),
    every: (span, callback) => setTimer("every", durationOfSpan("every", span), callback),
  };
  node.mustRun("run");
  const result: unknown = mustBeFunction("run", app)(node, host);
  if (typeof result === "function") node.beforeLeaving(result as () => void);
  else if (result instanceof Promise) platform.awaited(result, (error) => listeners.report(error, true));
}
