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
  /** Only a simulation can be too short for a periodic timer. The interval is in nanoseconds. */
  readonly onInterval?: (interval: number) => void;
  /** Sees each timer that the application sets, and returns what cancels it in place of `cancel`. */
  readonly onTimer?: (delay: number, cancel: Cancel) => Cancel;
  /** Only a simulation compares states. */
  readonly onState?: (read: () => unknown) => void;
}

/** Starts an application on a node. Throws what the application throws. */
export function runApp<Options>(node: AppNode, platform: Platform, start: AppStart<Options>): void {
  const { app, options, random, onGauge, onInterval, onState, onTimer = (_, cancel) => cancel } = start;
  const { timers, listeners } = node;
  const guarded = (method: string, callback: () => void) => {
    mustBeFunction(method, callback);
    return () => listeners.guard(callback, true);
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
    after(span, callback) {
      const delay = durationOfSpan("after", span, 0);
      return onTimer(delay, timers.after(delay, guarded("after", callback)));
    },
    every(span, callback) {
      const interval = durationOfSpan("every", span);
      onInterval?.(interval);
      return onTimer(interval, timers.every(interval, guarded("every", callback)));
    },
  };
  node.mustRun("run");
  const result: unknown = mustBeFunction("run", app)(node, host);
  if (typeof result === "function") node.beforeLeaving(result as () => void);
  else if (result instanceof Promise) platform.awaited(result, (error) => listeners.report(error, true));
}
