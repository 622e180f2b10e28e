import { realpathSync } from "node:fs";
import { relative } from "node:path";
import { expect, test } from "vitest";
import { loadScenario } from "../../../src/index.ts";
import { pathFrom } from "../../../src/scenario/file-path.ts";
import { programOfNode } from "../../../src/scenario/protocol/group-programs.ts";
import { installedPackages } from "../../../src/tools/programs/program-code.ts";
import { folderWith } from "../../cli/support.ts";

test("a group's program is part of the scenario, and needs the cluster to have one", () => {
  const rest = `name: g, duration: 1 s, network: { sites: { latency: 1 ms } },
    cluster: { groups: [{ name: a, nodes: 1 }, { name: b, nodes: 1, protocol: { program: ./b.mjs, options: { n: 2 } } }] }`;
  const own = `{ protocol: { program: ./a.mjs, options: { id: "{group}{node}", n: 1 } }, ${rest} }`;
  const folder = folderWith({ "a.mjs": "1", "b.mjs": "2", "with.yaml": own, "without.yaml": `{ ${rest} }` });
  const scenario = loadScenario(`${folder}/with.yaml`);
  expect(scenario.protocol.module.files.map(({ text }) => text)).toEqual(["1", "2"]);
  expect([1, 2].map((node) => programOfNode(scenario, node))).toEqual([
    { entry: "a.mjs", options: { id: "a1", n: 1 } },
    { entry: "b.mjs", options: { id: "b2", n: 2 } },
  ]);
  expect(() => loadScenario(`${folder}/without.yaml`)).toThrow("needs protocol.program");
});

test.each([
  ["", "a/", "a/"],
  ["a/b/", "a/", "../"],
  ["/a/b/", "/a/c/", "../c/"],
  ["a/", "/b/", "/b/"],
  ["../", "", null],
])("the way from %j to %j is %j", (from, to, way) => expect(pathFrom(from, to)).toBe(way));

test("files are found as Node.js finds them, and from TypeScript also as its compiler does", () => {
  const folder = realpathSync(
    folderWith({
      "a.ts": "",
      "b.mts": "",
      "c.js": "",
      "index.ts": "",
      "d.tsx": "",
      "package.json": '{ "imports": { "#x": { "import": "./a.ts", "require": "./c.js" } } }',
    }),
  );
  const find = (name, from = "m.ts", isImport = true) =>
    relative(folder, installedPackages.resolve(name, `${folder}/${from}`, isImport));
  expect([find("#x", "m.js"), find("#x", "m.js", false), find("./b.mjs", "m.mts")]).toEqual(["a.ts", "c.js", "b.mts"]);
  expect(["./a.js", "./a", "./c"].map((name) => find(name))).toEqual(["a.ts", "a.ts", "c.js"]);
  expect([find("./d"), find(".")]).toEqual(["d.tsx", "index.ts"]);
  expect(installedPackages.read(`${folder}/${find("gossipsim/gossip", "m.js")}`)).toContain("Gossip");
  expect(() => find("./a", "m.ts.js")).toThrow("Cannot find");
  expect(() => find("./absent")).toThrow(/m\.ts$/);
  expect(() => find("a")).toThrow("`paths` of tsconfig.json");
  expect(() => find("node:absent")).toThrow(/built-in module: node:absent$/);
});

test("snappy's substitute writes and reads its format", async () => {
  const { compress, uncompress } = installedPackages.substitutes.get("snappy")();
  // The length, the tag of a literal, and its byte.
  const packed = Buffer.of(1, 0, 97);
  expect([await compress("a"), String(await uncompress(packed))]).toEqual([packed, "a"]);
});
