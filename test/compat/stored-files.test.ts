import { cpSync, existsSync, mkdirSync, readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { deflateSync, inflateSync } from "node:zlib";
import crc32 from "crc-32";
import { describe, expect, test } from "vitest";
import { parse } from "yaml";
import { loadScenario } from "../../src/index.ts";
import { readBaseline } from "../../src/library/comparisons.ts";
import { AddressFile } from "../../src/node/process/address-file.ts";
import { parseBaseline, serializeBaseline } from "../../src/report/check/baseline.ts";
import { sectionDigests } from "../../src/report/check/inputs.ts";
import { fnv1a } from "../../src/report/fnv.ts";
import { migratedReport } from "../../src/report/migrations/old-reports.ts";
import { settingsOf } from "../../src/report/run/record.ts";
import { reportFormat } from "../../src/report/run/report.ts";
import { reportedScenario } from "../../src/report/run/reported-scenario.ts";
import { readReport } from "../../src/runner/files/read-report.ts";
import { JournalReader } from "../../src/runner/jobs/journal.ts";
import { tuningJournal } from "../../src/tools/tune/plan/journal.ts";
import { gossipsim } from "../cli/support.ts";
import { output, projectWith, releases, samples } from "./samples.ts";

const textOf = (...path: string[]) => readFileSync(join(...path), "utf8");

/** A project whose baseline is this file of a release. */
function projectWithBaseline(release: string, name: string): string {
  const folder = projectWith(release);
  mkdirSync(join(folder, "reports/baselines"), { recursive: true });
  cpSync(
    join(samples, release, name),
    join(folder, "reports/baselines", name.replace("baseline", "crash").replace("threshold", "gate")),
  );
  return folder;
}

/** The samples are of CockroachDB's protocol, whose `fault.noticed` was the closing of connections. */
const withPresentNames = (metrics: object) =>
  Object.fromEntries(
    Object.entries(metrics).map(([name, value]) => [name.replace("fault.noticed", "fault.closed"), value]),
  );

describe.each(releases)("what %s stored", (release) => {
  const has = (name: string) => existsSync(join(samples, release, name));
  const isFirst = release === "2e5641a";

  test("a baseline opens with every value, and is compared metric by metric", async () => {
    const written = parse(textOf(samples, release, "baseline.yaml"));
    const values: Record<string, unknown[]> = withPresentNames(written.metrics ?? written.figures);
    const { runs } = parseBaseline(textOf(samples, release, "baseline.yaml"));
    const read = (name: string) =>
      runs.map((run) => (run.censored?.includes(name) ? `>${run.metrics[name]}` : run.metrics[name]));
    expect(Object.fromEntries(Object.keys(runs[0]!.metrics).map((name) => [name, read(name)]))).toEqual(values);

    const command = "check crash.yaml --set protocol.highWaterStamps=delta --no-html --reporter json";
    const [{ baseline }] = JSON.parse(
      await output(projectWithBaseline(release, "baseline.yaml"), command, 1),
    ).scenarios;
    const change = baseline.changes.find(({ metric }: { metric: string }) => metric === "bytes.total");
    expect(change.seeds.map(({ before }: { before: number }) => before)).toEqual(values["bytes.total"]);
    expect(baseline.fingerprintsCompared).toBe(!isFirst);
  });

  test.runIf(has("threshold.yaml"))("a threshold's baseline still gates", { tags: "slow" }, async () => {
    const folder = projectWithBaseline(release, "threshold.yaml");
    const check = (edits: string) => gossipsim(folder, `check gate.yaml --no-html ${edits}`.trim().split(" "));
    const outcome = (code: number, start: RegExp) => ({ code, out: expect.stringMatching(start) });
    expect(await check("")).toMatchObject({ code: 0 });
    expect(await check("--set workload.0.size=1KiB")).toMatchObject(outcome(1, /^FAILED/));
    // Another duration must not hide four times the updates.
    expect(await check("--set duration=40s --set workload.0.every=250ms")).toMatchObject(outcome(1, /^RECORD AGAIN/));
  });

  test.runIf(has("table.txt"))("a table of short baselines is compared", async () => {
    const command = "check crash.yaml --no-html --reporter json";
    const [{ baseline }] = JSON.parse(await output(projectWithBaseline(release, "table.txt"), command, 1)).scenarios;
    expect(baseline.runs).toHaveLength(2);
  });

  test("a report opens with every metric", () => {
    const { runs } = JSON.parse(textOf(samples, release, "report.json"));
    const read = readReport(join(samples, release, "report.json"), "stored");
    expect(read.runs.map(({ metrics }) => metrics)).toEqual(
      runs.map((run) => withPresentNames(run.metrics ?? run.figures)),
    );
    expect(read.format).toBe(reportFormat);
    expect(read.verdicts).toMatchObject([{ metric: "bytes.total", met: true }]);
  });

  test("a report gets every measurement that all new runs have, and none that it lacked is 0", () => {
    const [stored] = JSON.parse(textOf(samples, release, "report.json")).runs;
    const [{ measurements }] = readReport(join(samples, release, "report.json"), "stored").runs;
    const required = {
      "": "nodesAtEnd lastingSplit running copies workload saturated",
      detection: "account",
      dissemination: "account t99Iqm arrival slowest",
      bytes: "workload meanRate busiestNode busiestShare steadyBusiestNode wireRatePerNode wireRateByNode",
    };
    for (const [part, names] of Object.entries(required))
      for (const name of names.split(" ")) {
        const [was, is] = [stored.measurements, measurements].map((all) => (part ? all[part] : all)?.[name]);
        if (was === undefined) expect([null, [], expect.objectContaining({ mean: null })], name).toContainEqual(is);
        else expect({ [name]: is }).toMatchObject({ [name]: was });
      }
  });

  test("a report gets a page, and is compared", { tags: "slow" }, async () => {
    const folder = projectWith(release);
    const read = readReport(join(folder, "stored/report.json"), "stored");
    await output(folder, "view stored");
    const page = textOf(folder, "stored/report.html").replace(/<(script|style)[\s\S]*?<\/\1>/g, "");
    expect(page.includes('id="viewer"')).toBe(has("recording.bin"));
    expect(page).not.toMatch(/undefined|NaN|never occurred/);
    expect(page.includes("An older gossipsim wrote this report")).toBe(read.note !== undefined);
    expect(await output(folder, "compare stored crash.yaml --out compared --no-charts")).not.toMatch(/undefined|NaN/);
  });

  test.runIf(has("verify.json"))("a verify record is compared", async () => {
    const printed = await output(projectWith(release), "verify crash.yaml --against stored/verify.json", 1);
    expect(printed).toMatch(/stored\/verify\.json \(.*\): (the same|different from)/);
  });

  test.runIf(has("addresses.json"))("an address file opens with every address, and keeps them", () => {
    const path = join(projectWith(release), "stored/addresses.json");
    const { addresses } = JSON.parse(textOf(path));
    expect(addresses).not.toEqual([]);
    // Opening rewrites the file.
    for (const _ of ["first", "again"]) expect(new AddressFile(path).addresses).toEqual(addresses);
  });

  test.runIf(has("addresses.json.lineage"))("an address file opens with its lineage", () => {
    const path = join(projectWith(release), "stored/addresses.json");
    const { format: _, ...lineage } = JSON.parse(textOf(`${path}.lineage`));
    expect(new AddressFile(path).lineage).toEqual(lineage);
  });

  test.runIf(has("tuned-tune.journal"))("a tuning journal opens with every run", async () => {
    const path = join(samples, release, "tuned-tune.journal");
    const lines = textOf(path).trim().split("\n").slice(1);
    const journal = (await JournalReader.open(path, "stored", tuningJournal))!;
    const entries = [...journal.entries()];
    await journal.close();
    expect(entries).not.toEqual([]);
    expect(entries).toMatchObject(lines.map((line) => JSON.parse(line.slice(9))));
  });

  test("a journal is merged, and every value is written out", { tags: "slow" }, async () => {
    const folder = projectWith(release);
    const command = "sweep merge sizes.yaml stored/sizes-sweep.journal --no-charts --no-html --json";
    const { code, out, err } = await gossipsim(folder, command.split(" "));
    expect(code, err).toBe(0);
    const stored = JSON.parse(textOf(folder, "stored/sweep.json")).points;
    const meansOf = (points: Record<string, Record<string, { mean: number }>>[]) =>
      points.map((point) => (point.metrics ?? point.figures)!["bytes.total"]!.mean);
    if (isFirst) {
      expect(err).toContain("point and seed of 4 runs are unknown");
      const [head, ...rows] = textOf(folder, "reports/sizes-sweep.older-runs.csv").trim().split("\n");
      const column = head!.split(",").indexOf("bytes.total");
      const total = rows.reduce((sum, row) => sum + Number(row.split(",")[column]), 0);
      expect(total).toBe(2 * meansOf(stored).reduce((a, b) => a + b));
    } else {
      expect(meansOf(JSON.parse(out).points)).toEqual(meansOf(stored));
    }
  });
});

test("an old baseline does not fail for the metrics that it lacks, nor for its fingerprints", async () => {
  const folder = projectWith();
  await output(folder, "check crash.yaml --update --no-html");
  const path = join(folder, "reports/baselines/crash.yaml");
  const record = parseBaseline(textOf(path));
  const isOld = ([name]: [string, unknown]) => /^(bytes\.total$|infos\.(bytes|sent)\.)/.test(name);
  const runs = record.runs.map((run) => ({
    ...run,
    fingerprint: "0",
    metrics: Object.fromEntries(Object.entries(run.metrics).filter(isOld)),
  }));
  const body = serializeBaseline({ ...record, runs }, "x")
    .replace(/digest.*\n/, "")
    .replace(/baseline\/\d+/, "baseline/1")
    .replace("\nmetrics:", "\nfigures:");
  writeFileSync(path, `${body}digest: "${fnv1a(body)}"\n`);
  expect(await output(folder, "check crash.yaml --no-html")).toMatch(/^ok .*fingerprints cannot be compared/s);
});

test("a baseline that an editor saved with a byte order mark opens", () => {
  const path = join(projectWith("2ff8eddb"), "stored/baseline.yaml");
  const expected = readBaseline(path);
  writeFileSync(path, `\ufeff${textOf(path)}`);
  expect(readBaseline(path)).toEqual(expected);
});

test("start delays are unknown only in the baselines that could not record them", () => {
  const delaysOf = (release: string) =>
    readBaseline(join(samples, release, "baseline.yaml")).inputs?.settings.startDelay;
  expect(["29c10463", "dae9e19a"].map(delaysOf)).toEqual([null, undefined]);
});

test("a stored report's overlay gets its own kind, and its remarks lose their codes", () => {
  const stored = JSON.parse(textOf(samples, "2ff8eddb/report.json"));
  const remarks = ["only two columns of the overlay's file were read", "cluster.join is ignored"];
  const migrated = (shape: object) => {
    const cluster = { ...stored.scenario.cluster, overlay: { shape, connections: [] } };
    return migratedReport({ ...stored, scenario: { ...stored.scenario, cluster, remarks, remarkCodes: [] } }).scenario;
  };
  const shapes = [{ kind: "file", name: "torus", columns: 2 }, { kind: "file" }, { kind: "tree", children: 2 }];
  expect(shapes.map((shape) => migrated(shape).cluster.overlay.shape)).toEqual([
    { kind: "torus", columns: 2 },
    ...shapes.slice(1),
  ]);
  expect(migrated(shapes[0])).toMatchObject({ remarks, overlayRemarks: remarks.slice(0, 1) });
  expect(migrated(shapes[0])).not.toHaveProperty("remarkCodes");
});

test("no digest of settings covers a remark", () => {
  const scenario = loadScenario(join(samples, "crash.yaml"));
  const remarked = { ...scenario, remarks: ["a"], network: { ...scenario.network, remarks: ["b"] } };
  const { settings, inputs } = readBaseline(join(samples, "2ff8eddb/baseline.yaml"));
  expect([settingsOf(scenario), settingsOf(remarked)]).toEqual([settings, settings]);
  expect({ ...sectionDigests(reportedScenario(remarked)), faultTimes: null }).toEqual(inputs?.settings);
});

describe("a journal", () => {
  const sweep = "sweep sizes.yaml --no-charts --no-html";

  test("of version 1 is called older and stays as it is, while the sweep resumes from a new one", {
    tags: "slow",
  }, async () => {
    const folder = projectWith();
    const old = textOf(samples, "2e5641a/sizes-sweep.journal");
    mkdirSync(join(folder, "reports"));
    writeFileSync(join(folder, "reports/sizes-sweep.journal"), old);
    await output(folder, `${sweep} --quiet`);
    const announced = await output(folder, `${sweep} --dry-run`);
    expect(announced).toMatch(/^older .*\nfinished +4 runs in reports\/sizes-sweep\.v2\.journal\nto do +nothing$/m);
    expect(textOf(folder, "reports/sizes-sweep.journal")).toBe(old);
  });

  test("of another version merges with one of this version, unless the scenario was edited", {
    tags: "slow",
  }, async () => {
    const folder = projectWith();
    for (const shard of ["1/2", "2/2"]) await output(folder, `${sweep} --quiet --shard ${shard}`);
    const journals = [1, 2].map((shard) => `reports/sizes-sweep.${shard}-of-2.journal`);
    const merge = `sweep merge sizes.yaml ${journals.join(" ")} --no-charts --no-html --json`;
    const expected = await output(folder, merge);
    const asOfOtherVersion = (_: string, json: string) => {
      const { key, metrics, ...entry } = JSON.parse(json);
      const reordered = Object.fromEntries([...Object.entries(metrics).reverse(), ["later.metric", 1]]);
      const line = JSON.stringify({ ...entry, key: `x${key}`, engine: "0.1.9+0", metrics: reordered });
      return `${(crc32.str(line) >>> 0).toString(16).padStart(8, "0")} ${line}`;
    };
    writeFileSync(join(folder, journals[0]!), textOf(folder, journals[0]!).replace(/^\w{8} (.*)$/gm, asOfOtherVersion));
    expect(await gossipsim(folder, merge.split(" "))).toEqual({
      code: 0,
      out: expected,
      err: expect.stringContaining("2 of 4 runs are from gossipsim 0.1.9+0"),
    });
    const edited = await gossipsim(folder, `${merge} --set duration=1s`.split(" "));
    expect(edited).toMatchObject({ code: 2, err: expect.stringContaining("hold none of its 4 runs") });
  });
});

test.each([
  ["report.json", "view stored"],
  ["recording.bin", "view stored"],
  ["verify.json", "verify crash.yaml --against stored/verify.json"],
  ["sizes-sweep.journal", "sweep merge sizes.yaml stored/sizes-sweep.journal"],
  ["baseline.yaml", "check crash.yaml --update --baselines stored"],
  ["table.txt", "check crash.yaml --update --baselines stored"],
])("a %s of a newer version is not called damaged", async (name, command) => {
  const folder = projectWith("cbb1cd80");
  const bytes = readFileSync(join(folder, "stored", name));
  const text = (name.endsWith(".bin") ? inflateSync(bytes) : bytes).toString("latin1");
  const named = name === "table.txt" ? `# format: gossipsim-baseline-table/1\n${text}` : text;
  const newer = Buffer.from(named.replace(/(gossipsim-[a-z-]+)\/\d/, "$1/99"), "latin1");
  if (name === "baseline.yaml")
    writeFileSync(join(folder, "stored/table.txt"), "scenario seed settings fingerprint events\n");
  writeFileSync(
    join(folder, "stored", name.replace("baseline", "crash")),
    name.endsWith(".bin") ? deflateSync(newer) : newer,
  );
  const { code, err } = await gossipsim(folder, command.split(" "));
  expect({ code, err }).toEqual({ code: 2, err: expect.stringMatching(/\/99 was written by a newer gossipsim/) });
});
