import { basename } from "node:path";
import { fileURLToPath } from "node:url";

/** gossipsim's own code: the `src` or `dist` folder that this file is in, bundled or not. */
const ownFolder = fileURLToPath(import.meta.url).replace(/^(.*[/\\](?:src|dist)[/\\]).*$/, "$1");

/**
 * The innermost line of an error's stack that is the user's, as in `app.test.mjs:8`; null if there is none. It has no
 * folder, since reports must be the same on every machine.
 */
export function thrownAt({ stack = "" }: Error): string | null {
  for (const frame of stack.split("\n")) {
    const [, place, line] = /^\s+at (?:[^(]* \()?(.+):(\d+):\d+\)?$/.exec(frame) ?? [];
    if (place === undefined || /^node:|[/\\]node_modules[/\\]/.test(place)) continue;
    const path = place.startsWith("file:///") ? fileURLToPath(place) : place;
    if (!path.startsWith(ownFolder)) return `${basename(path)}:${line}`;
  }
  return null;
}
