// The built package, as a user's process meets it.
import { chmodSync, existsSync, readdirSync, readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { pathToFileURL } from "node:url";
import { describe, expect, test } from "vitest";
import { folderWith, repository, tiny } from "../cli/support.ts";
import { run } from "./support.ts";

const command = join(repository, "dist/bundle/gossipsim.js");
const evaluate = (folder: string, code: string) => run(folder, "node", ["--input-type=module", "--eval", code]);

test.each([
  ["gossipsim", () => import("../../src/index.ts")],
  ["gossipsim/gossip", () => import("../../src/node/index.ts")],
])("%s exports the public names and no others", { tags: "slow" }, async (name, source) => {
  const { out } = await evaluate(repository, `import * as all from "${name}"; console.log(Object.keys(all).join())`);
  expect(out.trim().split(",")).toEqual(Object.keys(await source()).sort());
});

test("a node that writes its address file leaves the process's signals alone", { tags: "slow" }, async () => {
  const folder = folderWith();
  const code = `import { Gossip } from "${pathToFileURL(join(repository, "dist/bundle/gossip.js"))}";
    process.on("newListener", (name) => /^SIG/.test(String(name)) && console.log(name));
    const node = await Gossip.start({ listen: "127.0.0.1:0", addressFile: "addresses.json" });
    await node.stop();`;
  expect(await evaluate(folder, `process.stdout, process.stderr; ${code}`)).toEqual({ code: 0, out: "", err: "" });
  expect(JSON.parse(readFileSync(join(folder, "addresses.json"), "utf8"))).toMatchObject({ addresses: [] });
});

describe.runIf(process.platform === "linux")("the command", () => {
  test("keeps the old file if the disk takes only a part of the new one", { tags: "slow" }, async () => {
    const folder = folderWith({ "tiny.yaml": tiny, "play.html": "old" });
    const line = `ulimit -f 8; exec "${process.execPath}" "${command}" play tiny.yaml --out play.html`;
    const { code, err } = await run(folder, "bash", ["-c", line]);
    expect({ code, err }).toEqual({ code: 4, err: expect.stringContaining("cannot write to play.html") });
    expect(readFileSync(join(folder, "play.html"), "utf8")).toBe("old");
    expect(readdirSync(folder).sort()).toEqual(["play.html", "tiny.yaml"]);
  });

  const opening = (folder: string) =>
    run(folder, "node", [command, "play", "tiny.yaml", "--out", "a b.html", "--open"], { PATH: folder, BROWSER: "" });

  test("opens a page with the system's opener", { tags: "slow" }, async () => {
    const folder = folderWith({ "tiny.yaml": tiny });
    const [opener, note] = [join(folder, "xdg-open"), join(folder, "opened")];
    writeFileSync(opener, `#!/bin/sh\nprintf %s "$1" > "${note}"\n`);
    chmodSync(opener, 0o755);
    expect(await opening(folder)).toMatchObject({ code: 0, err: "" });
    await expect
      .poll(() => existsSync(note) && readFileSync(note, "utf8"), { timeout: 30_000 })
      .toBe(join(folder, "a b.html"));
  });

  test("names the page, and succeeds, without an opener", { tags: "slow" }, async () => {
    const folder = folderWith({ "tiny.yaml": tiny });
    const err = expect.stringContaining(`open ${join(folder, "a b.html")} in a browser`);
    expect(await opening(folder)).toMatchObject({ code: 0, err });
  });
});
