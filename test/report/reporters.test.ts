import { XMLParser, XMLValidator } from "fast-xml-parser";
import { describe, expect, test } from "vitest";
import { htmlOf } from "../../src/report/blocks/blocks.ts";
import { outcomeOf } from "../../src/report/check/checked.ts";
import { checkedGithub } from "../../src/report/check/github.ts";
import { headline } from "../../src/report/check/headline.ts";
import { checkedJson } from "../../src/report/check/json.ts";
import { checkedJunit } from "../../src/report/check/junit.ts";
import { checkedMarkdown } from "../../src/report/check/markdown.ts";
import { checkPage } from "../../src/report/check/page.ts";
import { checkedText } from "../../src/report/check/text.ts";
import { grownChecks, hugeCheck, lighterCheck, madeChecks } from "./made-checks.ts";

const made = Object.values(madeChecks).map((make) => make());

test.each([
  ["text", "txt", () => checkedText(made, "none", true)],
  ["junit", "xml", () => checkedJunit(made, "none")],
  ["github", "txt", () => checkedGithub(made, "none")],
  ["markdown", "md", () => checkedMarkdown(made, "none")],
  ["json", "txt", () => checkedJson(made, "none")],
])("checked scenarios as %s", async (reporter, extension, render) => {
  await expect(render()).toMatchFileSnapshot(`snapshots/checked-made-${reporter}.${extension}`);
});

describe("scenarios that were recorded instead of compared", () => {
  const all = made.filter(({ failed, expectations }) => failed.length === 0 && expectations.length === 0);

  test("a failed run", async () => {
    const text = checkedText(all, "done");
    await expect(text).toMatchFileSnapshot("snapshots/checked-recorded-text.txt");
  });

  test("a recorded baseline is not a failure", () => {
    expect(checkedJunit(all, "done")).not.toContain("<failure");
    expect(checkedGithub(all, "done")).not.toContain("::error");
  });

  test("only recorded baselines are reported as such", () => {
    expect(checkedGithub(made, "withheld")).not.toMatch(/title=[^:]*recorded|::recorded/);
    expect(checkedMarkdown(made, "withheld")).toContain("nothing was recorded");
    expect(JSON.parse(checkedJson(made, "withheld"))).toMatchObject({ recording: "withheld" });
  });
});

describe("the summary line", () => {
  test.each([
    ["ok", "as recorded"],
    ["tolerated", "within tolerance: different: payload +0.1 %"],
    ["beyond-tolerance", "different: hops.max +25 %"],
    ["better", "different: wire bytes -14.3 %; most in stamps"],
    ["worse", "different: start-up 1.32 s → never"],
    ["violated-expectation", "violates bytes.total at most 500 KB; different: redundancy +24 %"],
    ["failed-run", "1 of 3 runs failed"],
    ["several-seeds", "worse: start-up 1.32 s → never (1 of 3 seeds)"],
    ["other-settings", "other events, with the same metrics"],
    ["new", "no baseline to compare with"],
  ])("of %s", (name, words) => {
    expect(headline(madeChecks[name]!())).toBe(words);
  });

  test("is in every report for people", () => {
    const all = [madeChecks.better!()];
    const words = "different: wire bytes -14.3 %";
    expect(checkedText(all, "none")).toContain(words);
    expect(checkedMarkdown(all, "none")).toContain(words);
    expect(checkedGithub(all, "none")).toContain(words.replace("%", "%25"));
    expect(checkedJunit(all, "none")).toContain(words);
  });
});

describe("the overview", () => {
  test("has a row for each scenario, worst first, details of the worst alone, and ends with the bandwidth", () => {
    const lines = checkedText([madeChecks.better!(), madeChecks.ok!(), ...grownChecks(3)], "none")
      .trimEnd()
      .split("\n");
    const rows = lines.slice(1, 6).map((line) => line.split(/ +/).slice(0, 2).join(" "));
    expect(rows).toEqual(["CHANGED grown-3", "CHANGED grown-2", "CHANGED grown-1", "CHANGED better", "ok ok"]);
    expect(lines[1]).toMatch(/ 310 ms +390 ms +1\.38 MiB \+3 % +11\.7 KiB\/s$/);
    expect(lines.filter((line) => line.includes("(scenarios/"))).toEqual(["grown-3 (scenarios/grown-3.yaml)"]);
    expect(lines.slice(-2)).toEqual([
      "5 scenarios: 4 changed, 1 ok (--verbose: details of 3 more)",
      "bandwidth: 6.68 MiB → 6.57 MiB on the wire (-1.66 %); up in 3 and down in 1 of 5 scenarios",
    ]);
  });

  test("fits 100 columns, with long notes below their rows", () => {
    const [table] = checkedText(made, "none").split("\n\n");
    expect(table.split("\n").filter(({ length }) => length > 100)).toEqual([]);
    expect(table).toMatch(/violated-expectation .*\n +violates bytes\.total at most 500 KB\n/);
  });

  test("gives the reason of every violation without being asked", () => {
    const text = checkedText(made, "none");
    expect(text).toContain("violates bytes.total at most 500 KB: 1,000,000 B, 100 % over");
    expect(text).toContain("seed 2: not enough memory");
  });

  test("of 60 changed scenarios is a comment of one screen before its folded parts", () => {
    const text = checkedMarkdown(grownChecks(60), "none");
    const open = text.slice(0, text.indexOf("<details>")).trimEnd().split("\n");
    expect(open.length).toBeLessThanOrEqual(18);
    expect(open.join("\n")).toMatch(/`grown-60` .*\+60 %\) 🔴[\s\S]*\*\*Bandwidth:\*\* .*\+30\.5 %/);
    expect(text).toContain("`grown-1` ");
    expect(text.match(/<details>/g)).toHaveLength(text.match(/<\/details>/g)!.length);
  });
});

describe("a run that is cheaper because it delivered less", () => {
  const all = [madeChecks.split!()];
  const page = () => htmlOf(checkPage(all, "none").body).text.replaceAll("\u00A0", " ");

  test.each([
    ["text", () => checkedText(all, "none")],
    ["markdown", () => checkedMarkdown(all, "none")],
    ["github", () => checkedGithub(all, "none")],
    ["junit", () => checkedJunit(all, "none")],
    ["json", () => checkedJson(all, "none")],
    ["html", page],
  ])("is said to have, and never called better, in %s", (_, render) => {
    expect(render()).toContain("delivered less: 787 of 902 updates did not reach every node");
    expect(render()).not.toMatch(/better|faster|🟢/);
  });

  test("has its censored times shown as lower bounds", () => {
    expect(checkedText(all, "none")).toMatch(/median update +310 ms +> 25 s +> \+7,?9\d\d % +worse\n/);
    expect(checkedMarkdown(all, "none")).toMatch(
      /`dissemination\.t99\.max` +\| +400 ms \| +\\> 55 s \| +\\> \+54\.6 s /,
    );
  });
});

describe("JUnit XML", () => {
  const all = [...made, hugeCheck("huge", 300)];
  const xml = checkedJunit(all, "none");
  const { testsuites } = read(xml) as { testsuites: Element };
  const suites = testsuites.testsuite as Element[];

  test("is well-formed", () => {
    expect(XMLValidator.validate(xml)).toBe(true);
    // What XML cannot hold, also not as a reference.
    expect(xml).not.toMatch(/(?![\n\t])[\p{Cc}\p{Cs}\uFFFE\uFFFF]|&#/u);
  });

  test("is valid for Jenkins (junit-10.xsd)", () => {
    expect(misfits("testsuites", testsuites)).toEqual([]);
    expect(misfits("testsuites", { "@nam": "x", testsuite: [{ "@name": "y" }], test: [] })).toEqual([
      "testsuites: @nam",
      "testsuites: test",
      "testsuite: no @tests",
      "testsuite: no @failures",
      "testsuite: no @errors",
    ]);
  });

  test("has correct counts", () => {
    for (const suite of suites) {
      const cases = suite.testcase as Element[];
      const count = (result: string) => String(cases.filter((one) => one[result] !== undefined).length);
      expect(suite).toMatchObject({
        "@tests": String(cases.length),
        "@failures": count("failure"),
        "@errors": count("error"),
        "@skipped": count("skipped"),
      });
    }
    for (const total of ["@tests", "@failures", "@errors"]) {
      const sum = suites.reduce((sum, suite) => sum + Number(suite[total]), 0);
      expect(testsuites[total]).toBe(String(sum));
    }
  });

  test("distinguishes expectations with the same text", () => {
    const label = "bytes.total";
    const twice = [label, label].map((label) => ({ label, met: true, words: "" }));
    const names = checkedJunit([{ ...madeChecks.ok!(), expectations: twice }], "none").match(/expectation: [^"]*/g);
    expect(names).toEqual(["expectation: bytes.total", "expectation: bytes.total (2)"]);
  });

  test("gives each test case a unique name that does not depend on the result", () => {
    const names = suites.map((suite) => (suite.testcase as Element[]).map((one) => one["@name"] as string));
    for (const list of names) expect(new Set(list).size).toBe(list.length);
    const baselines = names.map((list) => list.filter((name) => name.startsWith("baseline: ")).join());
    expect(new Set(baselines).size).toBe(1);
  });

  test("has a failure for each scenario that the text reports as changed, and no others", () => {
    for (const suite of suites) {
      const checked = all.find(({ name }) => name === suite["@name"])!;
      const met = suite["@failures"] === "0" && suite["@errors"] === "0";
      expect(`${checked.name}: ${met}`).toBe(`${checked.name}: ${outcomeOf(checked) === "ok"}`);
    }
  });
});

describe("annotations", () => {
  test("take one line each, whatever they contain", () => {
    const lines = checkedGithub(made, "none").trimEnd().split("\n");
    const told = made.filter((checked) => outcomeOf(checked) !== "ok");
    expect(lines).toHaveLength(told.length);
    for (const line of lines) expect(line).toMatch(/^::error file=[^:,\r]+,title=[^:,\r]+::[^\r]+$/);
  });

  test("are escaped correctly", () => {
    const [, file] = /file=([^,]*),/.exec(checkedGithub([madeChecks["odd-characters"]!()], "none"))!;
    expect(decodeURIComponent(file!)).toBe("scenarios/100 %, a:b|c`d`.yaml");
  });

  test("stay within GitHub's limit; the last one summarizes the rest", () => {
    const many = Array.from({ length: 12 }, (_, index) => ({ ...madeChecks.worse!(), name: `s${index}` }));
    const lines = checkedGithub(many, "none").trimEnd().split("\n");
    expect(lines).toHaveLength(10);
    expect(lines[9]).toBe("::error title=gossipsim%3A 3 more scenarios::s9, s10, s11");
    expect(checkedGithub(many.slice(0, 10), "none").trimEnd().split("\n")[9]).toContain("s9 changed");
  });
});

describe("Markdown", () => {
  test("begins with a marker for bots", () => {
    expect(checkedMarkdown(made, "none")).toMatch(/^<!-- gossipsim-check -->\n### /);
  });

  test("mentions no user and breaks no table", () => {
    const text = checkedMarkdown([madeChecks["odd-characters"]!()], "none");
    const outsideOfCode = text.replace(/(?<!\\)(`+)[\s\S]*?[^`]\1(?!`)/g, "");
    expect(outsideOfCode).not.toMatch(/@(?!\u200B)/);
    for (const table of text.split("\n\n").filter((block) => block.startsWith("|"))) {
      const cells = table.split("\n").map((row) => row.match(/(?<!\\)\|/g)!.length);
      expect(new Set(cells).size).toBe(1);
    }
  });

  test.each([65_536, 20_000, 4_000, 400, 100, 20])(
    "has at most %i bytes, and says so if it was shortened",
    { tags: "slow" },
    (limit) => {
      const all = [hugeCheck("huge", 3000), ...made];
      const text = checkedMarkdown(all, "none", limit);
      expect(Buffer.byteLength(text)).toBeLessThanOrEqual(limit);
      // Metrics are left out before scenarios are.
      if (limit >= 4_000) for (const { name } of all) expect(text).toContain(name);
      if (limit >= 100) expect(text).toMatch(/omitted for length/i);
      else expect(text).toBe("");
      expect(text.match(/^```/gm)?.length ?? 0).toSatisfy((fences: number) => fences % 2 === 0);
    },
  );

  test("is complete if there is room", () => {
    const text = checkedMarkdown([hugeCheck("huge", 3000)], "none", 1024 * 1024);
    expect(text).not.toContain("too long");
    expect(text.match(/\| `infos\.bytes\.key-/g)).toHaveLength(3000);
  });
});

/** An element as the parser gives it: attributes with an @, children in lists. */
type Element = Readonly<Record<string, unknown>>;

function read(xml: string): unknown {
  return new XMLParser({
    ignoreAttributes: false,
    attributeNamePrefix: "@",
    parseTagValue: false,
    isArray: (name, _path, _isLeaf, isAttribute) => !isAttribute && name !== "testsuites",
  }).parse(xml);
}

const text = { attributes: ["message", "type"], children: [] };

/** As https://github.com/jenkinsci/xunit-plugin has it, without what is not used here. */
const schema: Record<string, { attributes: string[]; required?: string[]; children: string[] }> = {
  testsuites: { attributes: ["name", "time", "tests", "failures", "errors"], children: ["testsuite"] },
  testsuite: {
    attributes: ["name", "tests", "failures", "errors", "skipped", "file", "time", "package", "id"],
    required: ["name", "tests", "failures", "errors"],
    children: ["testcase", "properties", "system-out", "system-err"],
  },
  testcase: {
    attributes: ["name", "classname", "time", "group"],
    required: ["name"],
    children: ["failure", "error", "skipped", "system-out", "system-err"],
  },
  failure: text,
  error: text,
  skipped: text,
  "system-out": { attributes: [], children: [] },
};

function misfits(name: string, element: Element | string): string[] {
  if (typeof element === "string") return [];
  const { attributes, required = [], children } = schema[name]!;
  const allowed = ["#text", ...attributes.map((attribute) => `@${attribute}`), ...children];
  const missing = required.filter((attribute) => element[`@${attribute}`] === undefined);
  return [
    ...Object.keys(element)
      .filter((key) => !allowed.includes(key))
      .map((key) => `${name}: ${key}`),
    ...missing.map((attribute) => `${name}: no @${attribute}`),
    ...children.flatMap((child) =>
      ((element[child] ?? []) as (Element | string)[]).flatMap((one) => misfits(child, one)),
    ),
  ];
}

test("tells fewer publications from missed deliveries", () => {
  const text = checkedText([lighterCheck()], "none");
  expect(text).toMatch(/had less to deliver: 50 % fewer \w+ were published/);
  expect(text).not.toContain("delivered less");
  expect(checkedText([lighterCheck(), madeChecks.split!()], "none")).toContain(
    "1 scenario had less to deliver; 1 scenario delivered less",
  );
});
