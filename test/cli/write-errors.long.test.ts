import { closeSync, cpSync, mkdtempSync, openSync, readdirSync, readFileSync, rmSync, statSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { beforeAll, describe, expect, test } from "vitest";
import { writeWhole } from "../../src/runner/terminal/write-whole.ts";
import { isRelease } from "../tier.ts";
import { descriptorOf, infosOfNode, statusJson } from "../tools/import/cockroach/cluster-of.ts";
import { type WriteFailure, withFailingWrite } from "./failing-writes.ts";
import { folderWith, gossipsim, put, tiny } from "./support.ts";

/** Each command that writes, with everything that it can write. */
const commands: readonly (readonly string[])[] = [
  ["schema"],
  ["init", "new/first.yaml"],
  ["init", "study.yaml", "--force"],
  ["run", "tiny.yaml", "--no-charts", "--format", "parquet", "--status", "1s"],
  ["run", "tiny.yaml", "--json", "--no-charts", "--no-html", "--out", "other/place"],
  [
    ...["run", "tiny.yaml", "--no-charts", "--no-html"],
    ...["jsonl", "parquet", "pcapng", "om", "perfetto-trace", "graphml", "dot"].flatMap((end) => [
      "--export",
      `exports/x.${end}`,
    ]),
  ],
  ["check", "tiny.yaml", "study.yaml", "--update", "--no-html"],
  [
    ...["check", "tiny.yaml", "--no-html", "--reporter", "text", "--reporter", "github"],
    ...["junit", "json", "markdown", "html"].flatMap((name) => ["--reporter", `${name}=checked/by.${name}`]),
  ],
  ["compare", "tiny.yaml", "--set", "cluster.nodes=3", "--no-charts", "--no-html"],
  ["sweep", "study.yaml", "--no-charts", "--pages", "1"],
  ["sweep", "merge", "study.yaml", "part.journal", "--no-charts"],
  ["explore", "tiny.yaml", "--runs", "4", "--shrink", "4", "--no-charts"],
  ["verify", "tiny.yaml", "--record", "events/here.json"],
  ["explain", "tiny.yaml", "--key", "node:1", "--picture", "pictures/why.png"],
  ["view", "reports/tiny"],
  ["import", "gossip.json"],
];

const project = mkdtempSync(join(tmpdir(), "gossipsim-test-"));

beforeAll(async () => {
  const files = {
    "tiny.yaml": tiny,
    "study.yaml": `${tiny.replace("name: tiny", "name: study")}sweep: { cluster.nodes: [2, 3] }\n`,
    "gossip.json": statusJson([...infosOfNode(descriptorOf(1)), ...infosOfNode(descriptorOf(2))]),
  };
  put(project, files);
  // Earlier results, which must stay whole.
  await gossipsim(project, ["run", "tiny.yaml", "--seed", "7", "--no-charts"]);
  put(project, { "tiny.yaml": tiny.replace("1 ms", "2 ms") });
  await gossipsim(project, ["check", "tiny.yaml", "--update", "--no-html"]);
  put(project, { "tiny.yaml": tiny });
  await gossipsim(project, ["sweep", "study.yaml", "--no-charts", "--no-html", "--out", "parts"]);
  cpSync(join(project, "parts/study-sweep.journal"), join(project, "part.journal"));
  return () => rmSync(project, { recursive: true, force: true });
});

/** The files below a folder, by their path, hidden ones and locks too. */
function filesIn(folder: string): Map<string, string> {
  const names = readdirSync(folder, { recursive: true, encoding: "utf8" }).sort();
  return new Map(
    names.flatMap((name) => {
      const path = join(folder, name);
      return statSync(path).isDirectory() ? [] : [[name, readFileSync(path, "latin1")]];
    }),
  );
}

/** Runs a command in `folder`, with standard output in a file, as the program writes it. */
async function attempt(folder: string, args: readonly string[], failing: number, failure: WriteFailure) {
  const file = openSync(join(folderWith(), "out"), "w");
  const overrides = { out: (text: string) => writeWhole(file, text), env: { GITHUB_STEP_SUMMARY: "steps.md" } };
  try {
    return await withFailingWrite({ failing, failure }, () => gossipsim(folder, args, overrides));
  } finally {
    closeSync(file);
  }
}

function copyOfProject(): string {
  const folder = folderWith();
  cpSync(project, folder, { recursive: true });
  return folder;
}

/** Lines are only ever added to these, and each run takes another time. */
const isAppendedTo = (name: string) => name.endsWith(".journal") || name === "steps.md";

describe("the program ends with 4 and one line, leaves only whole files, and the same command works afterwards", () => {
  test.each(commands.map((args) => [args.join(" "), args] as const))("%s", async (_, args) => {
    const before = filesIn(project);
    const undisturbed = copyOfProject();
    const { count, result } = await attempt(undisturbed, args, -1, "EIO");
    // The result of a check may be 1.
    expect(result.code).toBeLessThanOrEqual(1);
    expect(count).toBeGreaterThan(0);
    const after = filesIn(undisturbed);
    for (let failing = 0; failing < count; failing++) {
      // Every call fails once; before a release, in both ways.
      for (const failure of (["full", "EIO"] as const).filter((_, way) => isRelease || way === failing % 2)) {
        const folder = copyOfProject();
        const { result, failed } = await attempt(folder, args, failing, failure);
        const where = `${failure} in call ${failing + 1} of ${count}, ${failed}: ${result.err}`;
        expect(result.code, where).toBe(4);
        expect(result.err.match(/^gossipsim: .{1,389}$/gm), where).toHaveLength(1);
        const files = filesIn(folder);
        const odd = [...files].filter(([name, text]) => text !== before.get(name) && text !== after.get(name));
        expect(
          odd.filter(([name]) => !isAppendedTo(name)).map(([name]) => name),
          where,
        ).toEqual([]);
        if (odd.length === 0) continue;
        await attempt(folder, args, -1, failure);
        const names = [...filesIn(folder).keys()];
        expect(names, where).toEqual([...after.keys()]);
        for (const name of names)
          if (!isAppendedTo(name))
            expect(filesIn(folder).get(name) === after.get(name), `${name} after ${where}`).toBe(true);
      }
    }
  });
});

test("standard output that takes only a part at a time still gets everything", async () => {
  const path = join(folderWith(), "out");
  const file = openSync(path, "w");
  const text = "é".repeat(10_000);
  await withFailingWrite({ failing: 0, failure: "short" }, async () => writeWhole(file, text));
  closeSync(file);
  expect(readFileSync(path, "utf8")).toBe(text);
});
