import { expect, test } from "vitest";
import { folderWith, gossipsim, read } from "./support.ts";

/** Records a gate, and returns a check of values that are half as large again. */
async function grown(seeds: number) {
  const folder = folderWith({
    "scenario.yaml": `name: load
duration: 10 s
seeds: ${seeds}
protocol: { preset: cockroach-25.4 }
cluster: { nodes: 4, overlay: ring }
network: { sites: { latency: 1 ms } }
workload: [{ key: "load:{node}", size: 1000 B, from: all, at: 1 s, every: 1 s }]
baseline: { threshold: 5 % }`,
  });
  await gossipsim(folder, ["check", "--update"]);
  const names = ["markdown", "html", "junit", "json", "github"];
  const reporters = names.flatMap((name) => ["--reporter", `${name}=${name}.out`]);
  return async (...flags: string[]) => ({
    ...(await gossipsim(folder, ["check", "--set", "workload.0.size=1500B", ...reporters, ...flags])),
    ...Object.fromEntries(names.map((name) => [name, read(folder, `${name}.out`)])),
  });
}

function expectFailure({ code, markdown, html, junit, github }) {
  expect(code).toBe(1);
  expect(markdown.split(/<details>|Bandwidth/)[0]).toMatch(
    /check failed.*❌ \*\*load\*\*.*\| wire bytes .*\(bytes\.total\)/s,
  );
  expect(html).toMatch(/<\/table>[\s\S]*<div class="verdict is-worse">.*wire bytes/);
  expect(html).toMatch(/<details class="checked"[^>]* open>\s*<summary>.*state is-failed/);
  expect(html).toMatch(/title="bytes\.total">.*<strong class="worse">/);
  expect(junit).toMatch(/name="threshold: bytes.total">\s*<failure/);
  expect(github).toMatch(/^::error /);
}

test("a failed gate is red, unfolded and first, with its metric", async () => {
  const result = await (await grown(5))();
  expectFailure(result);
  expect(JSON.parse(result.json).scenarios[0].outcome).toBe("changed");
  const afterTable = result.out.trimEnd().split("\n\n").at(-1).split("\n");
  expect(afterTable.filter((line) => !/gossipsim |^report/.test(line))).toEqual([
    expect.stringMatching(/worse by more than 5 %: bytes per update .*; most in infos \(load\)$/),
  ]);
});

test("--strict fails an undecided gate in every report, and renames nothing", async () => {
  const check = await grown(1);
  const [lenient, strict] = [await check(), await check("--strict")];
  expect(lenient).toMatchObject({ code: 0, out: expect.stringContaining("--strict") });
  expect(lenient.markdown + lenient.junit + lenient.github).not.toMatch(/❌|<failure|::error/);
  expectFailure(strict);
  expect(strict.json).toBe(lenient.json);
  expect(strict.junit.match(/<testcase [^>]*/g)).toEqual(lenient.junit.match(/<testcase [^>]*/g));
});
