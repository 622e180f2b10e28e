// Packages keep singletons on the global object, such as undici's pool of connections, so each life needs its own.

import { type Life, lifeInTurn, perLife } from "../life.ts";

// Taken now, since a program may replace even `Reflect`.
const { defineProperty, get, getOwnPropertyDescriptor, has, ownKeys, set } = Reflect;

/** The names that some life has defined, each with an object that holds what the thread had under it, if anything. */
const redefined = new Map<string, object>();

/** What a life's modules see as `globalThis`: its own properties, in front of the thread's named ones. */
export const globalObjectOf: (life: Life) => object = perLife(() => {
  const own: Record<PropertyKey, unknown> = { [Symbol.toStringTag]: "global" };
  const holderOf = (key: string | symbol): object =>
    typeof key === "symbol" || has(own, key) ? own : (redefined.get(key) ?? globalThis);
  const view: object = new Proxy(own, {
    get: (_, key) => get(holderOf(key), key),
    has: (_, key) => has(holderOf(key), key),
    ownKeys: () => [...new Set([...ownKeys(globalThis), ...ownKeys(own)])].filter((key) => has(view, key)),
    getOwnPropertyDescriptor(_, key) {
      const holder = holderOf(key);
      const found = getOwnPropertyDescriptor(holder, key);
      // A proxy may call a property permanent only if its target has it.
      return found && holder !== own ? { ...found, configurable: true } : found;
    },
    set(_, key, value) {
      forwardVariable(key);
      return set(own, key, value);
    },
    defineProperty(_, key, descriptor) {
      if (has(view, key) && !has(own, key)) own[key] = get(view, key);
      forwardVariable(key);
      return defineProperty(own, key, descriptor);
    },
  });
  own.globalThis = own.global = view;
  return view;
});

/** Replaces a global variable by one value for each life, which a program may replace in turn. */
export function virtualizeGlobal(name: string, create: (life: Life) => unknown, outsideTurns: unknown = null): void {
  const ownValue = perLife(create);
  const original = {
    get [name]() {
      const life = lifeInTurn();
      return life === null ? outsideTurns : ownValue(life);
    },
  };
  // Redefining one of Node's lazy properties would load its value first.
  Reflect.deleteProperty(globalThis, name);
  redefined.delete(name);
  forwardVariable(name, original);
}

/** A bare name is looked up on the thread's global object, which must pass it on to the life whose turn it is. */
function forwardVariable(name: string | symbol, given?: object): void {
  if (typeof name === "symbol" || name === "globalThis" || redefined.has(name)) return;
  const original = given ?? (has(globalThis, name) ? { [name]: get(globalThis, name) } : {});
  redefined.set(name, original);
  const holder = () => {
    const life = lifeInTurn();
    return life === null ? original : globalObjectOf(life);
  };
  defineProperty(globalThis, name, {
    configurable: true,
    get: () => get(holder(), name),
    set: (value) => set(holder(), name, value),
  });
}
