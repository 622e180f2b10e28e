import { readFileSync } from "node:fs";
import { orNull } from "../../kernel/or-null.ts";

/** The largest resident set that this process has had, in bytes. */
export function peakMemory(): number {
  // On Linux, `maxRSS` starts at the size of the parent process, whereas `VmHWM` counts only this program.
  const found = orNull(() => /^VmHWM:\s*(\d+)/m.exec(readFileSync("/proc/self/status", "utf8")));
  return 1024 * (found === null ? process.resourceUsage().maxRSS : Number(found[1]));
}
