/**
 * Virtual time: whole nanoseconds since the start of the run, kept in a double (exact for 104 days).
 * A `Duration` is the difference of two times.
 */
export type Time = number;
export type Duration = number;

export const nanosecond: Duration = 1;
export const microsecond: Duration = 1_000;
export const millisecond: Duration = 1_000_000;
export const second: Duration = 1_000_000_000;
export const minute: Duration = 60 * second;
export const hour: Duration = 60 * minute;

/**
 * The initial value for a field that holds a time. V8 stores a field that starts at 0 as a small integer, and discards
 * all compiled code that uses it once the value passes 2^31 (2.1 s). NaN makes it a double from the start.
 */
export const noTime: Time = Number.NaN;

/** The first multiple of `step` from `time` on. */
export function roundUp(time: Time, step: Duration): Time {
  return Math.ceil(time / step) * step;
}
