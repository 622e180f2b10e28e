import { existsSync, readdirSync, readFileSync } from "node:fs";
import { dirname, join, normalize } from "node:path";
import { fileURLToPath } from "node:url";
import { describe, expect, test } from "vitest";
import { templateNames } from "../src/cli/commands/init.ts";

const root = fileURLToPath(new URL("../", import.meta.url));
const pages = [
  "README.md",
  "CONTRIBUTING.md",
  "CHANGELOG.md",
  "SECURITY.md",
  ...markdownIn("docs"),
  "bench/README.md",
  "scripts/README.md",
  ...markdownIn("scripts/fidelity"),
  ...markdownIn("scenarios"),
  ...markdownIn("src"),
  ...markdownIn("test").filter((file) => file.endsWith("/README.md")),
].filter((page) => existsSync(join(root, page)));

const shipped: string[] = JSON.parse(read("package.json")).files;

describe("links", () => {
  test.each(pages)("in %s point to existing files and headings", (page) => {
    const broken = linksOf(read(page))
      .filter((link) => !/^[a-z]+:/.test(link))
      .filter((link) => !resolves(page, link));
    expect(broken).toEqual([]);
  });

  test("in the package point only to files that it has", () => {
    const isShipped = (file: string) =>
      ["README.md", "LICENSE", ...shipped].some((entry) => `${file}/`.startsWith(`${entry}/`));
    const examples = markdownIn("examples").filter((page) => !page.includes("/node_modules/"));
    const missing = [...pages, ...examples, ...markdownIn("templates")].filter(isShipped).flatMap((page) =>
      linksOf(read(page))
        .filter((link) => !/^(?:[a-z]+:|#)/.test(link))
        .filter((link) => !isShipped(join(dirname(page), link.split("#")[0]!)))
        .map((link) => `${page}: ${link}`),
    );
    expect(missing).toEqual([]);
  });

  test("every page under docs/ is in the index", () => {
    const listed = new Set(linksOf(read("docs/README.md")).map((link) => normalize(join("docs", link))));
    const missing = pages.filter(
      (page) => /^docs\/[^/]+\.md$/.test(page) && page !== "docs/README.md" && !listed.has(page),
    );
    expect(missing).toEqual([]);
  });

  test("anchors are computed as on GitHub", () => {
    const page = '# The `run` command: what, and why?\n## Same\n## Same\n<a id="s4.1"></a>\n```\n# no heading\n```';
    expect(anchorsOf(page)).toEqual(new Set(["s4.1", "the-run-command-what-and-why", "same", "same-1"]));
  });
});

describe("commands work in an installed project", () => {
  const examples = ["scenarios", "templates", "src/cli"].flatMap((folder) => filesIn(folder, /\.(?:yaml|ts)$/));
  const manual = ["README.md", ...markdownIn("docs"), ...markdownIn("examples"), ...markdownIn("scenarios")];

  test("in the manual, the help and the built-in scenarios", () => {
    const found = [...manual, ...examples].flatMap((file) =>
      missingPaths(read(file)).map((path) => `${file}: ${path}`),
    );
    expect(found, "use a built-in scenario's name, or a path under node_modules/gossipsim").toEqual([]);
  });

  test.each([
    ["npx gossipsim run scenarios/quickstart.yaml", ["scenarios/quickstart.yaml"]],
    ["Try `node examples/protocols/push.mjs`.", ["examples/protocols/push.mjs"]],
    ['tshark -r a \\\n -o "$PWD/proto"', ["proto"]],
    ["cp -r node_modules/gossipsim/bench .", ["node_modules/gossipsim/bench"]],
    ["npx gossipsim sweep studies/gone", ["studies/gone"]],
    ["npx gossipsim run releases/settled scenarios/mine.yaml", []],
    ["cp -r node_modules/gossipsim/examples/protocols .", []],
  ])("%s lacks %j", (text, paths) => expect(missingPaths(text)).toEqual(paths));
});

/** The paths in a text's commands that a project with gossipsim installed does not have. */
function missingPaths(text: string): string[] {
  // `npm ci && …` is the quick start of a checkout. `["run …` is an example in the help.
  const command =
    /(?:(?:^[#\s]*|`|: |\[")(?:npx gossipsim|gossipsim|node|cp|cd|tshark|docker|kubectl|sbatch)|\["[a-z]+) [^`\n]*/gm;
  const words = (text.replaceAll("\\\n", "").match(command) ?? []).flatMap((line) => line.split(/[\s"'=\\,]+/));
  const exists = (path: string) => existsSync(join(root, path));
  return words.flatMap((word) => {
    const path = word.replace(/^(?:\$PWD|\.)\//, "");
    const [, inPackage] = /^node_modules\/gossipsim\/([^*{]*)/.exec(path) ?? [];
    if (inPackage !== undefined)
      return exists(inPackage) && shipped.some((file) => inPackage.startsWith(file)) ? [] : [path];
    if (/^(?:studies|releases|behaviours)\/[\w-]+$/.test(path)) return exists(`scenarios/${path}.yaml`) ? [] : [path];
    const isOurs = /\/\w/.test(word) && /^(?:scenarios|examples|templates|proto|schema|docs|dist)\b/.test(path);
    return isOurs && exists(path) && !text.includes(`init ${path}`) ? [path] : [];
  });
}

function resolves(page: string, link: string): boolean {
  const [path = "", anchor] = link.split("#");
  const target = path === "" ? page : normalize(join(dirname(page), path));
  if (!existsSync(join(root, target))) return false;
  return anchor === undefined || !target.endsWith(".md") || anchorsOf(read(target)).has(anchor);
}

function linksOf(text: string): string[] {
  return [...withoutCode(text).matchAll(/\]\(([^)\s]+)\)/g)].map(([, link]) => link!);
}

function anchorsOf(text: string): Set<string> {
  const anchors = new Set([...text.matchAll(/<a id="([^"]+)"/g)].map(([, id]) => id!));
  for (const [, heading] of text.replaceAll(/^```[\s\S]*?^```/gm, "").matchAll(/^#+ (.*)$/gm)) {
    const slug = heading!
      .replaceAll(/<[^>]*>|\[([^\]]*)\]\([^)]*\)/g, "$1")
      .toLowerCase()
      .replaceAll(/[^\p{L}\p{N}_ -]/gu, "")
      .replaceAll(" ", "-");
    let anchor = slug;
    for (let i = 1; anchors.has(anchor); i++) anchor = `${slug}-${i}`;
    anchors.add(anchor);
  }
  return anchors;
}

function withoutCode(text: string): string {
  return text.replaceAll(/^```[\s\S]*?^```/gm, "").replaceAll(/`[^`\n]*`/g, "");
}

function markdownIn(folder: string): string[] {
  return filesIn(folder, /\.md$/);
}

function filesIn(folder: string, name: RegExp): string[] {
  return readdirSync(join(root, folder), { recursive: true, encoding: "utf8" })
    .map((file) => `${folder}/${file.replaceAll("\\", "/")}`)
    .filter((file) => name.test(file))
    .sort();
}

function read(file: string): string {
  return readFileSync(join(root, file), "utf8");
}

test("the README, the tutorial and the templates are version 2, and the general ones keep to its preset", () => {
  for (const file of ["README.md", "docs/tutorial.md", ...templateNames().map((name) => `templates/${name}.yaml`)]) {
    expect(read(file), file).toMatch(/^version: 2$/m);
    expect(read(file), file).not.toMatch(/descriptors:/);
    if (!file.includes("least-bandwidth")) expect(read(file), file).not.toMatch(/preset: (?!cockroach-25\.4)/);
  }
});
