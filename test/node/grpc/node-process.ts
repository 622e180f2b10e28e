import { afterEach, expect } from "vitest";
import { gossipsim, type Outcome } from "../../cli/support.ts";
import { type LogLine, until } from "./support.ts";

/** `gossipsim node`, or another command that goes on until it is interrupted, in this process. */
export interface Running {
  readonly lines: readonly LogLine[];
  /** Resolves to the first line of the log about this event, as soon as there is one. */
  line(event: string): Promise<LogLine>;
  /** Interrupts it, as Ctrl-C does. */
  stop(): Promise<Outcome>;
}

const running: Running[] = [];

afterEach(async () => {
  await Promise.all(running.splice(0).map((one) => one.stop()));
});

/** Runs `gossipsim node` with these arguments on a port of the system's choice; it ends after the test at the latest. */
export function runNode(...args: readonly string[]): Running {
  const lines: LogLine[] = [];
  const controller = new AbortController();
  const listen = args.includes("--listen") ? [] : ["--listen", "127.0.0.1:0"];
  const outcome = gossipsim(process.cwd(), ["node", ...listen, ...args], {
    err: (text) => void lines.push(text.startsWith("{") ? JSON.parse(text) : { level: "error", event: text }),
    interrupted: controller.signal,
  });
  const found = (event: string) => lines.find((line) => line.event === event);
  const node: Running = {
    lines,
    async line(event) {
      await until(() => found(event) !== undefined || lines.at(-1)?.level === "error");
      expect(lines.filter(({ level }) => level === "error")).toEqual([]);
      return found(event) as LogLine;
    },
    stop() {
      controller.abort();
      return outcome;
    },
  };
  running.push(node);
  return node;
}

/** Where the node accepts connections. */
export async function addressOf(node: Running): Promise<string> {
  return String((await node.line("listening")).address);
}
