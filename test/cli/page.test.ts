import { existsSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { describe, expect, test } from "vitest";
import { folderWith, gossipsim, mistake, read, tiny } from "./support.ts";

describe("check writes its results as an HTML page", () => {
  const page = "reports/report.html";
  const changed = ["check", "tiny.yaml", "--set", "cluster.nodes=3"];

  test("which has the command that shows the run of each changed scenario", { tags: "slow" }, async () => {
    const folder = folderWith({ "tiny.yaml": tiny });
    await gossipsim(folder, ["check", "tiny.yaml", "--update"]);
    const { code, err } = await gossipsim(folder, changed);
    expect(code).toBe(1);
    expect(err).toBe("report: reports/report.html\n");
    const text = read(folder, page);
    expect(text).toContain("<h1>Check failed. 1 scenario: 1 changed</h1>");
    expect(text).toContain("npx gossipsim run tiny.yaml --seed 1 --set cluster.nodes=3 --open</pre>");
  });

  test("but not with --no-html, and only once with an HTML reporter", async () => {
    const folder = folderWith({ "tiny.yaml": tiny });
    await gossipsim(folder, ["check", "tiny.yaml", "--no-baselines", "--no-html"]);
    await gossipsim(folder, ["check", "tiny.yaml", "--no-baselines", "--reporter", "html=result.html"]);
    expect(existsSync(join(folder, page))).toBe(false);
    expect(read(folder, "result.html")).toContain("<h1>1 scenario: 1 ok</h1>");
  });

  test("and a page that cannot be written does not fail the check", async () => {
    const folder = folderWith({ "tiny.yaml": tiny, reports: "a file" });
    const { code, err } = await gossipsim(folder, ["check", "tiny.yaml", "--no-baselines"]);
    expect(code).toBe(0);
    expect(err).toMatch(/cannot write to reports\/report\.html: .*; --no-html leaves the page out\n$/);
  });
});

test("view writes the same page as run", { tags: "slow" }, async () => {
  const more = `workload:
  - { key: setting, from: 1, at: 0 s, size: 1 KiB }
expect: { membership.time: { max: 1 s } }
`;
  const folder = folderWith({ "tiny.yaml": `${tiny}${more}` });
  const page = () => read(folder, "reports/tiny/report.html");
  expect(await gossipsim(folder, ["run", "tiny.yaml"])).toMatchObject({ code: 0 });
  const written = page();
  await gossipsim(folder, ["view", "reports/tiny"]);
  expect(page() === written).toBe(true);
});

test("view says how to write the page of a comparison again", async () => {
  expect(await mistake(folderWith({ "comparison.json": "{}" }), "view", ".")).toBe(
    "gossipsim: .: a comparison without stored figures; its command in summary.md writes them\n",
  );
});

describe("--open", () => {
  /** A browser that notes what it is to show. */
  function browserIn(folder: string): { path: string; opened: () => string } {
    const [path, note] = [join(folder, "browser"), join(folder, "opened")];
    writeFileSync(path, `#!/bin/sh\necho "$1" > "${note}.new" && mv "${note}.new" "${note}"\n`, { mode: 0o755 });
    return { path, opened: () => (existsSync(note) ? read(note).trim() : "") };
  }

  test.each([
    { what: "run", args: ["run", "tiny.yaml", "--open"] },
    { what: "view", args: ["view", "reports/tiny", "--open"] },
  ])("$what shows the page in the browser", { tags: "slow" }, async ({ args }) => {
    const folder = folderWith({ "tiny.yaml": tiny });
    const { path, opened } = browserIn(folder);
    await gossipsim(folder, ["run", "tiny.yaml", "--no-charts"]);
    const { code } = await gossipsim(folder, args, { env: { BROWSER: path } });
    expect(code).toBe(0);
    await expect.poll(opened).toBe(join(folder, "reports/tiny/report.html"));
  });

  test.each([
    { more: ["--no-html"], problem: "--open shows the page that --no-html leaves out" },
    { more: ["--json"], problem: "--open needs a report to show; with --json, add --out" },
  ])("with $more is a mistake", { tags: "slow" }, async ({ more, problem }) => {
    expect(await mistake(folderWith(), "run", "tiny.yaml", "--open", ...more)).toBe(`gossipsim: run: ${problem}\n`);
  });

  test("prints the path of the page if there is no browser", { tags: "slow" }, async () => {
    const folder = folderWith({ "tiny.yaml": tiny });
    const env = { BROWSER: join(folder, "none") };
    const { code, err } = await gossipsim(folder, ["run", "tiny.yaml", "--no-charts", "--open"], { env });
    expect(code).toBe(0);
    expect(err).toContain(`open ${join(folder, "reports/tiny/report.html")} in a browser`);
  });
});
