// State in built-in modules that services set, and that must not reach other nodes.

import tls from "node:tls";
import { type Life, lifeInTurn, perLife } from "../life.ts";
import { activeChannels } from "../node-internals.ts";
import { type Callback, virtualize } from "../patch.ts";

export function separateModuleState(): void {
  separateAuthorities();
  separateSubscribers();
}

function separateAuthorities(): void {
  const authorities = new WeakMap<Life, unknown[]>();
  virtualize(tls, "setDefaultCACertificates", (life, list: unknown[]) => void authorities.set(life, [...list]));
  const get: Callback = virtualize(
    tls,
    "getCACertificates",
    (life, type = "default") => (type === "default" && authorities.get(life)?.map(String)) || get(type),
  );
  const create: Callback = virtualize(tls, "createSecureContext", (life, options?: tls.SecureContextOptions) =>
    create(authorities.has(life) && !options?.ca ? { ...options, ca: authorities.get(life) } : options),
  );
}

function separateSubscribers(): void {
  const wrappersOf = perLife(() => new WeakMap<Callback, Callback>());
  for (const name of ["subscribe", "unsubscribe"]) {
    const real: Callback = virtualize(activeChannels(), name, function (life, subscriber: Callback) {
      if (typeof subscriber !== "function") return real.call(this, subscriber);
      const wrappers = wrappersOf(life);
      if (!wrappers.has(subscriber))
        wrappers.set(subscriber, (...values) => lifeInTurn() === life && subscriber(...values));
      return real.call(this, wrappers.get(subscriber));
    });
  }
}
