import fs from "node:fs";
import { pathToFileURL } from "node:url";
import { expect, test } from "vitest";
import { newDiskFolder, removeDiskFolder } from "../../../src/runner/threads/disk-folders.ts";
import { checkWritable, dataDirOf, openFilesOf } from "../../../src/tools/programs/builtins/disk.ts";
import { openDirectory, VirtualFileHandle } from "../../../src/tools/programs/builtins/files.ts";
import { filesInSql } from "../../../src/tools/programs/builtins/sqlite.ts";
import { folderWith } from "../../cli/support.ts";
import { loneLife } from "./rig.ts";

test("only paths and descriptors on the node's own disk are writable", () => {
  const disks = newDiskFolder();
  const { life } = loneLife(disks);
  const folder = dataDirOf(life);
  openFilesOf(life).set(1000, `${folder}/a`).set(1001, disks);
  for (const file of [folder, Buffer.from(`${folder}/a`), pathToFileURL(`${folder}/a b`), 1000])
    checkWritable(life, file, "test");
  for (const file of [`${folder}0`, `${folder}/../node-2`, 1001])
    expect(() => checkWritable(life, file, "test")).toThrow("outside host.dataDir");
  removeDiskFolder(disks);
  expect(fs.existsSync(disks)).toBe(false);
});

test("a file handle answers as Node's does", async () => {
  const [{ life, settled }, folder] = [loneLife(), folderWith()];
  const real = await fs.promises.open(`${folder}/a`, "w+");
  const ours = new VirtualFileHandle(life, fs.openSync(`${folder}/b`, "w+"));
  for (const use of [
    (file) => file.write("hello", 0),
    (file) => file.writev([Buffer.from("!")], 5),
    (file) => file.read(Buffer.alloc(3), 1, 2, 4),
    (file) => file.read(Buffer.alloc(3), { position: 1 }),
    (file) => file.truncate(2),
    (file) => file.readFile("utf8"),
    (file) => file.close(),
    (file) => file.stat().catch(({ code }) => code),
  ])
    expect(await settled(use(ours))).toEqual(await use(real));
});

test.each([
  ["/* a */ ATTACH DATABASE 'it''s' AS a; vacuum main into 'b'", ["it's", "b"]],
  ["attach ? as a; vacuum into 'a' || 'b'", [null, null]],
  ["vacuum; insert into attachments values ('; attach ''a'' as b') -- ; attach 'c' as d", []],
])("the files in %s", (sql, files) => expect(filesInSql(sql)).toEqual(files));

test("a directory is read in sorted order", async () => {
  const { life, settled } = loneLife();
  const directory = openDirectory(life, folderWith({ b: "", a: "" }));
  expect(directory.readSync().name).toBe("a");
  expect((await settled(directory.read())).name).toBe("b");
  expect(directory.readSync()).toBeNull();
});
