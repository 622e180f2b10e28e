import { readFileSync, renameSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { expect, test } from "vitest";
import { folderWith, gossipsim, repository, tiny } from "./support.ts";

const plain = ["--no-charts", "--no-html"];

test("run and compare work without a file, state their defaults, and write commands that repeat them", async () => {
  const folder = folderWith();
  const first = await gossipsim(folder, ["run", "--set", "cluster.nodes=5", "--set", "cluster.overlay=ring", ...plain]);
  expect(first).toMatchObject({ code: 0, out: expect.stringContaining("5 nodes") });
  const [, command] = /npx gossipsim (run .*)/.exec(readFileSync(join(folder, "reports/default/summary.md"), "utf8"))!;
  expect((await gossipsim(folder, [...command.split(" "), ...plain])).out).toBe(first.out);

  const printed = async (sets: string[]) => {
    const { out } = await gossipsim(folder, ["validate", "--print", ...sets.flatMap((set) => ["--set", set])]);
    return out.replaceAll(" ", "");
  };
  expect(await printed(first.err.match(/[\w.]+=\w+/g)!)).toBe(await printed([]));

  const compared = await gossipsim(
    folder,
    "compare --vary cluster.overlay=ring,star,line --set cluster.nodes=5 --json",
  );
  expect(JSON.parse(compared.out).sides).toHaveLength(3);
});

test("run --watch follows the scenario and its code, survives a mistake, and shows what changed", async () => {
  const code = readFileSync(join(repository, "examples/protocols/push.mjs"), "utf8");
  const scenario = `name: w\nduration: 20 s\ncluster: { nodes: 4 }\nnetwork: { sites: { latency: 1 ms } }
protocol: { module: ./p.mjs }\nworkload: [{ key: k, size: 10 B, from: 1, at: 1 s }]\n`;
  const folder = folderWith({ "w.yaml": scenario, "p.mjs": code });
  const stop = new AbortController();
  let text = "";
  const print = (more: string) => {
    text += more;
  };
  const watching = gossipsim(folder, ["run", "w.yaml", "--watch", "--allow-code", ...plain], {
    out: print,
    err: print,
    interrupted: stop.signal,
  });
  const idle = () => expect.poll(() => text).toContain("Ctrl-C stops");
  const save = async (file: string, content: string) => {
    text = "";
    writeFileSync(join(folder, "new"), content);
    renameSync(join(folder, "new"), join(folder, file));
    await idle();
    return text;
  };
  try {
    await idle();
    expect(await save("w.yaml", scenario.replace("nodes", "ndoes"))).toContain("w.yaml:3:");
    expect(await save("w.yaml", scenario.replace("4", "6"))).toMatch(/cluster.nodes: 4 → 6.*bytes.* → .* \+\d/s);
    expect(await save("p.mjs", `${code}\n// A comment.`)).toMatch(/p.mjs changed.*the same events/s);
    expect(await save("p.mjs", `throw new Error("new code");\n${code}`)).toContain("new code");
  } finally {
    stop.abort();
  }
  expect((await watching).code).toBe(130);
});

test("a scenario sets the title and size of its charts, and PDFs are vectors", async () => {
  const folder = folderWith({ "s.yaml": `${tiny}charts: { title: Figure one, width: 600, height: 400 }\n` });
  expect((await gossipsim(folder, ["run", "s.yaml", "--format", "pdf,svg", "--no-html"])).code).toBe(0);
  const file = (type: string) => readFileSync(join(folder, `reports/tiny/bandwidth.${type}`));
  expect([16, 20].map((at) => file("png").readUInt32BE(at))).toEqual([600, 400]);
  expect(file("svg").toString()).toContain("Figure one");
  expect(file("pdf").toString("latin1")).toMatch(/^%PDF.*\/MediaBox \[0 0 600 400\].*\/FontFile2/s);
  expect(file("pdf").toString("latin1")).not.toContain("/Subtype /Image");
  // A folder with PDFs is still a report that may be replaced.
  expect((await gossipsim(folder, ["run", "s.yaml", ...plain])).code).toBe(0);
});
