import type { Globals } from "./module-graph.ts";

type Fail = (error: Error) => void;

/** What a module is told to use instead. */
export interface Substitutes {
  readonly timer: string;
  readonly clock: string;
  readonly random: string;
}

const ofHost: Substitutes = { timer: "host.after or host.every", clock: "host.now()", random: "host.random()" };

/**
 * What a module sees in place of the globals by which it could leave virtual time. `isStrict`: even reading the real
 * clock fails.
 */
export function guardedGlobals(fail: Fail, isStrict: boolean, instead = ofHost): Globals {
  const timer = (name: string) => () => {
    fail(new Error(`${name} waits for the real clock; use ${instead.timer}`));
  };
  const timers = Object.fromEntries(["setTimeout", "setInterval", "setImmediate"].map((name) => [name, timer(name)]));
  if (!isStrict) return timers;
  const clock = (name: string) => fail(new Error(`${name} reads the real clock; use ${instead.clock}`));
  const random = (name: string) => fail(new Error(`${name} does not follow the seed; use ${instead.random}`));
  return {
    ...timers,
    Date: watchedDate(clock),
    Math: watched("Math", Math, ["random"], random),
    crypto: watched("crypto", crypto, ["getRandomValues", "randomUUID"], random),
    performance: watched("performance", performance, ["now"], clock),
    process: watched("process", process, ["hrtime", "uptime"], clock),
  };
}

/** The object, which tells when one of these members is read. */
function watched<Target extends object>(
  name: string,
  target: Target,
  members: readonly string[],
  seen: (name: string) => void,
): Target {
  return new Proxy(target, {
    get(_, member) {
      if (members.includes(String(member))) seen(`${name}.${String(member)}`);
      const value: unknown = Reflect.get(target, member);
      // Methods of built-in objects refuse a proxy as `this`.
      return typeof value === "function" && !Object.hasOwn(target, member) ? value.bind(target) : value;
    },
  });
}

function watchedDate(seen: (name: string) => void): DateConstructor {
  return new Proxy(watched("Date", Date, ["now"], seen), {
    construct(_, values, newTarget) {
      if (values.length === 0) seen("new Date()");
      return Reflect.construct(Date, values, newTarget);
    },
    apply() {
      seen("Date()");
      return Date();
    },
  });
}
