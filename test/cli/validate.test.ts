import { expect, test } from "vitest";
import { folderWith, gossipsim, tiny } from "./support.ts";

test.each([
  ["a wrong value", ["wrong.yaml"], "gossipsim: wrong.yaml:3:11: duration: expected a duration"],
  ["a wrong --set", ["tiny.yaml", "--set", "cluster.nodes=many"], "gossipsim: --set cluster.nodes"],
  ["a missing file", ["none.yaml"], "gossipsim: none.yaml: "],
])("--print reports %s as validate does without it", async (_, args, start) => {
  const folder = folderWith({ "tiny.yaml": tiny, "wrong.yaml": tiny.replace("3 s", "5") });
  const printed = await gossipsim(folder, ["validate", ...args, "--print"]);
  expect(printed).toEqual(await gossipsim(folder, ["validate", ...args]));
  expect(printed.code).toBe(2);
  expect(printed.err.slice(0, start.length)).toBe(start);
});
