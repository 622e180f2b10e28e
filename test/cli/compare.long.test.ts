import { existsSync, mkdirSync, readdirSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { describe, expect, test } from "vitest";
import { failingWith, folderWith, gossipsim, mistake, read, tiny } from "./support.ts";

const three = tiny.replace("name: tiny", "name: three").replace("nodes: 2", "nodes: 3");

describe("compare", () => {
  test("two scenario files: shows which metrics differ, what causes it, the first different event, and a chart of both", async () => {
    const folder = folderWith({ "tiny.yaml": tiny, "three.yaml": three });
    const { code, out } = await gossipsim(folder, ["compare", "tiny.yaml", "three.yaml", "--verbose"]);
    expect(code).toBe(0);
    expect(out).toMatch(
      /^tiny → three: 2 \/ 3 nodes, seed 1; .*\n\n +tiny +three\n.*wire bytes .*one seed cannot show noise.*\n\n {2}cluster\.nodes: 2 → 3\n/s,
    );
    expect(out).toMatch(/\n {2}bytes\.total .* %\n/);
    expect(out).toMatch(/\n {2}payload bytes: /);
    expect(out).toMatch(/event \d+ is the first that differs[\s\S]*\n {4}before .*\n {4}now .*\n/);
    expect(out).toMatch(/\n {2}report {2}reports\/tiny-vs-three\/report\.html\n$/);
    const written = join(folder, "reports", "tiny-vs-three");
    expect(readdirSync(written)).toEqual([
      "comparison.csv",
      "comparison.json",
      "comparison.png",
      "convergence.csv",
      "convergence.png",
      "convergence.svg",
      "figures.json",
      "report.html",
      "summary.md",
      "topology-edges.csv",
      "topology.csv",
      "topology.png",
    ]);
    const page = read(written, "summary.md");
    expect(page).toContain("](comparison.png)");
    expect(page).toContain("npx gossipsim compare tiny.yaml three.yaml");
    expect(JSON.parse(read(written, "comparison.json"))).toMatchObject({
      format: "gossipsim-comparison/2",
      before: { name: "tiny" },
      after: { name: "three" },
      verdict: "changed",
    });
  });

  test("compares one scenario with and without a setting, over several seeds", async () => {
    const folder = folderWith({ "tiny.yaml": tiny });
    const args = "compare tiny.yaml --set network.sites.latency=2ms --seeds 5 --no-charts --verbose";
    const { code, out } = await gossipsim(folder, args);
    expect(code).toBe(0);
    expect(out).toMatch(
      /^tiny: 2 nodes, 5 seeds; .*\nmeasured from 0 s to the end\n\n +tiny +a one-way latency of 2 ms\n/,
    );
    // Another latency is a condition, so its changes are neither better nor worse.
    expect(out).toMatch(/membership\.time .* \+9 ms .* %\n(?:.*\n)* {2}dissemination\.t99\.p50 .* ± .* %\n/);
    const [written = ""] = readdirSync(join(folder, "reports"));
    expect(written).toMatch(/^tiny-vs-\w/);
    expect(readdirSync(join(folder, "reports", written))).toEqual([
      "comparison.json",
      "figures.json",
      "report.html",
      "summary.md",
    ]);
  });

  test("compares two existing reports, given as folders or files", async () => {
    const folder = folderWith({ "tiny.yaml": tiny });
    await gossipsim(folder, ["run", "tiny.yaml", "--out", "a", "--no-charts"]);
    await gossipsim(folder, ["run", "tiny.yaml", "--out", "b", "--no-charts", "--set", "cluster.nodes=3"]);
    const { code, out } = await gossipsim(folder, "compare a/tiny b/tiny/report.json --out c --verbose");
    expect(code).toBe(0);
    expect(out).toMatch(/\n +a\/tiny +b\/tiny\/report\.json\n[\s\S]* {2}cluster\.nodes: 2 → 3\n/);
    expect(out).toMatch(/first difference: seed 1: /);
    expect(readdirSync(join(folder, "c", "tiny-vs-tiny"))).toContain("comparison.png");
  });

  test("finds no difference between a report and the scenario that made it", async () => {
    const folder = folderWith({ "tiny.yaml": `${tiny}seeds: 3\n` });
    await gossipsim(folder, ["run", "tiny.yaml", "--no-charts"]);
    const { code, out } = await gossipsim(folder, ["compare", "reports/tiny", "tiny.yaml", "--no-charts"]);
    expect(code).toBe(0);
    expect(out).toMatch(
      /3 seeds; .* reports\/tiny +tiny\.yaml\n.*Nothing differs: all runs are the same, event by event\.\n/s,
    );
  });

  test("compares the seeds that both sides have", async () => {
    const folder = folderWith({ "a.yaml": `${tiny}seeds: [1, 2, 3]\n`, "b.yaml": `${three}seeds: [3, 4]\n` });
    const { out } = await gossipsim(folder, ["compare", "a.yaml", "b.yaml", "--no-charts"]);
    expect(out).toMatch(/^tiny → three: 2 \/ 3 nodes, seed 3; .*\n/);
  });

  test("--json prints everything, and writes files only with --out; --quiet prints nothing", async () => {
    const folder = folderWith({ "tiny.yaml": tiny, "three.yaml": three });
    const { out } = await gossipsim(folder, ["compare", "tiny.yaml", "three.yaml", "--json"]);
    const { changes, runs, settings } = JSON.parse(out);
    expect(settings).toContainEqual({ path: "cluster.nodes", before: "2", after: "3" });
    expect(runs[0].before.fingerprint).toMatch(/^[0-9a-f]{16}$/);
    expect(changes.map(({ metric }: { metric: string }) => metric)).toContain("bytes.total");
    expect(existsSync(join(folder, "reports"))).toBe(false);
    const args = ["compare", "tiny.yaml", "three.yaml", "--quiet", "--no-charts"];
    expect(await gossipsim(folder, args)).toEqual({ code: 0, out: "", err: "" });
    expect(readdirSync(join(folder, "reports"))).toEqual(["tiny-vs-three"]);
  });

  test("a failed run is reported with the command that reproduces it", async () => {
    const folder = folderWith({ "tiny.yaml": tiny });
    const createSimulator = failingWith(new Error("it broke"), (job) => job.scenario.cluster.nodes.length === 3);
    const { code, out, err } = await gossipsim(folder, "compare tiny.yaml --set cluster.nodes=3", { createSimulator });
    expect({ code, out }).toEqual({ code: 3, out: "" });
    expect(err).toContain("\n  npx gossipsim run tiny.yaml --seed 1 --set cluster.nodes=3\n");
    expect(existsSync(join(folder, "reports"))).toBe(false);
  });
});

test("comparisons with different values do not replace each other; --set-both changes both sides", async () => {
  const folder = folderWith({ "tiny.yaml": tiny });
  const compare = (...args: string[]) => gossipsim(folder, ["compare", "tiny.yaml", "--no-charts", ...args]);
  await compare("--set", "cluster.nodes=3");
  await compare("--set", "cluster.nodes=4");
  const { out } = await compare("--set-both", "cluster.nodes=5", "--set", "protocol.maxHops=4", "--verbose");
  expect(out).toContain("protocol.maxHops: ");
  expect(out).not.toContain("cluster.nodes: ");
  expect(readdirSync(join(folder, "reports")).sort()).toEqual([
    "tiny-vs-cluster.nodes=3",
    "tiny-vs-cluster.nodes=4",
    "tiny-vs-protocol.maxHops=4",
  ]);
});

describe("more than two sides", () => {
  const four = tiny.replace("name: tiny", "name: four").replace("nodes: 2", "nodes: 4");
  const overlays = `name: overlays
duration: 1 s
cluster: { nodes: 8, overlay: ring }
network: { sites: { latency: 5 ms } }
`;

  test("may be scenarios and reports; each gets a column and a curve", async () => {
    const folder = folderWith({ "tiny.yaml": tiny, "three.yaml": three, "four.yaml": four });
    await gossipsim(folder, ["run", "three.yaml", "--no-charts", "--no-html"]);
    const args = ["compare", "tiny.yaml", "reports/three", "four.yaml"];
    const { code, out } = await gossipsim(folder, args);
    expect(code).toBe(0);
    expect(out).toMatch(
      /^tiny, three, four: 2 \/ 3 \/ 4 nodes, seed 1; .*\n +tiny +three +four\n.*cold-start bytes +[\d.]+ KiB(?: +[\d.]+ KiB [\d.]+×){2}\n/s,
    );
    expect(out).toContain("for more, add `--seeds 10`");
    const written = join(folder, "reports/tiny-vs-three-vs-four");
    expect(readdirSync(written)).toEqual([
      "comparison.json",
      "convergence.csv",
      "convergence.png",
      "convergence.svg",
      "figures.json",
      "report.html",
      "summary.md",
      "topology-edges.csv",
      "topology.csv",
      "topology.png",
    ]);
    const { format, sides, comparisons } = JSON.parse(read(written, "comparison.json"));
    expect(format).toBe("gossipsim-comparisons/2");
    expect(sides[2].figures["bytes.total"]).toBe(
      comparisons[1].changes.find(({ metric }: { metric: string }) => metric === "bytes.total").after,
    );
    expect((await gossipsim(folder, [...args, "--no-charts"])).code).toBe(0);
  });

  test("come from the values of --vary, or from the points of a sweep", async () => {
    const sweep = "sweep: { cluster.overlay: [line, star, { kind: tree, children: 2 }] }\n";
    const folder = folderWith({ "plain.yaml": overlays, "swept.yaml": overlays + sweep });
    const figures = async (...args: string[]) =>
      JSON.parse((await gossipsim(folder, ["compare", ...args, "--json", "--seeds", "8"])).out);
    const varied = await figures("plain.yaml", "--vary", "cluster.overlay=line,star,{ kind: tree, children: 2 }");
    expect(varied.sides.map(({ name }: { name: string }) => name)).toEqual([
      "overlay=line",
      "overlay=star",
      "overlay={ kind: tree, children: 2 }",
    ]);
    const startUp = varied.scorecard.rows.find(({ metric }) => metric === "membership.time");
    expect(startUp.cells.map(({ ratio = "" }) => ratio.endsWith("×"))).toEqual([true, false, true]);
    expect((await figures("swept.yaml")).sides).toEqual(varied.sides);
  });
});

describe("mistakes", () => {
  const wrong = (folder: string, ...args: string[]) => mistake(folder, "compare", ...args);

  test("the arguments", async () => {
    const folder = folderWith({ "tiny.yaml": tiny });
    const expected = "gossipsim: compare: expected two to eight reports or scenario files, or one scenario file";
    expect(await wrong(folder)).toBe(`${expected}, found 0\n`);
    expect(await wrong(folder, ..."abcdefghi")).toBe(`${expected}, found 9\n`);
    expect(await wrong(folder, "tiny.yaml")).toContain("nothing to compare tiny.yaml with; name more files, or");
    for (const vary of ["cluster.nodes", "cluster.nodes=3", "cluster.nodes=3,3", "cluster.nodes=3,,4"]) {
      expect(await wrong(folder, "tiny.yaml", "--vary", vary)).toContain("--vary: expected a field and two to eight");
    }
    expect(await wrong(folder, "tiny.yaml", "--vary", "cluster.nodes=3,many")).toContain("--vary cluster.nodes=many");
    expect(await wrong(folder, "tiny.yaml", "tiny.yaml", "--vary", "cluster.nodes=3,4")).toContain("one scenario file");
    expect(await wrong(folder, "tiny.yaml", "missing.yaml")).toBe("gossipsim: missing.yaml: no such file or folder\n");
    expect(await wrong(folder, "tiny.yaml", "--set", "cluster.node=3")).toContain('did you mean "nodes"?');
  });

  test("no seeds in common", async () => {
    const folder = folderWith({ "a.yaml": `${tiny}seed: 1\n`, "b.yaml": `${three}seed: 2\n` });
    expect(await wrong(folder, "a.yaml", "b.yaml")).toBe(
      "gossipsim: a.yaml and b.yaml have no seed in common: 1 against 2; runs are compared seed by seed\n",
    );
  });

  test("files that are damaged, in another format, or no reports", async () => {
    const folder = folderWith({ "tiny.yaml": tiny, "x.json": "[]", "cut.json": "" });
    await gossipsim(folder, ["run", "tiny.yaml", "--no-charts"]);
    const report = read(folder, "reports/tiny/report.json");
    mkdirSync(join(folder, "empty"));
    const damaged = 'the report is damaged; "gossipsim run" recreates it\n';
    expect(await wrong(folder, "empty", "reports/tiny")).toBe(
      "gossipsim: empty: cannot read report.json: no such file or folder\n",
    );
    expect(await wrong(folder, "x.json", "reports/tiny")).toContain("x.json: not a gossipsim report");
    writeFileSync(join(folder, "Y.JSON"), "[]");
    expect(await wrong(folder, "Y.JSON", "reports/tiny")).toContain("Y.JSON: not a gossipsim report");
    writeFileSync(join(folder, "cut.json"), report.slice(0, report.length / 2));
    expect(await wrong(folder, "reports/tiny", "cut.json")).toBe(`gossipsim: cut.json: ${damaged}`);
    writeFileSync(join(folder, "cut.json"), JSON.stringify({ format: "gossipsim-report/2", runs: [] }));
    expect(await wrong(folder, "reports/tiny", "cut.json")).toContain("cut.json: the report is damaged at scenario; ");
    writeFileSync(join(folder, "cut.json"), report.replace(/"description": *"[^"]*"/, '"description": []'));
    expect(await wrong(folder, "cut.json", "reports/tiny")).toContain("damaged at scenario.description; ");
    writeFileSync(join(folder, "cut.json"), report.replace("report/10", "report/11"));
    expect(await wrong(folder, "cut.json", "tiny.yaml")).toContain("was written by a newer gossipsim; this one reads");
    writeFileSync(join(folder, "cut.json"), report.replace("report/10", "report/1"));
    expect(await wrong(folder, "cut.json", "tiny.yaml")).toContain(
      '"gossipsim run" recreates it as gossipsim-report/10',
    );
    expect(await wrong(folder, "tiny.yaml", "reports/tiny", "--set", "cluster.nodes=3")).toBe(
      "gossipsim: reports/tiny: --set applies to scenarios, and this is a report\n",
    );
  });
});

test("the metrics that differ include no node's id", async () => {
  const folder = folderWith({
    "a.yaml": "version: 2\nnodes: 6\nnetwork: { latency: 1 ms }\nworkload: [{ key: k, size: 9 B }]",
  });
  await gossipsim(folder, ["compare", "a.yaml", "--vary", "cluster.overlay=line,star", "--seed", "1", "--no-charts"]);
  const [name] = readdirSync(join(folder, "reports"));
  const summary = read(folder, `reports/${name}/summary.md`);
  expect(summary).toContain("`bytes.busiestNodeWirePerUpdate`");
  expect(summary).not.toMatch(/busiestNode(OfUpdates)?`/);
});
