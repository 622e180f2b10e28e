import { mkdirSync, readdirSync, readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { expect, test } from "vitest";
import { packageVersion } from "../../src/report/package-folder.ts";
import { projectWith, samples, shapeOf, storeAll } from "./samples.ts";
import { publicSurface } from "./surface.ts";

/** `npm run surface` adds what is new to the list, and writes the samples of the package's version. It never removes a line. */
const isUpdating = process.env.UPDATE_SURFACE === "1";
const list = new URL("surface.txt", import.meta.url);

test("no documented name is lost, and a stored format changes its shape only with its version", async () => {
  const folder = projectWith();
  const files = await storeAll(folder);
  const present = await publicSurface(folder);
  const listed = readFileSync(list, "utf8").trim().split("\n");
  const gone = listed.filter((line) => !present.includes(line));
  expect(gone, "keep these, or give the upgrade step in the changelog and remove them from surface.txt").toEqual([]);

  if (isUpdating) {
    writeFileSync(list, `${present.join("\n")}\n`);
    mkdirSync(join(samples, packageVersion()), { recursive: true });
    for (const [name, bytes] of files) writeFileSync(join(samples, packageVersion(), name), bytes);
  }
  const stored = readdirSync(samples, { recursive: true, encoding: "utf8" });
  for (const [name, bytes] of files) {
    const { format, keys } = shapeOf(name, bytes);
    const ofFormat = stored
      .filter((path) => path.endsWith(name))
      .map((path) => shapeOf(name, readFileSync(join(samples, path))))
      .filter((sample) => sample.format === format);
    expect(ofFormat, `${format} has no sample: npm run surface`).not.toEqual([]);
    for (const sample of ofFormat)
      expect(keys, `${format} has changed: give it a new version if it is released, then npm run surface`).toEqual(
        sample.keys,
      );
  }
});
