import { readdirSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { expect, test } from "vitest";
import { parse } from "yaml";
import { folderWith, gossipsim } from "./support.ts";

const hostile = (name: string) => `${name}<img src=x>[a](b)\n::error::X\n# Heading ##[error]\x1b[2J \`\`\` ::stop::`;
const [group, site, key] = ["g", "s", "k"].map(hostile);

const scenario = {
  name: "text",
  description: hostile("::error::"),
  duration: "3 s",
  cluster: {
    groups: [
      { name: group, nodes: 1, site: "a" },
      { name: "b", nodes: 2, site },
    ],
  },
  network: { sites: { names: ["a", site], latency: "5 ms" } },
  workload: [{ use: "cockroach-2.1" }, { key, from: 1, at: "500 ms", every: "1 s", size: "9 B", ttl: "100 ms" }],
  faults: [{ partition: [[group], [site]], at: "1 s" }],
  expect: { "dissemination.t99.max": { max: "1 s", keys: key } },
};

const files = {
  "a.yaml": JSON.stringify(scenario),
  "swept.yaml": JSON.stringify({ ...scenario, sweep: { "faults.0.partition.0.0": [group, "a"] } }),
};
const quick = ["--no-charts", "--no-html"];

test.each([
  [["run", "a.yaml", ...quick, "--set", `description=${JSON.stringify(hostile("d"))}`]],
  [["run", "a.yaml", ...quick, "--verbose", "--seeds", "2"]],
  [["sweep", "swept.yaml", ...quick]],
  [["compare", "a.yaml", "--no-charts", "--seeds", "1", "--set", `faults.0.partition.0.0=a`]],
  [["check", "a.yaml", "--no-baselines", "--no-html"]],
  [["check", "a.yaml", "--no-baselines", "--no-html", "--reporter", "markdown=summary.md"]],
  [["explain", "a.yaml", "--key", key!, "--at", "2 s"]],
  [["explain", "a.yaml", "--metric", "dissemination.t99.max"]],
  [["explain", "a.yaml", "--connection", "1,2"]],
  [["validate", "a.yaml"]],
])("users' text stays text: %j", { tags: "slow" }, async (args) => {
  const folder = folderWith(files);
  const { code, out, err } = await gossipsim(folder, args);
  expect(code, err).toBeLessThan(2);
  expect(out).not.toBe("");
  expect(out).not.toMatch(/^\s*::|##\[/m);
  expect(out, "a name has a line of its own").not.toMatch(/^\S*:error::X$/m);
  expect(out).not.toContain("\x1b");
  const pages = readdirSync(folder, { recursive: true, encoding: "utf8" }).filter((file) => file.endsWith(".md"));
  for (const page of pages) {
    const outsideCode = readFileSync(join(folder, page), "utf8").replace(/\\.|(`+)[^`].*?(?<!`)\1(?!`)/gs, "");
    expect(outsideCode, page).not.toMatch(/<img|\[a\]\(b\)|^# Heading|^::/m);
  }
});

test("a printed scenario keeps such text, and has no command either", async () => {
  const { out } = await gossipsim(folderWith(files), ["validate", "a.yaml", "--print"]);
  expect(out).not.toMatch(/^\s*::|##\[/m);
  expect(parse(out)).toMatchObject({ description: scenario.description, cluster: { groups: [{ name: group }, {}] } });
});
