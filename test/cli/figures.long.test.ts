import { readdirSync, readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import Papa from "papaparse";
import { expect, test } from "vitest";
import { folderWith, gossipsim, read } from "./support.ts";

const rowsOf = (...path: string[]) => Papa.parse(read(...path).trim(), { header: true, dynamicTyping: true }).data;

const outage = `name: o
duration: 30 s
protocol: { preset: consul-lan }
cluster: { nodes: 8 }
network: { sites: { latency: 5 ms } }
workload: [{ key: k, from: 1, at: 5 s, size: 10 B }]
faults: [{ at: 10 s, powerOff: 8 }]
sweep: { together: [{ labels: [Usual, "<b>&flood 环"], protocol.suspicionMult: [4, 2] }] }
charts: { figures: [dissemination, tail, detection, membership, bytes] }
`;

test.each([
  ["run", "o", "o"],
  ["compare", "o-compared", "Usual"],
  ["sweep", "o-sweep", "Usual"],
])("the scorecard can be read back from the figures of %s", async (command, written, series) => {
  const folder = folderWith({ "o.yaml": outage });
  const { metrics } = JSON.parse((await gossipsim(folder, ["run", "o.yaml", "--json", "--no-charts"])).out).runs[0];
  expect(await gossipsim(folder, [command, "o.yaml", "-q", "--format", "svg,pdf"])).toMatchObject({ code: 0, err: "" });
  const out = join(folder, "reports", written);
  const rows = (figure: string) => rowsOf(out, `${figure}.csv`).filter((row) => row.series === series);
  expect(rows("bytes").at(-1).wire_bytes).toBe(metrics["bytes.wire"]);
  expect(rows("membership").find((row) => row.membership_known_share === 1).virtual_time_ns).toBe(
    metrics["membership.time"],
  );
  expect(rows("detection").at(-1)).toMatchObject({
    nodes_that_noticed_share: 1,
    time_since_the_outage_ns: metrics["detection.dead.max"],
  });
  expect(rows("dissemination").at(-1).deliveries_made_share).toBe(metrics["dissemination.delivered"]);
  const rounding = rows("tail").at(-1).time_since_publication_ns / metrics["dissemination.t99.p50"];
  expect(rounding).toBeGreaterThanOrEqual(1);
  expect(rounding).toBeLessThanOrEqual(1 + 1 / 32);
  expect(readdirSync(out).filter((name) => /^(?:tail|convergence)/.test(name))).toEqual([
    "tail.csv",
    "tail.pdf",
    "tail.png",
    "tail.svg",
  ]);
  if (command !== "run") expect(read(out, "tail.svg")).toContain("&lt;b&gt;&amp;flood 环</text>");
  if (command !== "sweep") return;
  await gossipsim(folder, ["view", out, "--set", "charts.figures.bytes.wire.y.scale=log"]);
  expect(Object.values(rowsOf(out, "bytes.wire.csv")[0]).slice(2)).toEqual(["Usual", metrics["bytes.wire"]]);
});

test("a report with figures is replaced, and the user's own CSV in it stays", async () => {
  const folder = folderWith({ "o.yaml": outage });
  const run = () => gossipsim(folder, ["run", "o.yaml", "--set", "charts.figures=replay.updates"]);
  expect([(await run()).code, (await run()).code]).toEqual([0, 0]);
  expect(rowsOf(folder, "reports/o/replay.updates.csv")).toMatchObject([{ time_of_publication_ns: 5e9 }]);
  writeFileSync(join(folder, "reports/o/mine.csv"), "a,b\n");
  expect((await run()).code).toBe(0);
  expect(readFileSync(join(folder, "reports/o/mine.csv"), "utf8")).toBe("a,b\n");
});

test("a sweep of the user's code runs each point once, and view redraws it without any run", async () => {
  const folder = folderWith({
    "s.yaml": `name: s
duration: 2 s
cluster: { nodes: 2 }
network: { sites: { latency: 1 ms } }
workload: [{ module: app.mjs }]
sweep: { cluster.nodes: [2, 3] }
`,
    "style.yaml": "extends: s.yaml\ncharts: { figures: [bytes], labels: { 3: three } }\n",
  });
  writeFileSync(
    join(folder, "app.mjs"),
    `import { appendFileSync } from "node:fs";
export default (node) => { if (node.id === 1) appendFileSync(${JSON.stringify(join(folder, "runs"))}, "x"); };`,
  );
  expect(await gossipsim(folder, "sweep s.yaml --allow-code --no-charts -q")).toMatchObject({ code: 0, err: "" });
  const out = join(folder, "reports/s-sweep");
  const [page, point] = [read(out, "report.html"), read(out, "point-2.html")];
  const view = (...options: string[]) => gossipsim(folder, ["view", out, ...options]);
  expect(await view("--charts", "style.yaml")).toMatchObject({ code: 0, err: "" });
  expect(read(folder, "runs")).toBe("xx");
  expect(rowsOf(out, "bytes.csv").at(-1).series).toBe("three");
  expect([read(out, "report.html") === page, read(out, "point-2.html") === point]).toEqual([false, true]);
  expect((await view("--set", "duration=1s")).code).toBe(2);

  const stored = read(out, "figures.json");
  for (const [text, problem] of [
    [stored.replace('"file":"', '"file":"../'), "damaged"],
    [stored.slice(0, 100), "damaged"],
    [stored.replace("figures/5", "figures/99"), "newer"],
  ]) {
    writeFileSync(join(out, "figures.json"), text);
    expect(await view("--format", "svg")).toMatchObject({ code: 2, err: expect.stringContaining(problem) });
  }
});

/** The hub of the star fails 2 s before the end. */
async function compared(...options: string[]) {
  const folder = folderWith({
    "b.yaml": `name: b
duration: 7 s
cluster: { nodes: 6 }
network: { sites: { latency: 5 ms } }
workload: [{ key: k, from: 2, at: 6 s, size: 1 KiB }]
faults: [{ at: 5 s, powerOff: 1 }]
charts: { width: 400, figures: { components: { y: { title: mine } }, detection: {} } }
`,
  });
  expect(await gossipsim(folder, ["compare", "b.yaml", "-q", "--no-html", ...options])).toMatchObject({ code: 0 });
  const written = readdirSync(join(folder, "reports")).find((name) => name.startsWith("b-"));
  const out = join(folder, "reports", written);
  const curvesOf = (name: string) =>
    JSON.parse(read(out, "figures.json")).pictures.find(({ file }) => file === name).panels[0].curves;
  return { folder, out, curvesOf };
}

test("detection says what it counts and ends with the run, and components add up to the wire bytes", async () => {
  const vary = ["--vary", "protocol.preset=cockroach-25.4,memberlist-lan"];
  const { out, curvesOf } = await compared(...vary, "--set", "charts.labels.memberlist-lan=SWIM");
  expect(rowsOf(out, "detection.csv").map(({ series }) => series)).toEqual([
    "cockroach-25.4 (disconnected)",
    "SWIM (declared dead)",
  ]);
  expect(curvesOf("detection").map(({ until }) => until)).toEqual([2e9, 2e9]);
  expect(curvesOf("components").map(({ points }) => points.reduce((sum, { y }) => sum + y, 0))).toEqual(
    curvesOf("bytes").map(({ points }) => points.at(-1).y),
  );
});

test("a side that delivered less is marked in every figure, and view keeps settings and formats", async () => {
  const { folder, out, curvesOf } = await compared("--vary", "cluster.overlay=ring,star", "--format", "svg");
  for (const name of ["components", "bandwidth", "comparison"])
    expect(curvesOf(name).map(({ caveat }) => caveat)).toEqual([undefined, "delivered less"]);
  for (const name of ["dissemination", "tail"]) expect(curvesOf(name)[1].until).toBeLessThan(121e9);
  await gossipsim(folder, ["view", out, "--set", "charts.figures=components", "--set", "charts.labels.ring=loop"]);
  for (const text of ["mine", "loop"]) expect(read(out, "components.svg")).toContain(`>${text}`);
});

const shapes = `version: 2
cluster: { nodes: 12, overlay: random }
network: { sites: { names: [eu, us], latency: 20 ms } }
workload: [{ key: k, from: random, size: 10 B }]
sweep: { cluster.overlay: [random, two-level] }
`;

test("`topology` has the graph of its seed, in a run, a comparison and their views", async () => {
  const folder = folderWith({ "s.yaml": shapes });
  const [run, compared] = [join(folder, "reports/s"), join(folder, "reports/s-compared")];
  await gossipsim(folder, ["run", "s.yaml", "--seed", "3", "--no-html"]);
  expect(readdirSync(run)).toContain("convergence.png");
  expect((await gossipsim(folder, ["compare", "s.yaml", "--seed", "3"])).out).toMatch(/chart .*overview\.png/);
  const pairs = (links: number[][]) => links.map((link) => link.toSorted().join()).sort();
  const { edges } = JSON.parse(read(run, "report.json")).runs[0].measurements.connections.overlay;
  for (const out of [run, compared]) {
    const rows = rowsOf(out, "topology-edges.csv").filter(({ series }) => series !== "two-level");
    expect(pairs(rows.map(({ source, target }) => [source, target]))).toEqual(pairs(edges));
    const first = readFileSync(join(out, "topology.png"));
    const view = ["view", out, "--set", "charts.figures=topology", "--format", "pdf"];
    expect(await gossipsim(folder, view)).toMatchObject({ code: 0, err: "" });
    expect(readFileSync(join(out, "topology.png")).equals(first)).toBe(true);
    expect(read(out, "topology.pdf")).toMatch(/^%PDF/);
  }
  const names = JSON.parse(read(compared, "figures.json")).pictures.map(({ file }) => file);
  const validated = await gossipsim(folder, ["validate", "s.yaml", "--set", `charts.figures=[${names}]`]);
  expect(validated).toMatchObject({ code: 0, err: "" });
});

test("validate refuses a figure that no command draws", async () => {
  const folder = folderWith({ "s.yaml": `${shapes}charts: { figures: [bytes.wire, gauge.x, replay.age, overlay] }` });
  expect(await gossipsim(folder, ["validate", "s.yaml"])).toMatchObject({
    code: 2,
    out: "",
    err: expect.stringContaining('s.yaml:6:54: charts.figures: no figure is named "overlay"; did you mean "topology"?'),
  });
});

test("`topology` calls nodes by their names in the user's graph", async () => {
  const folder = folderWith({
    "g.csv": "source,target\nada,bo\nbo,cy\n",
    "g.yaml": `version: 2
cluster: { overlay: { file: g.csv } }
network: { sites: { latency: 5 ms } }
workload: [{ key: k, from: cy, size: 10 B }]
charts: { figures: [topology] }`,
  });
  await gossipsim(folder, ["run", "g.yaml", "--format", "svg", "--no-html"]);
  const nodes = rowsOf(folder, "reports/g/topology.csv").sort((a, b) => a.arrival_ns - b.arrival_ns);
  expect(nodes.map(({ name }) => name)).toEqual(["cy", "bo", "ada"]);
  for (const text of [">ada", ">bo", "k from cy"]) expect(read(folder, "reports/g/topology.svg")).toContain(text);
});

test("without the cache, a comparison of three sides is still recorded for a figure of the replay", async () => {
  const folder = folderWith({ "o.yaml": outage });
  const sides = ["--vary", "network.sites.latency=1ms,2ms,3ms", "--set-both", "charts.figures=replay.updates"];
  expect((await gossipsim(folder, ["compare", "o.yaml", ...sides, "--no-cache", "--out", "out"])).code).toBe(0);
  const rows = rowsOf(folder, `out/${readdirSync(join(folder, "out"))[0]}/replay.updates.csv`);
  expect(new Set(rows.map(({ series }) => series)).size).toBe(3);
});
