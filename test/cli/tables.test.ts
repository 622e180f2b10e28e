import { readdirSync } from "node:fs";
import { join } from "node:path";
import { expect, test } from "vitest";
import { folderWith, gossipsim, parquetRows, read, tiny } from "./support.ts";

/** The only columns with text; the others have plain numbers. */
const textColumns = ["network.host.up", "protocol.highWaterStamps", "quality", "fingerprint"];

const scenario = `${tiny}sweep:
  together:
    - network.loss: [0 %, 2 %]
      network.sites.latency: [500 µs, 10 ms]
      network.host.up: [unlimited, 10 Mbit/s]
      protocol.highWaterStamps: [full, delta]
      label: quality
      labels: [good, bad]
`;

test.each([
  ["run", "reports/tiny", "series"],
  ["sweep", "reports/tiny-sweep", "sweep"],
])(
  "%s writes its table as CSV with plain numbers, and the same as Parquet",
  { tags: "slow" },
  async (command, folder, name) => {
    const cwd = folderWith({ "tiny.yaml": scenario });
    const args = [command, "tiny.yaml", "--quiet", "--no-charts", "--no-html", "--format", "parquet"];
    expect(await gossipsim(cwd, args)).toEqual({ code: 0, out: "", err: "" });
    const files = readdirSync(join(cwd, folder));
    expect(files.filter((file) => /csv|parquet/.test(file))).toEqual([`${name}.csv`, `${name}.parquet`]);

    const lines = read(cwd, folder, `${name}.csv`).trimEnd().split("\n");
    const [head = [], ...rows] = lines.map((line) => line.split(","));
    // The deprecated columns, which follow `censored`, have swept values as they were written.
    const present = head.includes("censored") ? head.slice(0, head.indexOf("censored")) : head;
    const numbers = present.filter((column) => !textColumns.includes(column));
    const records = rows.map((row) => Object.fromEntries(head.map((column, index) => [column, row[index]])));
    for (const record of records)
      for (const column of numbers) expect(record[column], column).toMatch(/^(?:-?\d[\d.e-]*)?$/);
    const found = await parquetRows(join(cwd, folder, `${name}.parquet`));
    expect(found.map((row) => Object.values(row).map((value) => (value === null ? "" : String(value))))).toEqual(rows);
    // The next report takes the place of this one.
    expect((await gossipsim(cwd, args)).code).toBe(0);
  },
);

test("--format takes what the command can write", async () => {
  const cwd = folderWith({ "tiny.yaml": tiny });
  const refused = async (...args: string[]) => (await gossipsim(cwd, [...args, "--format", "svg,csv"])).err;
  expect(await refused("run", "tiny.yaml")).toBe(
    'gossipsim: --format: expected png, svg, pdf or parquet, found "csv"\n',
  );
  expect(await refused("explore", "tiny.yaml")).toBe('gossipsim: --format: expected png, svg or pdf, found "csv"\n');
  expect(readdirSync(cwd)).toEqual(["tiny.yaml"]);
});
