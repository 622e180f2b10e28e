import type { Time } from "../../kernel/time.ts";
import { formatDuration } from "../../kernel/units.ts";
import { resolvePath } from "../../scenario/file-path.ts";
import type { ModuleCode } from "../../scenario/workload/settings.ts";

/** `app.mjs:12: node 3 at 1.20 s: TypeError: …`. A `source` that is no module is a name. */
export function describedError(
  error: Error,
  at: { readonly node: number; readonly time: Time } | null,
  source: ModuleCode | string,
): string {
  const kind = error.name === "Error" ? "" : `${error.name}: `;
  const [message] = error.message.split("\n", 1);
  const moment = at === null ? "" : `node ${at.node} at ${formatDuration(at.time)}: `;
  return `${typeof source === "string" ? source : lineIn(source, error)}: ${moment}${kind}${message}`;
}

/** The innermost line of the module in the stack; its entry if there is none. */
function lineIn({ folder, files }: ModuleCode, { stack = "" }: Error): string {
  const names = files.map(({ path }) => resolvePath(folder, path));
  for (const frame of stack.split("\n")) {
    const [, head = "", line] = /^(.*?):(\d+)(?::\d+\)?)?$/.exec(frame) ?? [];
    const name = names.find((own) => head === own || head.endsWith(`at ${own}`) || head.endsWith(`(${own}`));
    if (name !== undefined) return `${name}:${line}`;
  }
  return String(names[0]);
}
