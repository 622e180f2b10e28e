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
 * The first value of a field that holds times. V8 would lay out a field that begins with 0 for small integers, and at 2.1 s of virtual time throw away
 * all compiled code that uses the object.
 */
export const noTime: Time = Number.NaN;
