import { appendFileSync, existsSync, readFileSync, truncateSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { describe, expect, test } from "vitest";
import { UserError } from "../../../src/kernel/user-error.ts";
import { JournalReader, JournalWriter } from "../../../src/runner/jobs/journal.ts";
import { metrics } from "../../../src/scenario/metrics/catalog.ts";
import { type JournalEntry, sweepFormat } from "../../../src/studies/sweep/plan/sweep-journal.ts";
import { isRelease } from "../../tier.ts";
import { folderWith } from "../support.ts";

const entry = (key: string): JournalEntry => ({
  key,
  engine: "0.2.0+0",
  source: "0",
  point: ["cluster.nodes=3"],
  seed: 1,
  fingerprint: `f${key}`,
  milliseconds: 12,
  metrics: Object.fromEntries(metrics.map(({ name }, index) => [name, index % 7 === 0 ? null : index / 3])),
});

const openReader = (path: string) => JournalReader.open(path, "x.journal", sweepFormat);
const openWriter = (path: string) => JournalWriter.open(path, "x.journal", sweepFormat);

async function append(path: string, ...keys: string[]): Promise<void> {
  const writer = await openWriter(path);
  await Promise.all(keys.map((key) => writer.append(entry(key))));
  await writer.close();
}

/** A journal with these runs. */
async function journalWith(...keys: string[]): Promise<string> {
  const path = join(folderWith(), "deep/x.journal");
  await append(path, ...keys);
  return path;
}

async function read(path: string): Promise<JournalReader> {
  const reader = await openReader(path);
  await reader!.close();
  return reader!;
}

const keysIn = (reader: JournalReader, keys: readonly string[]) => keys.filter((key) => reader.has(key));

describe("a journal", () => {
  test("returns exactly what was written", async () => {
    const path = await journalWith("a", "b", "c");
    const reader = (await openReader(path))!;
    for (const key of ["c", "a", "b"]) expect(reader.read(key)).toEqual(entry(key));
    expect(reader.read("d")).toBeNull();
    expect(reader.dropped).toBe(0);
    await reader.close();
  });

  test("that does not exist is empty, and reading does not create it", async () => {
    const path = join(folderWith(), "x.journal");
    expect(await openReader(path)).toBeNull();
    expect(existsSync(path)).toBe(false);
  });

  test("has been written to the disk when the promise resolves", async () => {
    const path = await journalWith("a");
    const writer = await openWriter(path);
    await writer.append(entry("b"));
    expect(keysIn(await read(path), ["a", "b"])).toEqual(["a", "b"]);
    await writer.close();
  });

  test("truncated at any byte loses only the truncated run, and accepts new ones", async () => {
    const path = await journalWith("a", "b");
    const whole = readFileSync(path);
    const secondLine = whole.lastIndexOf("\n", whole.length - 2) + 1;
    // The checksum is at the start of a line, and the closing brackets are at its end.
    const stepAt = (length) => (isRelease || length < secondLine + 100 || length > whole.length - 200 ? 7 : 97);
    for (let length = secondLine; length < whole.length - 1; length += stepAt(length)) {
      writeFileSync(path, whole);
      truncateSync(path, length);
      const torn = await read(path);
      expect(keysIn(torn, ["a", "b"])).toEqual(["a"]);
      expect(torn.dropped).toBe(length === secondLine ? 0 : 1);
      await append(path, "c");
      const mended = (await openReader(path))!;
      expect(keysIn(mended, ["a", "b", "c"])).toEqual(["a", "c"]);
      expect(mended.read("c")).toEqual(entry("c"));
      await mended.close();
    }
  });

  test("accepts a complete last line without a line break", async () => {
    const path = await journalWith("a", "b");
    truncateSync(path, readFileSync(path).length - 1);
    expect(keysIn(await read(path), ["a", "b"])).toEqual(["a", "b"]);
    await append(path, "c");
    expect(keysIn(await read(path), ["a", "b", "c"])).toEqual(["a", "b", "c"]);
  });

  test("skips a line in which a digit was changed", async () => {
    const path = await journalWith("a", "b", "c");
    const text = readFileSync(path, "utf8");
    writeFileSync(path, text.replace('"b"', '"B"'));
    const reader = await read(path);
    expect([keysIn(reader, ["a", "b", "B", "c"]), reader.dropped]).toEqual([["a", "c"], 1]);
  });

  test("allows two writers at the same time", async () => {
    const path = await journalWith();
    const [one, other] = await Promise.all([openWriter(path), openWriter(path)]);
    const keys = Array.from({ length: 200 }, (_, index) => String(index));
    await Promise.all(keys.map((key, index) => (index % 2 === 0 ? one : other).append(entry(key))));
    await Promise.all([one.close(), other.close()]);
    const reader = await read(path);
    expect([keysIn(reader, keys).length, reader.dropped]).toEqual([200, 0]);
  });

  test.each([
    ["something else", "name: tiny\n", "not a journal of this command (gossipsim-journal/4)"],
    [
      "of a newer format",
      "gossipsim-journal/5\n",
      "its format gossipsim-journal/5 was written by a newer gossipsim; this one reads gossipsim-journal/4",
    ],
  ])("%s is refused, and left as it is", async (_, text, problem) => {
    const path = join(folderWith({ "x.journal": text }), "x.journal");
    const refusal = new UserError(`x.journal: ${problem}`);
    await expect(openReader(path)).rejects.toEqual(refusal);
    await expect(openWriter(path)).rejects.toEqual(refusal);
    expect(readFileSync(path, "utf8")).toBe(text);
  });

  test("reports a full disk, and stays readable", async () => {
    if (!existsSync("/dev/full")) return;
    await expect(openWriter("/dev/full")).rejects.toThrow("cannot write to x.journal: no space left on the device");
    const path = await journalWith("a");
    appendFileSync(path, readFileSync(path).subarray(-100, -40));
    expect(keysIn(await read(path), ["a"])).toEqual(["a"]);
  });
});
