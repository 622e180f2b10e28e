import { join } from "node:path";
import { gzipSync, strToU8, zipSync } from "fflate";
import { describe, expect, test } from "vitest";
import { UserError } from "../../../src/kernel/user-error.ts";
import { readBundle } from "../../../src/tools/import/bundle.ts";
import { openZip } from "../../../src/tools/import/zip-file.ts";
import { folderWith } from "../../cli/support.ts";

const all = (named: string, cwd: string) => Array.fromAsync(readBundle(named, { cwd }));

async function parts(files: Readonly<Record<string, string | Uint8Array>>, named: string): Promise<string[]> {
  return (await all(named, folderWith(files))).map((part) =>
    "problem" in part
      ? `! ${part.problem}`
      : `${part.name}: ${"text" in part ? part.text.slice(0, 20) : part.capture.length}`,
  );
}

const zip = (files: Readonly<Record<string, string>>) =>
  zipSync(Object.fromEntries(Object.entries(files).map(([name, text]) => [name, strToU8(text)])));

describe("a debug bundle", () => {
  test("can be a plain or a compressed file", async () => {
    expect(await parts({ "a.json": "text" }, "a.json")).toEqual(["a.json: text"]);
    expect(await parts({ "a.json.gz": gzipSync(strToU8("text")) }, "a.json.gz")).toEqual(["a.json.gz: text"]);
  });

  test("yields the gossip status of nodes, and ignores everything else", async () => {
    const files = { "debug/nodes/1/gossip.json": "g", "debug/nodes/1/logs/a.log": "l", "debug/nodes/2/status": "s" };
    expect(await parts({ "debug.zip": zip(files) }, "debug.zip")).toEqual([
      "debug.zip/debug/nodes/1/gossip.json: g",
      "debug.zip/debug/nodes/2/status: s",
    ]);
    const folder = folderWith({ "debug/nodes/1/gossip.json": "g", "debug/nodes/1/logs/a.log": "l" });
    expect(await all("debug", folder)).toEqual([{ name: "debug/nodes/1/gossip.json", text: "g", isNamed: false }]);
    expect(await parts({ "my.zip": zip({ "n1.json": "1", "photo.jpg": "2", notes: "3" }) }, "my.zip")).toEqual([
      "my.zip/n1.json: 1",
      "my.zip/notes: 3",
    ]);
  });

  test("is refused in one line if it is damaged", async () => {
    const whole = zip({ "nodes/1/gossip.json": "x".repeat(5000) });
    const cut = parts({ "a.zip": whole.subarray(0, 60) }, "a.zip");
    await expect(cut).rejects.toThrow(UserError);
    await expect(cut).rejects.toThrow("a.zip: a zip archive whose end is missing");
    const changed = whole.slice();
    changed.fill(0xff, 50, 60);
    expect(await parts({ "a.zip": changed }, "a.zip")).toEqual([
      "! a.zip/nodes/1/gossip.json: damaged: its end is missing, or it was changed",
    ]);
  });

  test("may be padded, and may name files outside of itself", async () => {
    const padded = Buffer.concat([zip({ "../nodes/1/gossip.json": "g", "/nodes.json": "" }), Buffer.alloc(512)]);
    expect(await parts({ "a.zip": padded }, "a.zip")).toEqual([
      "a.zip/../nodes/1/gossip.json: g",
      "a.zip//nodes.json: ",
    ]);
  });

  test("names the files that are encrypted or compressed in an unusual way", async () => {
    const withField = (offset: number, value: number) => {
      const bytes = Buffer.from(zip({ "nodes.json": "x" }));
      bytes.writeUInt16LE(value, bytes.indexOf("PK\x01\x02") + offset);
      return parts({ "a.zip": bytes }, "a.zip");
    };
    expect(await withField(8, 1)).toEqual(["! a.zip/nodes.json: it is encrypted"]);
    expect(await withField(10, 12)).toEqual(["! a.zip/nodes.json: it is compressed in an unusual way"]);
  });

  test("cannot exhaust the memory", async () => {
    const mebibyte = 1024 * 1024;
    const bomb = zipSync({ "gossip.json": new Uint8Array(2 * mebibyte) });
    const { entries, close } = await openZip(join(folderWith({ "a.zip": bomb }), "a.zip"));
    await expect(entries[0]?.read(mebibyte)).rejects.toThrow("larger than the limit of 1 MiB");
    close();
  });

  test("is refused if its central directory is wrong", async () => {
    const lying = zip({ "nodes/1/gossip.json": "x" });
    // The whole signature, since the entry holds the time of day, which may contain its first byte.
    const entry = Buffer.from(lying).lastIndexOf("PK\x01\x02");
    for (const offset of [20, 42]) {
      const changed = lying.slice();
      changed.fill(0x7f, entry + offset, entry + offset + 4);
      expect((await parts({ "a.zip": changed }, "a.zip")).join()).toMatch(/^! .*: (?:damaged|larger)/);
    }
  });
});
