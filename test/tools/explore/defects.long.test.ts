import { readFileSync, symlinkSync } from "node:fs";
import { join } from "node:path";
import { pathToFileURL } from "node:url";
import { build } from "rolldown";
import { expect, test } from "vitest";
import { folderWith, repository } from "../../cli/support.ts";
import { isRelease } from "../../tier.ts";
import { type Defect, defects } from "./defects.ts";
import type * as hunting from "./hunt.ts";

/** Random worlds in which each defect is looked for: the first ones, and small ones whose nodes cull, refuse and tighten. */
const worlds = [...Array.from({ length: 16 }, (_, index) => index + 1), 1148, 1188, 1077, 2615];

/** No invariant covers these: the cluster converges all the same. */
const unnoticed = [
  "the last hop is forgotten",
  "a node is distant though it is a peer",
  "news is not sent at once",
  "the maximum grows too early",
];

/** Noticed only where nodes have all the connections that they may have: such worlds are rare, and large before they are shrunk. */
const crowded = [
  "any peer may be the least useful one",
  "a second connection of a node is accepted",
  "a full node dials distant ones",
  "nodes count as distant too early",
  "clients that ended are kept",
  "forwards are forgotten",
  "forwards are not followed",
];

/** All of them take more than ten minutes (DEFECTS=all), and the crowded ones most of it. */
const every = isRelease ? 5 : 20;
const isAsked = ({ name }: { name: string }, index: number) =>
  process.env.DEFECTS === "all" || (index % every === 0 && !crowded.includes(name));

/** Compiles hunt.ts with a defect in what it imports. Throws when there is not exactly one place to change. */
async function huntingWith({ file, from, to }: Defect): Promise<typeof hunting> {
  const path = join(repository, "src", file);
  const places = readFileSync(path, "utf8").split(from).length - 1;
  if (places !== 1) throw new Error(`${file} has ${places} places with ${from}`);
  const { output } = await build({
    cwd: repository,
    input: "test/tools/explore/hunt.ts",
    platform: "node",
    // Packages, which are the same in all programs.
    external: /^[^./]/,
    write: false,
    output: { codeSplitting: false },
    logLevel: "silent",
    plugins: [{ name: "defect", transform: (code, id) => (id === path ? code.replace(from, () => to) : null) }],
  });
  const folder = folderWith({ "hunt.mjs": output[0].code });
  symlinkSync(join(repository, "node_modules"), join(folder, "node_modules"), "junction");
  return import(pathToFileURL(join(folder, "hunt.mjs")).href);
}

test.each(defects.filter(({ name }) => !unnoticed.includes(name)).filter(isAsked))(
  "notices in random worlds that $name, and shrinks the world",
  async (defect) => {
    const { hunt } = await huntingWith(defect);
    const trophy = await hunt(worlds);
    expect(trophy?.nodes).toBeLessThanOrEqual(5);
    expect(trophy?.faults).toBeLessThanOrEqual(3);
    expect(trophy?.runs).toBeLessThanOrEqual(100);
  },
);

test("names of defects are those of the table", () => {
  const names = defects.map(({ name }) => name);
  for (const name of [...unnoticed, ...crowded]) expect(names).toContain(name);
});
