import type { Duration } from "../../kernel/time.ts";
import type { Cancel } from "../app/interface.ts";

/** The longest timeout of Node.js, in milliseconds. */
const longest = 2 ** 31 - 1;

/** A timeout of any length. */
export function processTimer(delay: Duration, action: () => void): Cancel {
  let timer: NodeJS.Timeout;
  const wait = (milliseconds: number): void => {
    timer = setTimeout(
      milliseconds > longest ? () => wait(milliseconds - longest) : action,
      Math.min(milliseconds, longest),
    );
  };
  wait(Math.ceil(delay / 1e6));
  return () => clearTimeout(timer);
}
