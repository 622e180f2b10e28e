import { readFileSync } from "node:fs";

/** The largest resident set that this process has had, in bytes. */
export function peakMemory(): number {
  return 1024 * (linuxKibibytes() ?? process.resourceUsage().maxRSS);
}

/** On Linux, `maxRSS` starts at the size of the parent process, whereas `VmHWM` counts only this program. */
function linuxKibibytes(): number | null {
  try {
    const found = /^VmHWM:\s*(\d+)/m.exec(readFileSync("/proc/self/status", "utf8"));
    return found === null ? null : Number(found[1]);
  } catch {
    return null;
  }
}
