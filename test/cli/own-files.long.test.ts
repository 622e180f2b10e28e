import { once } from "node:events";
import { cpSync, readdirSync, readFileSync } from "node:fs";
import { type AddressInfo, createServer } from "node:net";
import { join } from "node:path";
import { describe, expect, onTestFinished, test } from "vitest";
import { BaselineFolder } from "../../src/runner/files/baseline-folder.ts";
import { folderWith, gossipsim, put, repository } from "./support.ts";

const plain = `version: 2
cluster: { nodes: 3, overlay: line }
network: { latency: 1 ms }
workload: [{ key: "load:{node}", every: 1 s, size: 64 B }]
`;

const scenarios = {
  "a.yaml": plain,
  "grid.yaml": `${plain}sweep: { nodes: [3, 4] }\n`,
  "best.yaml": `${plain}seeds: 2\ntune: { minimize: bytes.wire, protocol.batchDelay: [0 ms, 10 ms] }\n`,
};

function expectIntact(folder: string, files: Readonly<Record<string, string | Uint8Array>>): void {
  for (const [name, content] of Object.entries(files))
    expect(readFileSync(join(folder, name)).equals(Buffer.from(content)), name).toBe(true);
}

describe("a report's folder", () => {
  test.each([
    ["run a.yaml", "--format svg,pdf,parquet --status 2s", "a"],
    ["compare a.yaml --set nodes=4", "--format svg,pdf", "a-vs-nodes=4"],
    ["sweep grid.yaml", "--format svg,pdf,parquet", "grid-sweep"],
    ["tune best.yaml", "--format svg,pdf", "best-tune"],
  ])("keeps the user's files when %s replaces its own", async (command, extras, name) => {
    const [folder, fresh] = [folderWith(scenarios), folderWith(scenarios)];
    const report = join(folder, name);
    expect((await gossipsim(folder, `${command} --out . ${extras}`)).err).not.toContain("cannot");
    const chart = readdirSync(report).find((file) => file.endsWith(".png"))!;
    const copyOf = (file: string) => readFileSync(join(report, file));
    const mine = {
      "slide.png": "picture",
      "slide.csv": "name,value\nslide,1\n",
      "slide.svg": "<svg/>",
      "notes.md": "notes",
      "before.png": copyOf(chart),
      "before.csv": copyOf(chart.replace("png", "csv")),
      "before.html": copyOf("report.html"),
      "worst.yaml": "name: mine",
      "drafts/report.html": "draft",
    };
    put(report, mine);
    const bare = `${command} --out . --no-charts --no-html`;
    expect([(await gossipsim(folder, bare)).code, (await gossipsim(fresh, bare)).code]).toEqual([0, 0]);
    expectIntact(report, mine);
    const expected = [...readdirSync(join(fresh, name)), ...Object.keys(mine).map((file) => file.split("/")[0])];
    expect(readdirSync(report).sort()).toEqual(expected.sort());
    expect(readdirSync(folder).sort()).toEqual(readdirSync(fresh).sort());
  });

  test.each(["hops.png", "hops.csv", "series.csv", "summary.md", "report.html", "recording.bin"])(
    "is left as it is if the user's %s is in the way",
    async (name) => {
      const folder = folderWith(scenarios);
      await gossipsim(folder, "run a.yaml");
      const files = {
        [`reports/a/${name}`]: "mine",
        "reports/a/report.json": readFileSync(join(folder, "reports/a/report.json")),
      };
      put(folder, files);
      const { code, err } = await gossipsim(folder, "run a.yaml --seed 2");
      expect(code).toBe(2);
      expect(err).toContain(`cannot replace reports/a/${name}: gossipsim did not write it; move it away`);
      expectIntact(folder, files);
      expect(readdirSync(join(folder, "reports"))).toEqual(["a"]);
    },
  );

  test("of an exploration is replaced by the next", async () => {
    const folder = folderWith({ "a.yaml": `${plain}expect: { bytes.wire: { max: 1 B } }\n` });
    await gossipsim(folder, "explore a.yaml --runs 4");
    expect(readdirSync(join(folder, "reports/a-explore"))).toContain("worst.yaml");
    put(folder, { "a.yaml": plain });
    await gossipsim(folder, "explore a.yaml --runs 4 --no-charts");
    expect(readdirSync(join(folder, "reports/a-explore"))).toEqual(["exploration.json", "worst.yaml"]);
    expect(readFileSync(join(folder, "reports/a-explore/worst.yaml"), "utf8")).not.toContain("bytes.wire");
  });

  const samples = join(repository, "test/compat/samples");
  test.each(readdirSync(samples).filter((name) => !name.endsWith(".yaml")))("of %s is replaced", async (release) => {
    const folder = folderWith(scenarios);
    for (const name of readdirSync(join(samples, release)).filter((name) => /^(?:report|recording)\./.test(name)))
      cpSync(join(samples, release, name), join(folder, "reports/a", name));
    expect((await gossipsim(folder, "run a.yaml --no-charts --no-html")).code).toBe(0);
    expect(readdirSync(join(folder, "reports/a"))).toEqual(["report.json", "series.csv", "summary.md"]);
  });

  test("keeps the user's pictures and pages from view", async () => {
    const folder = folderWith(scenarios);
    await gossipsim(folder, "run a.yaml");
    const mine = { "reports/a/hops.svg": "<svg/>", "report.html": "mine" };
    put(folder, { ...mine, "copy.json": readFileSync(join(folder, "reports/a/report.json")) });
    const commands = ["view reports/a --format png", "view reports/a --format svg", "view copy.json"];
    const codes = [];
    for (const command of commands) codes.push((await gossipsim(folder, command)).code);
    expect(codes).toEqual([0, 2, 2]);
    expectIntact(folder, mine);
  });
});

test.each([
  ["check a.yaml --update --baselines .", "a.yaml", 2],
  ["check a.yaml --update", "reports/baselines/a.yaml", 2],
  ["check a.yaml --update", "reports/baselines/table.txt", 2],
  ["check a.yaml --no-baselines", "reports/report.html", 0],
  ["play a.yaml", "playground.html", 2],
  ["play a.yaml --out site/", "site/playground.html", 2],
  ["init new.yaml", "scenario.schema.json", 2],
  ["init new.yaml --force --template protocol", "push.mjs", 2],
  ["sweep grid.yaml", "reports/grid-sweep.journal", 2],
  ["sweep grid.yaml", "reports/grid-sweep.journal.lock", 2],
  ["sweep grid.yaml --no-charts --no-html", "reports/grid-sweep.journal.resume", 0],
])("%s leaves the user's %s alone", async (command, file, expected) => {
  const folder = folderWith(scenarios);
  put(folder, { [file]: plain });
  const { code, err } = await gossipsim(folder, command);
  expect(code).toBe(expected);
  if (code === 2) expect(err).toContain(file);
  expectIntact(folder, { [file]: plain });
});

test.each(["scenario.yaml", "trace.csv", "summary.txt"])("tap --force leaves the user's %s alone", async (name) => {
  const server = createServer((socket) => socket.destroy()).listen(0, "127.0.0.1");
  onTestFinished(() => void server.close());
  await once(server, "listening");
  const folder = folderWith({ [name]: plain });
  const { port } = server.address() as AddressInfo;
  const { code, err } = await gossipsim(folder, `tap 127.0.0.1:${port} --for 1ms --out . --force`);
  expect({ code, err }).toEqual({ code: 2, err: expect.stringContaining(`cannot replace ${name}`) });
  expectIntact(folder, { [name]: plain });
});

test.each(["check a.yaml --update --baselines here", "play a.yaml", "init new.yaml --force --template protocol"])(
  "%s replaces its own files",
  async (command) => {
    const folder = folderWith(scenarios);
    const first = await gossipsim(folder, command);
    const { code, err } = await gossipsim(folder, command);
    expect({ code, err }).toEqual({ code: 0, err: first.err });
  },
);

test.each(["play a.yaml --out mine.html", "check a.yaml --no-baselines --reporter html=mine.html"])(
  "%s replaces the file that it names",
  async (command) => {
    const folder = folderWith({ ...scenarios, "mine.html": "mine" });
    expect((await gossipsim(folder, command)).code).toBe(0);
    expect(readFileSync(join(folder, "mine.html"), "utf8")).toContain("gossipsim</title>");
  },
);

test("two checks that record different rows of a table at once keep both", async () => {
  const folder = folderWith({ "table.txt": "scenario seed settings fingerprint events\na\nb\n" });
  const writers = ["a", "b"].map((scenario) => ({ scenario, baselines: new BaselineFolder(".", folder) }));
  const runs = [{ seed: 1, fingerprint: "f", course: { events: 1, marks: "" }, metrics: {} }];
  for (const { scenario, baselines } of writers)
    baselines.write([{ record: { scenario, settings: "s", runs }, recordedBy: "" }]);
  expect(["a", "b"].map((name) => new BaselineFolder(".", folder).read(name)?.runs)).toEqual([runs, runs]);
  expect(readdirSync(folder)).toEqual(["table.txt"]);
});
