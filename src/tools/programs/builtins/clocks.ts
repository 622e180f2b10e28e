// Every clock that a program can read shows its node's virtual time.

import os from "node:os";
import { millisecond, second } from "../../../kernel/time.ts";
import { type Life, lifeInTurn } from "../life.ts";
import { virtualize, virtualizeValue } from "../patch.ts";

const epoch = Date.UTC(2025, 0, 1);

function wallClock(life: Life): number {
  const now = life.readClock();
  return epoch + Math.floor((now + (life.host.clock?.errorAt(now) ?? 0)) / millisecond);
}

/** The arguments of `new Date`, with a local time read as UTC. */
function timeOf(Real: DateConstructor, values: unknown[]): unknown {
  if (values.length === 0) return Real.now();
  if (values.length > 1) return Reflect.apply(Real.UTC, Real, values);
  return typeof values[0] === "string" ? Real.parse(values[0]) : values[0];
}

export function virtualizeClocks(): void {
  virtualize(Date, "now", wallClock);
  globalThis.Date = new Proxy(Date, {
    construct: (Real, values, target) =>
      Reflect.construct(Real, lifeInTurn() ? [timeOf(Real, values)] : values, target),
    apply: (Real) => new Real(Real.now()).toString(),
  });
  // Serializers test `value.constructor === Date`.
  Date.prototype.constructor = Date;
  // Node.js can be built without it.
  if ("Temporal" in globalThis) virtualizeTemporal();
  virtualize(performance, "now", (life) => (life.readClock() - life.startedAt) / millisecond);
  virtualizeValue(performance, "timeOrigin", (life) => epoch + life.startedAt / millisecond);
  virtualize(process, "uptime", (life) => (life.readClock() - life.startedAt) / second);
  virtualize(os, "uptime", (life) => life.readClock() / second);
  virtualize(process.hrtime, "bigint", (life) => BigInt(life.readClock()));
  virtualize(process, "hrtime", (life, [seconds, nanoseconds]: [number, number] = [0, 0]) => {
    const time = life.readClock() - seconds * second - nanoseconds;
    return [Math.floor(time / second), time % second];
  });
}

function virtualizeTemporal(): void {
  const instant = (life: Life) => Temporal.Instant.fromEpochMilliseconds(wallClock(life));
  const zoned = (life: Life, zone: Temporal.TimeZoneLike = "UTC") => instant(life).toZonedDateTimeISO(zone);
  virtualize(Temporal.Now, "instant", instant);
  virtualize(Temporal.Now, "timeZoneId", () => "UTC");
  virtualize(Temporal.Now, "zonedDateTimeISO", zoned);
  for (const part of ["DateTime", "Date", "Time"] as const)
    virtualize(Temporal.Now, `plain${part}ISO`, (life, zone?: Temporal.TimeZoneLike) =>
      zoned(life, zone)[`toPlain${part}`](),
    );
}
