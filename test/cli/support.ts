import { mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { fileURLToPath } from "node:url";
import { parquetReadObjects } from "hyparquet";
import { afterEach } from "vitest";
import { main } from "../../src/cli/cli.ts";
import type { Io } from "../../src/runner/terminal/io.ts";
import { createInlineSimulator } from "../../src/runner/threads/inline-simulator.ts";

export const repository = fileURLToPath(new URL("../../", import.meta.url));

/** A scenario that runs in a few milliseconds. */
export const tiny = `name: tiny
description: Do two nodes meet? They should.
duration: 3 s
stop: { when: membership, settle: 0 s }
cluster: { nodes: 2 }
network: { sites: { latency: 1 ms } }
`;

const folders: string[] = [];

afterEach(() => {
  for (const folder of folders.splice(0)) rmSync(folder, { recursive: true, force: true, maxRetries: 5 });
});

/** A folder with these files, which may be gone after the test. */
export function folderWith(files: Readonly<Record<string, string | Uint8Array>> = {}): string {
  const folder = mkdtempSync(join(tmpdir(), "gossipsim-test-"));
  folders.push(folder);
  for (const [name, content] of Object.entries(files)) writeFileSync(join(folder, name), content);
  return folder;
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

/** Runs the program in this process, in `cwd`. */
export async function gossipsim(cwd: string, args: readonly string[], overrides: Partial<Io> = {}): Promise<Outcome> {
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
  const code = await main(args, io);
  return { code, out, err };
}
