import { describe, expect, test } from "vitest";
import { csvCell, inertOutput, visibleLine, visibleText } from "../../src/report/safe-text.ts";

describe("untrusted text", () => {
  test.each([
    ["an escape sequence", "\x1b[2J", "\\u001b[2J"],
    ["a direction override", "a\u202Egpj.exe", "a\\u202egpj.exe"],
    ["a zero-width space", "a\u200Bb", "a\\u200bb"],
    ["a line separator", "a\u2028b", "a\\u2028b"],
    ["a lone surrogate", "a\uD800b", "a\\ud800b"],
    ["tab, newline, emoji and other scripts, which stay", "\t\n🙂 日本 é", "\t\n🙂 日本 é"],
  ])("shows %s", (_, text, shown) => {
    expect(visibleText(text)).toBe(shown);
  });

  test("is shortened in the middle", () => {
    expect(visibleLine(`begin ${"x".repeat(1000)} end`, 20)).toBe("begin xx … xxxx end");
    expect(visibleLine("short\n text", 20)).toBe("short text");
  });

  test("is never a formula in a spreadsheet, and numbers stay numbers", () => {
    const cells = ['=HYPERLINK("http://x")', "+1+1", "@SUM(A1)", "-2+3", "-2.5", "+3", "2 %", "a,b", ""];
    expect(cells.map(csvCell)).toEqual([
      '"\'=HYPERLINK(""http://x"")"',
      "'+1+1",
      "'@SUM(A1)",
      "'-2+3",
      "-2.5",
      "+3",
      "2 %",
      '"a,b"',
      "",
    ]);
  });
});

test("standard output has no commands for a CI runner, and JSON keeps its meaning", () => {
  expect(inertOutput("a::b\n  ::error::x\r::stop\nc ##[error] ##vso[task]\x1b[2J")).toBe(
    "a::b\n  \\u003a:error::x\\u000d::stop\nc \\u0023#[error] \\u0023#vso[task]\\u001b[2J",
  );
  const value = { "##[a]": "b\n::error::\u009b\\##[c]" };
  expect(JSON.parse(inertOutput(JSON.stringify(value, null, 2)))).toEqual(value);
});
