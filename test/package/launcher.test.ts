import { mkdirSync, readFileSync, writeFileSync } from "node:fs";
import { dirname, join } from "node:path";
import { expect, test } from "vitest";
import { folderWith, repository } from "../cli/support.ts";
import { run } from "./support.ts";

const read = (file: string) => readFileSync(join(repository, file), "utf8");
const { bin, scripts, overrides, resolutions } = JSON.parse(read("package.json"));
const copies = (...files: string[]) => Object.fromEntries(files.map((file) => [file, read(file)]));
const checkout = copies(bin.gossipsim, "scripts/rebuild.mjs", "scripts/sources.mjs");
const start = (folder: string) => run(folder, "node", [bin.gossipsim, "list"]);

function treeWith(files: Record<string, string>): string {
  const folder = folderWith();
  for (const [name, text] of Object.entries(files)) {
    mkdirSync(dirname(join(folder, name)), { recursive: true });
    writeFileSync(join(folder, name), text);
  }
  return folder;
}

test.for([
  ["a checkout without its tools", checkout, "npm ci --include=dev"],
  ["a package without its bundle", copies(bin.gossipsim), "npm ci && npm pack"],
])("%s says in one line what to type", { tags: "slow" }, async ([, files, command]) => {
  const err = expect.stringMatching(new RegExp(`^gossipsim: .*"${command}".*\n$`));
  expect(await start(treeWith(files))).toEqual({ code: 3, out: "", err });
});

test("a checkout without a bundle builds it once, and runs the command", { tags: "slow" }, async () => {
  const folder = treeWith({
    ...checkout,
    "node_modules/rolldown/index.js": "",
    "scripts/build.mjs": `
      import { replaceFile, root } from "./sources.mjs";
      replaceFile(root + "dist/bundle/gossipsim.js", "console.log(process.argv[2])");`,
  });
  expect(await start(folder)).toEqual({ code: 0, out: "list\n", err: "gossipsim: building for the first run\n" });
  expect(await start(folder)).toEqual({ code: 0, out: "list\n", err: "" });
});

test("npm start runs the README's first command", () => {
  expect(scripts.start).toBe(`node ${bin.gossipsim} ${/npx gossipsim (.*)/.exec(read("README.md"))![1]}`);
});

test("pnpm and Yarn get the same canvas as npm", () => {
  expect(resolutions.canvas).toBe(overrides.canvas);
});
