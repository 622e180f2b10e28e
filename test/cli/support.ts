import { mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { dirname, join } from "node:path";
import { fileURLToPath } from "node:url";
import { parquetReadObjects } from "hyparquet";
import { afterEach, expect } from "vitest";
import { main } from "../../src/cli/cli.ts";
import { Interrupt } from "../../src/runner/terminal/exit-code.ts";
import type { Io } from "../../src/runner/terminal/io.ts";
import { createInlineSimulator } from "../../src/runner/threads/inline-simulator.ts";
import type { Simulator } from "../../src/runner/threads/simulator.ts";

export const repository = fileURLToPath(new URL("../../", import.meta.url));

/** A scenario that runs in a few milliseconds. */
export const tiny = `name: tiny
description: Do two nodes meet? They should.
duration: 3 s
stop: { when: membership, settle: 0 s }
cluster: { nodes: 2 }
network: { sites: { latency: 1 ms } }
`;

/** `tiny` under another name. */
export const named = (name: string) => tiny.replace("name: tiny", `name: ${name}`);

export const read = (...path: string[]) => readFileSync(join(...path), "utf8");

const folders: string[] = [];

afterEach(() => {
  for (const folder of folders.splice(0)) rmSync(folder, { recursive: true, force: true, maxRetries: 5 });
});

/** A folder with these files, which may be gone after the test. */
export function folderWith(files: Readonly<Record<string, string | Uint8Array>> = {}): string {
  const folder = mkdtempSync(join(tmpdir(), "gossipsim-test-"));
  folders.push(folder);
  put(folder, files);
  return folder;
}

/** Writes files into a folder, and makes the folders that their names have. */
export function put(folder: string, files: Readonly<Record<string, string | Uint8Array>>): void {
  for (const [name, content] of Object.entries(files)) {
    mkdirSync(dirname(join(folder, name)), { recursive: true });
    writeFileSync(join(folder, name), content);
  }
}

/** With whole numbers as numbers. */
export async function parquetRows(path: string): Promise<Record<string, unknown>[]> {
  const bytes = readFileSync(path);
  const file = bytes.buffer.slice(bytes.byteOffset, bytes.byteOffset + bytes.length);
  const rows = await parquetReadObjects({ file });
  const plain = (value: unknown) => (typeof value === "bigint" ? Number(value) : value);
  return rows.map((row) => Object.fromEntries(Object.entries(row).map(([name, value]) => [name, plain(value)])));
}

export interface Outcome {
  readonly code: number;
  readonly out: string;
  readonly err: string;
}

/** Runs the program in this process, in `cwd`. A command that is one text is split at its spaces. */
export async function gossipsim(
  cwd: string,
  command: string | readonly string[],
  overrides: Partial<Io> = {},
): Promise<Outcome> {
  let out = "";
  let err = "";
  const io: Io = {
    cwd,
    env: {},
    out: (text) => {
      out += text;
    },
    err: (text) => {
      err += text;
    },
    terminalWidth: () => null,
    textWidth: () => 100,
    now: () => 0,
    peakMemory: () => 0,
    interrupted: new AbortController().signal,
    cores: 1,
    createSimulator: async () => createInlineSimulator(),
    ...overrides,
  };
  const code = await main(typeof command === "string" ? command.split(" ") : command, io);
  return { code, out, err };
}

/** Runs a command that must be refused as a user's mistake, and returns the message. */
export async function mistake(cwd: string, ...args: string[]): Promise<string> {
  const { code, out, err } = await gossipsim(cwd, args);
  expect({ code, out }).toEqual({ code: 2, out: "" });
  expect(err).not.toContain("    at ");
  return err;
}

/** The usual simulator, for a test that replaces one of its methods and then calls the original. */
export const inline = createInlineSimulator();

/** A `createSimulator` with these methods replaced. */
export const simulatorWith = (methods: Partial<Simulator>) => async () => ({ ...inline, ...methods });

/** A `createSimulator` whose runs fail with `error` if `fails` selects them. */
export const failingWith = (error: Error, fails: (job: Parameters<Simulator["simulate"]>[0]) => boolean) =>
  simulatorWith({
    simulate: (job, onProgress) => (fails(job) ? Promise.reject(error) : inline.simulate(job, onProgress)),
  });

/** Overrides with which Ctrl-C comes as a run that `isLast` selects begins. */
export function interruptedAt(isLast: (job: Parameters<Simulator["simulate"]>[0]) => boolean): Partial<Io> {
  const controller = new AbortController();
  const simulate: Simulator["simulate"] = (job, onProgress) => {
    if (isLast(job)) controller.abort(new Interrupt("interrupted", 130));
    return inline.simulate(job, onProgress);
  };
  return { interrupted: controller.signal, createSimulator: simulatorWith({ simulate }) };
}
