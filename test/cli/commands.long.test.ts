import { spawnSync } from "node:child_process";
import { existsSync, mkdirSync, readFileSync, writeFileSync } from "node:fs";
import { join, resolve } from "node:path";
import { describe, expect, test } from "vitest";
import { parse } from "yaml";
import { schemaFor } from "../../src/cli/commands/init.ts";
import { folderWith, gossipsim, repository, tiny } from "./support.ts";

describe("help", () => {
  test("is shown when no command is given", async () => {
    const { code, out, err } = await gossipsim("/", []);
    expect({ code, out }).toEqual({ code: 2, out: "" });
    expect(err).toContain("gossipsim <command>");
  });

  test("fails for an unknown command", async () => {
    expect(await gossipsim("/", ["rnu", "--help"])).toEqual({
      code: 2,
      out: "",
      err: 'gossipsim: unknown command "rnu"; did you mean "run"?\n',
    });
  });

  test("shell completion suggests commands and their options", async () => {
    const { out } = await gossipsim("/", ["completion"]);
    const script = `${out}\nCOMP_WORDS=(gossipsim "$@"); COMP_CWORD=$#; _gossipsim; echo "\${COMPREPLY[@]}"`;
    const complete = (...words: string[]) =>
      spawnSync("bash", ["-c", script, "", ...words], { encoding: "utf8" }).stdout;
    expect(complete("s")).toBe("sweep schema\n");
    expect(complete("run", "--se")).toBe("--seed --seeds --set\n");
  });

  test.each(["-v", "-qv", "-verbose", "-threshold", "-html", "help"])(
    "check %s fails, and prints no text in place of the check",
    async (word) => expect(await gossipsim("/", ["check", word])).toMatchObject({ code: 2, out: "" }),
  );

  test.each([
    ["-v", "check"],
    ["validate", "a.yaml", "-v"],
    ["check", "a.yaml", "--version"],
    ["--version", "tune", "a.yaml"],
  ])("%s %s fails", async (...words) => expect(await gossipsim("/", words)).toMatchObject({ code: 2, out: "" }));

  test.each([
    ["help"],
    ["-h"],
    ["check", "-h"],
    ["check", "a.yaml", "--help"],
    ["-v"],
    ["run", "--version"],
    ["tap", "-v"],
  ])("%s prints a text", async (...words) => expect(await gossipsim("/", words)).toMatchObject({ code: 0, err: "" }));

  test("-v is --verbose where a command has that", async () => {
    const folder = folderWith({ "a.yaml": `${tiny}expect: { bytes.total: { max: 1 B } }\n` });
    const check = (flag: string) => gossipsim(folder, ["check", "a.yaml", "--no-baselines", "--no-html", flag]);
    expect(await check("-v")).toMatchObject({ code: 1, out: (await check("--verbose")).out });
  });

  test("--version", async () => {
    const { version } = JSON.parse(readFileSync(join(repository, "package.json"), "utf8")) as { version: string };
    expect(await gossipsim("/", ["--version"])).toEqual({ code: 0, out: `${version}\n`, err: "" });
  });
});

describe("list", () => {
  test("accepts paths relative to the working directory", async () => {
    const here = await gossipsim(repository, ["list"]);
    expect(here.out).toMatch(/^scenarios\/quickstart\.yaml +How fast /m);
    const elsewhere = folderWith();
    const { out } = await gossipsim(elsewhere, ["list"]);
    const paths = out
      .trimEnd()
      .split("\n")
      .map((line) => line.split("  ", 1)[0]!);
    expect(paths.length).toBe(here.out.trimEnd().split("\n").length);
    expect(paths.filter((path) => !existsSync(resolve(elsewhere, path)))).toEqual([]);
    const versions = paths.map((path) => parse(readFileSync(resolve(elsewhere, path), "utf8")).version ?? 1);
    expect(versions.join("")).toMatch(/^2+1+$/);
    // .ci/run validates all of them.
    expect((await gossipsim(elsewhere, ["validate", paths[0]!])).code).toBe(0);
  });

  test("--json prints file, name and description", async () => {
    const { code, out } = await gossipsim(repository, ["list", "--json"]);
    expect(code).toBe(0);
    expect(JSON.parse(out)).toContainEqual({
      file: "scenarios/quickstart.yaml",
      name: "quickstart",
      description: expect.any(String),
    });
  });
});

describe("validate", () => {
  test("--json prints sizes and errors", async () => {
    const folder = folderWith({ "tiny.yaml": tiny, "bad.yaml": "version: 1\nname: bad\n" });
    const { code, out, err } = await gossipsim(folder, ["validate", "tiny.yaml", "bad.yaml", "--json"]);
    expect({ code, err }).toEqual({ code: 2, err: "" });
    const cost = expect.stringMatching(/^a run takes /);
    expect(JSON.parse(out)).toEqual({
      scenarios: [{ file: "tiny.yaml", name: "tiny", error: null, size: "2 nodes, 1 site, 3 s", remarks: [cost] }],
      errors: expect.arrayContaining([expect.stringMatching(/^bad\.yaml:1:1: missing key "duration"/)]),
    });
  });

  test("prints what would run, and every mistake", async () => {
    const folder = folderWith({ "tiny.yaml": tiny, "bad.yaml": "version: 1\nname: bad\n" });
    const { code, out, err } = await gossipsim(folder, ["validate", "bad.yaml", "tiny.yaml"]);
    expect(out).toBe("tiny.yaml: ok (2 nodes, 1 site, 3 s)\n  a run takes a few seconds and less than 256 MiB\n");
    expect(err).toMatch(
      /^gossipsim: bad\.yaml:1:1: missing key "duration".*\ngossipsim: bad\.yaml:1:1: missing key "cluster".*\n$/,
    );
    expect(code).toBe(2);
  });

  test("applies --set", async () => {
    const folder = folderWith({ "tiny.yaml": tiny });
    const args = ["validate", "--set", "cluster.nodes=7", "tiny.yaml", "--set", "seeds=5"];
    expect((await gossipsim(folder, args)).out).toBe(
      "tiny.yaml: ok (7 nodes, 1 site, 5 seeds, 3 s)\n  a run takes a few seconds and less than 256 MiB\n",
    );
  });

  test("states what was assumed about a network that its file leaves out", async () => {
    const graph = '<graphml><graph><node id="a"/><node id="b"/><edge source="a" target="b"/></graph></graphml>';
    const folder = folderWith({ "tiny.yaml": tiny, "two.graphml": graph });
    const sites = "network.sites={ latency: null, graphml: two.graphml, missing: 5 ms }";
    expect((await gossipsim(folder, ["validate", "tiny.yaml", "--set", sites])).out).toBe(
      [
        "tiny.yaml: ok (2 nodes, 2 sites, 3 s)",
        '  read two.graphml: GraphML with 1 edge, latencies from distances; 2 sites ("a", "b"); a round trip of 10 ms ("a" and "b")',
        "  1 of 1 edge without a speed: unlimited",
        "  2 of 2 nodes without coordinates: 5 ms for each of their links",
        "  a run takes a few seconds and less than 256 MiB\n",
      ].join("\n"),
    );
  });

  test("accepts a file whose name begins with a hyphen after --", async () => {
    const folder = folderWith({ "-x.yaml": tiny });
    expect((await gossipsim(folder, ["validate", "--", "-x.yaml"])).out).toBe(
      "-x.yaml: ok (2 nodes, 1 site, 3 s)\n  a run takes a few seconds and less than 256 MiB\n",
    );
  });
});

describe("init", () => {
  test("writes a scenario that runs unmodified", async () => {
    const folder = folderWith();
    const written = await gossipsim(folder, ["init"]);
    expect(written).toEqual({
      code: 0,
      out: "wrote scenario.yaml; run it with: npx gossipsim run scenario.yaml\n",
      err: "",
    });
    const { code, out } = await gossipsim(folder, ["run", "scenario.yaml", "--no-charts"]);
    expect(code).toBe(0);
    expect(out).toMatch(/^my-scenario: 20 nodes, seed 1/);
  });

  test("names the scenario after its file, and overwrites a file only with --force", async () => {
    const folder = folderWith({ "two-sites.yaml": "mine" });
    expect((await gossipsim(folder, ["init", "two-sites.yaml"])).code).toBe(2);
    expect(readFileSync(join(folder, "two-sites.yaml"), "utf8")).toBe("mine");
    expect((await gossipsim(folder, ["init", "two-sites.yaml", "--force"])).code).toBe(0);
    expect((await gossipsim(folder, ["validate", "two-sites.yaml"])).out).toMatch(/: ok /);
    expect(readFileSync(join(folder, "two-sites.yaml"), "utf8")).toMatch(/^name: two-sites /m);
  });

  test.each(["annotated", "multi-region", "partition", "restarts", "bandwidth-gate", "large"])(
    "of the kind %s",
    async (template) => {
      const folder = folderWith();
      expect((await gossipsim(folder, ["init", "mine.yaml", "--template", template])).code).toBe(0);
      const { code, out } = await gossipsim(folder, ["run", "mine.yaml", "--no-charts"]);
      expect(code).toBe(0);
      expect(out).toMatch(/^mine: .* nodes, /);
      expect(out).toMatch(/^ {2}✓ /m);
    },
  );

  test("writes a study for `sweep`", async () => {
    const folder = folderWith();
    const written = await gossipsim(folder, ["init", "mine.yaml", "--template", "study"]);
    expect(written.out).toBe("wrote mine.yaml; run it with: npx gossipsim sweep mine.yaml\n");
    const all = readFileSync(join(folder, "mine.yaml"), "utf8")
      // Random points instead of the grid would be another study.
      .replace(/^ *# sample: .*\n/m, "")
      .replace(/^( *)# (?=[\w.]+:|- \{| {2,4}[\w.]+:| {2}- \w+:)/gm, "$1");
    expect(all).toMatch(/^ {2}together:/m);
    writeFileSync(join(folder, "all.yaml"), all);
    expect(await gossipsim(folder, ["validate", "mine.yaml", "all.yaml"])).toEqual({
      code: 0,
      out: `mine.yaml: ok (10 nodes, 1 site, 5 seeds, 20 s)
  a sweep of 8 points
  a run takes a few seconds and less than 256 MiB
all.yaml: ok (10 nodes, 1 site, 5 seeds, 20 s)
  a sweep of 672 points
  a run takes a few seconds and less than 256 MiB
`,
      err: "",
    });
  });

  test("writes a sweep over overlays", async () => {
    const folder = folderWith();
    await gossipsim(folder, ["init", "mine.yaml", "--template", "topologies"]);
    const small = ["--set", "cluster.nodes=5", "--set", "seeds=1", "--no-charts"];
    const { code, out } = await gossipsim(folder, ["sweep", "mine.yaml", ...small, "--verbose"]);
    expect(code).toBe(0);
    for (const overlay of ["ring", "star", "tree", "random"]) expect(out).toContain(overlay);
    expect(out).toMatch(/no\smembership\sgossip/);
  });

  test("lists its templates, all of which are tested", async () => {
    const { code, out } = await gossipsim(folderWith(), ["init", "--list-templates"]);
    expect(code).toBe(0);
    const names = out
      .trimEnd()
      .split("\n")
      .map((line) => line.split("  ")[0]);
    expect(names).toEqual([
      "starter",
      "annotated",
      "bandwidth-gate",
      "gossipsub",
      "large",
      "least-bandwidth",
      "multi-region",
      "partition",
      "program",
      "protocol",
      "restarts",
      "study",
      "topologies",
    ]);
    expect(out).toContain("multi-region     How long does a cluster over three regions take to form");
  });

  test("names the scenario after the template if the file has no name of its own", async () => {
    const folder = folderWith();
    await gossipsim(folder, ["init", "--template", "partition"]);
    expect(readFileSync(join(folder, "scenario.yaml"), "utf8")).toMatch(/^name: partition /m);
  });

  test("refers editors to the JSON Schema", async () => {
    const folder = folderWith();
    await gossipsim(folder, ["init"]);
    const [first] = readFileSync(join(folder, "scenario.yaml"), "utf8").split("\n", 1);
    expect(first).toBe("# yaml-language-server: $schema=scenario.schema.json");
    expect(JSON.parse(readFileSync(join(folder, "scenario.schema.json"), "utf8"))).toHaveProperty("properties");
    expect(schemaFor(join(repository, "scenarios", "x.yaml"))).toBe("../schema/scenario.schema.json");
  });

  test("its commented-out examples are valid too", async () => {
    const folder = folderWith();
    mkdirSync(join(folder, "sub"));
    await gossipsim(folder, ["init", "sub/a.yaml", "--template", "annotated"]);
    const text = readFileSync(join(folder, "sub/a.yaml"), "utf8");
    const uncommented = text
      .replace("faults: []", "faults:")
      .replace(/^ *locality.*\n/m, "$&")
      // Alternatives to what stands already, which cannot both hold.
      .replace(/^ *# (?:seeds|nodes|sites): .*\n/gm, "")
      .replace(/^( *)# (?=\w+:|- \{| {2}\w+:)/gm, "$1");
    expect(uncommented).toMatch(/^ {2}maxHops: 5/m);
    expect(uncommented).toMatch(/^ {2}- \{ at: 15 s, crash/m);
    const all = folderWith({ "all.yaml": uncommented });
    expect(await gossipsim(all, ["validate", "all.yaml"])).toEqual({
      code: 0,
      out: "all.yaml: ok (20 nodes, 2 sites, 1 min)\n  fixed overlay: ring, 20 links, diameter 10; no single crash splits it\n  a sweep of 6 points\n  a run takes a few seconds and less than 256 MiB\n",
      err: "",
    });
  });
});
