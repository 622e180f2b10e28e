import { existsSync, readdirSync, readFileSync } from "node:fs";
import { dirname, join, normalize } from "node:path";
import { fileURLToPath } from "node:url";
import { describe, expect, test } from "vitest";

const root = fileURLToPath(new URL("../", import.meta.url));
const pages = [
  "README.md",
  "CONTRIBUTING.md",
  "CHANGELOG.md",
  "SECURITY.md",
  ...markdownIn("docs"),
  ...markdownIn("test").filter((file) => file.endsWith("/README.md")),
].filter((page) => existsSync(join(root, page)));

describe("links", () => {
  test.each(pages)("in %s point to existing files and headings", (page) => {
    const broken = linksOf(read(page))
      .filter((link) => !/^[a-z]+:/.test(link))
      .filter((link) => !resolves(page, link));
    expect(broken).toEqual([]);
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
  return readdirSync(join(root, folder), { recursive: true, encoding: "utf8" })
    .map((file) => `${folder}/${file.replaceAll("\\", "/")}`)
    .filter((file) => file.endsWith(".md"))
    .sort();
}

function read(file: string): string {
  return readFileSync(join(root, file), "utf8");
}
