import fs from "node:fs";
import { formatDuration } from "../../../kernel/units.ts";
import { type Life, outsideTurn } from "../life.ts";
import { type Callback, virtualize } from "../patch.ts";

export function virtualizeOutput(): void {
  for (const [index, stream] of [process.stdout, process.stderr].entries()) {
    Object.assign(stream, { fd: index + 1 });
    virtualize(stream, "write", (life, data: string | Uint8Array, ...rest: unknown[]) => {
      printOutput(life, data);
      if (typeof rest.at(-1) === "function") process.nextTick(rest.at(-1) as Callback, null);
      return true;
    });
  }
}

/** To standard error, since standard output may be a report. A thread's streams would need its event loop. */
export function printOutput({ host, hasEnded }: Life, data: string | Uint8Array): number {
  const bytes = Buffer.from(data);
  if (hasEnded) return bytes.length;
  const lines = bytes
    .toString()
    .replace(/\n$/, "")
    .replace(/^/gm, `node ${host.id} at ${formatDuration(host.now())}: `);
  for (let rest = Buffer.from(`${lines}\n`); rest.length > 0;) {
    try {
      rest = rest.subarray(outsideTurn(() => fs.writeSync(2, rest)));
    } catch (error) {
      if (Object(error).code !== "EAGAIN") break;
    }
  }
  return bytes.length;
}
