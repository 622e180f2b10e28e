import { expect, test } from "vitest";
import { parseScenario } from "../../../src/index.ts";
import { createExporter } from "../../../src/tools/exports/export-files.ts";
import { type EventWriter, eventFormatter } from "../../../src/tools/exports/formats/event-notes.ts";
import { type NotePage, NoteReader, Notes, pageSize } from "../../../src/tools/exports/formats/notes.ts";

/** Notes, with all their pages so far. */
function pagesOf(write: (notes: Notes) => void): NotePage[] {
  const pages: NotePage[] = [];
  const notes = new Notes((page) => {
    pages.push({ ...page, memory: page.memory.slice(0) });
    return page.memory;
  });
  write(notes);
  notes.finish();
  return pages;
}

test("notes are read as they were written, also those that are longer than a page", () => {
  const lengths = [0, 1, 4, 5, pageSize - 20, 3 * pageSize, 7, pageSize, 2];
  const pages = pagesOf((notes) => {
    for (const [index, length] of lengths.entries()) {
      notes.begin(4, length);
      notes.word(0xffff_ffff - index);
      notes.time(2 ** 52 + index);
      notes.word(length);
      notes.bytes(length).fill(index + 1);
    }
  });
  const found = pages.flatMap((page) => {
    const reader = new NoteReader(page);
    const read: number[] = [];
    while (!reader.isAtEnd) {
      const index = 0xffff_ffff - reader.word();
      expect(reader.time()).toBe(2 ** 52 + index);
      const bytes = reader.bytes(reader.word());
      expect(bytes.every((byte) => byte === index + 1)).toBe(true);
      read.push(bytes.length);
    }
    return read;
  });
  expect(found).toEqual(lengths);
});

test("events keep their texts, however many there are", { tags: "slow" }, () => {
  const scenario = parseScenario(
    "name: a\nduration: 1 s\ncluster: { nodes: 2 }\nnetwork: { sites: { latency: 1 ms } }",
  );
  const keys = Array.from({ length: 70_000 }, (_, index) => `key ${index} é\ud800`);
  const pages = pagesOf((notes) => {
    const exporter = createExporter("jsonl", { scenario, from: 0, to: Number.POSITIVE_INFINITY, notes });
    for (const key of [...keys, "key 1"]) exporter.refused?.(5, 1, key);
    exporter.finish();
  });
  const texts: unknown[] = [];
  const writer: EventWriter = {
    begin: (time) => expect(time).toBe(5),
    field: (_, value) => texts.push(value),
    end() {},
    finish() {},
  };
  const formatter = eventFormatter(writer);
  for (const page of pages) formatter.read(new NoteReader(page));
  expect(texts).toEqual([...keys, "key 1"].flatMap((key) => ["outdated", 1, key]));
});
