import { type Life, lifeInTurn, refuseUse } from "./life.ts";

export type Callback = (...values: unknown[]) => unknown;

/** Replaces a function during turns, if this version of Node.js has it. Returns the real one. */
export function virtualize<Self, Values extends unknown[]>(
  owner: object,
  name: string,
  virtual: (this: Self, life: Life, ...values: Values) => unknown,
): Callback {
  const real = Reflect.get(owner, name);
  if (typeof real !== "function") return real;
  function patched(this: Self, ...values: Values): unknown {
    const life = lifeInTurn();
    if (life !== null) return virtual.call(this, life, ...values);
    return new.target ? Reflect.construct(real, values, new.target) : real.apply(this, values);
  }
  // Such as its prototype, `hrtime.bigint`, and what `util.promisify` looks for.
  for (const key of Reflect.ownKeys(real)) {
    if (key !== "arguments" && key !== "caller")
      Object.defineProperty(patched, key, { value: real[key], writable: true, configurable: key !== "prototype" });
  }
  Object.defineProperty(owner, name, { value: patched, writable: true, configurable: true });
  return real;
}

/** Gives a property a value for each life. */
export function virtualizeValue(owner: object, name: string, initial: (life: Life) => unknown): void {
  const values = new WeakMap<object, unknown>([[owner, Reflect.get(owner, name)]]);
  Object.defineProperty(owner, name, {
    configurable: true,
    get() {
      const life = lifeInTurn();
      if (life !== null && !values.has(life)) values.set(life, initial(life));
      return values.get(life ?? owner);
    },
    set: (value) => values.set(lifeInTurn() ?? owner, value),
  });
}

/** Makes these functions end the run. A `*` in `what` stands for the function's name. */
export function forbid(owner: object, names: readonly string[], what: string, hint?: string): void {
  for (const name of names) virtualize(owner, name, () => refuseUse(what.replace("*", name), hint));
}
