import { expect, test } from "vitest";
import {
  box,
  command,
  definitions,
  folded,
  htmlOf,
  list,
  markdownOf,
  pageOnly,
  paragraph,
  preformatted,
  section,
  subsection,
  summaryOnly,
  table,
  title,
} from "../../src/report/blocks/blocks.ts";
import { code, markdownText, prose, strong } from "../../src/report/blocks/text.ts";
import { html } from "../../src/report/html/markup.ts";

test("text is neither markup nor a mention in Markdown", () => {
  expect(markdownText("<b>*@team*</b>")).toBe("\\<b\\>\\*@\u200Bteam\\*\\</b\\>");
  expect(code("a`b\x1b").markdown()).toBe("`` a`b\\u001b ``");
});

test("in a Markdown sentence only backticks are markup", () => {
  expect(markdownText(prose("<b>_a_ `x: <y>` `\n# b"))).toBe("\\<b\\>\\_a\\_ `x: <y>` \\` \\# b");
});

const name = "<i>`a`\n\n@b";

test.each([
  ["title", title(name)],
  ["section", section(name, paragraph("x"))],
  ["subsection", subsection(name, paragraph("x"))],
  ["paragraph", paragraph(strong(name))],
  ["list", list([name])],
  ["definitions", definitions([[name, "x"]])],
  ["table", table("x", "l", ["x"], [[name]])],
])("a user's name stays text in a %s", (_, block) => {
  expect(markdownOf(block)).toContain("\\<i\\>\\`a\\` @\u200Bb");
  expect(htmlOf(block).text).toContain("&#60;i&#62;`a`\n\n@b");
});

test("a user's name stays text in the label of a fold, which is HTML in Markdown too", () => {
  expect(markdownOf(folded(name, paragraph("x")))).toBe(
    "<details><summary>&#60;i&#62;`a` @\u200Bb</summary>\n\nx\n\n</details>",
  );
});

test("backticks cannot end a block of code", () => {
  expect(markdownOf(preformatted(["```", "# a"]))).toBe("````\n```\n# a\n````");
});

test("a section of empty blocks is left out", () => {
  const empty = [paragraph(prose("")), list([]), table("x", "l", ["x"], []), preformatted([]), command(null)];
  expect(section("heading", box("class", folded("label", empty)))).toBeNull();
});

test("a block can be for one format alone", () => {
  const blocks = [pageOnly(() => html`<hr>`), summaryOnly(paragraph("detail"))];
  expect(markdownOf(blocks)).toBe("detail");
  expect(htmlOf(blocks).text.trim()).toBe("<hr>");
});
