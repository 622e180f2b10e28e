// Carries `AsyncLocalStorage` over to callbacks. Programs that never touch it do not pay for that.

import hooks, { AsyncResource } from "node:async_hooks";

export type AsyncContext = Pick<AsyncResource, "runInAsyncScope">;

let isTracked = true;

/** Stands for any context from before the first store. */
const emptyContext: AsyncContext = {
  runInAsyncScope: (callback, self, ...values) =>
    isTracked ? currentContext().runInAsyncScope(callback, self, ...values) : Reflect.apply(callback, self, values),
};

export function currentContext(): AsyncContext {
  return isTracked ? new AsyncResource("Callback") : emptyContext;
}

export function trackContextsOnDemand(): void {
  isTracked = false;
  for (const name of ["AsyncLocalStorage", "createHook"] as const) {
    const value = hooks[name];
    const get = () => {
      isTracked = true;
      return value;
    };
    Object.defineProperty(hooks, name, {
      get,
      set: (other) => Object.defineProperty(hooks, name, { value: other, writable: true }),
    });
  }
}
