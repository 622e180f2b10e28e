import { readdirSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { fileURLToPath } from "node:url";
import { describe, expect, test } from "vitest";
import { rules } from "./protocol-rules.ts";
import { type Title, titlesOf } from "./titles.ts";

const root = fileURLToPath(new URL("../", import.meta.url));

/** Rules that are about code: sections A and B, without what is a test itself. */
const ofCode = /^([A-CHK-NQSTV]\d|D\d|A\.|B\.)/;
/** A step of the original's own simulator. */
const inTestsOnly = "V4.5";

const known = new Set(rules.map(({ number }) => number));
const tests = filesIn("test", ".test.ts").flatMap((file) =>
  titlesOf(readFileSync(join(root, file), "utf8")).map((title) => ({ file, title, cites: citedByTest(title) })),
);
const heads = filesIn("src", ".ts").map((file) => ({
  file,
  cites: citedByHead(readFileSync(join(root, file), "utf8")),
}));

describe("the rules of the protocol", () => {
  test("every rule is cited in a test title", () => {
    const cited = new Set(tests.flatMap(({ cites }) => cites));
    const missing = rules.map(({ number }) => number).filter((rule) => !cited.has(rule));
    expect(missing).toEqual([]);
  });

  test("tests and source files cite only existing rules", () => {
    const unknown = [...tests, ...heads].flatMap(({ file, cites }) =>
      cites.filter((rule) => !known.has(rule)).map((rule) => `${file}: ${rule}`),
    );
    expect(unknown).toEqual([]);
  });

  test("every file of the core lists its rules at the top", () => {
    const core = heads.filter(({ file }) => file.startsWith("src/gossip/") && !file.endsWith(".generated.ts"));
    expect(core.filter(({ cites }) => cites.length === 0).map(({ file }) => file)).toEqual([]);
  });

  test("every rule of sections A and B is implemented in a file", () => {
    const homeless = rules
      .map(({ number }) => number)
      .filter((rule) => ofCode.test(rule) && holders(rule).length === 0);
    expect(homeless).toEqual([inTestsOnly]);
  });
});

describe("reading titles", () => {
  test("finds all forms, including enclosing titles and rows of tables", () => {
    const text = [
      'describe("S1: outer", () => {',
      '  test("one", () => {});',
      "  test.each([",
      '    ["a", 1],',
      '    ["b", 2],',
      '  ] as const)("%s is", () => {});',
      "});",
      "const rows = [",
      '  { topic: "x", size: 1 },',
      "];",
      'test.each(rows)("F: $topic", () => {});',
      "it(",
      "  'is \\'quoted\\'',",
      "  () => {},",
      ");",
    ].join("\n");
    expect(titlesOf(text)).toEqual([
      { own: "one", around: ["S1: outer"] },
      { own: "a is", around: ["S1: outer"] },
      { own: "b is", around: ["S1: outer"] },
      { own: "F: x", around: [] },
      { own: "is 'quoted'", around: [] },
    ]);
  });

  test("finds their citations", () => {
    const cites = (own: string, ...around: string[]) => citedByTest({ own, around });
    expect(cites("D.3 27, 28, V4.1d, L7: x (B.12)")).toEqual(["D.3 27", "D.3 28", "B.12", "V4.1", "V4", "L7"]);
    expect(cites("G9v1", "S1: outer")).toEqual(["G9v1", "A.3"]);
    expect(cites("c", "S1, S2: outer")).toEqual(["S1", "S2"]);
    expect(cites("F: jitter")).toEqual(["F"]);
    expect(citedByHead("/**\n * Rules: T1 to T3, K6 (`x`, see N1), D.1 18; V7 elsewhere.\n */")).toEqual([
      "D.1 18",
      "T1",
      "T2",
      "T3",
      "K6",
    ]);
  });
});

/** A test cites what its own title names; one that names nothing, what the titles around it name. A step stands for its rule, too. */
function citedByTest({ own, around }: Title): string[] {
  const cites = citedBy(own);
  const all = cites.length > 0 ? cites : around.flatMap(citedBy);
  return [...new Set(all.flatMap((rule) => [rule, ruleOf(rule)]))];
}

/** `D.3 27, 28`, `B.12`, `V4.1d` (which is V4.1), `G9v1` (a vector of A.3), and `F:` at the beginning. */
function citedBy(title: string): string[] {
  const lines = [...title.matchAll(/\b(D\.[123]) (\d+(?:, \d+)*)/g)].flatMap(([, section, numbers]) =>
    numbers!.split(", ").map((number) => `${section} ${number}`),
  );
  const rest = title.replaceAll(/\bD\.[123] \d+(?:, \d+)*/g, "");
  const sections = [...rest.matchAll(/\b[AB]\.\d+\b/g)].map(([section]) => section);
  const steps = [...rest.matchAll(/\b([A-Z]\d+(?:v1)?)(\.\d+)?[a-d]?\b/g)].map(([, rule, step = ""]) => rule + step);
  const vectors = steps.some((rule) => rule.startsWith("G")) ? ["A.3"] : [];
  const versions = title.startsWith("F: ") ? ["F"] : [];
  return [...new Set([...lines, ...sections, ...steps, ...vectors, ...versions])];
}

/** The line `Rules: T1 to T4, B.12 (in part); what follows is for readers.` in a comment of a file. */
function citedByHead(text: string): string[] {
  const [, list] = /\bRules: ([^;]*?)(?:;|\.?\s*\*|\.?\n|\.$)/.exec(text.replaceAll(/\([^)]*\)/g, "")) ?? [];
  const expanded = (list ?? "").replaceAll(/\b([A-Z]\.?)(\d+) to \1(\d+)/g, (_, letter, first, last) =>
    Array.from({ length: Number(last) - Number(first) + 1 }, (_, i) => `${letter}${Number(first) + i}`).join(", "),
  );
  return [...citedBy(expanded), ...(expanded === "F" ? ["F"] : [])];
}

function filesIn(folder: string, ending: string): string[] {
  return readdirSync(join(root, folder), { recursive: true, encoding: "utf8" })
    .map((file) => `${folder}/${file.replaceAll("\\", "/")}`)
    .filter((file) => file.endsWith(ending))
    .sort();
}

function holders(rule: string): string[] {
  if (rule === inTestsOnly) return [];
  return heads.filter(({ cites }) => cites.includes(rule) || cites.includes(ruleOf(rule))).map(({ file }) => file);
}

/** V4 for V4.1. */
function ruleOf(rule: string): string {
  return rule.replace(/^([A-Z]\d+)\.\d+$/, "$1");
}
