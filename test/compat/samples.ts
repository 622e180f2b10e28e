import { cpSync, mkdirSync, readdirSync, readFileSync, writeFileSync } from "node:fs";
import { basename, join } from "node:path";
import { fileURLToPath } from "node:url";
import { inflateSync } from "node:zlib";
import { expect } from "vitest";
import { parse } from "yaml";
import { AddressFile } from "../../src/node/process/address-file.ts";
import { folderWith, gossipsim } from "../cli/support.ts";

/** Four scenarios, and a folder for each release with the files that it stored of them. */
export const samples = fileURLToPath(new URL("samples/", import.meta.url));

export const releases = readdirSync(samples, { withFileTypes: true })
  .filter((entry) => entry.isDirectory())
  .map(({ name }) => name);

/** A project with the scenarios and, in `stored`, the files of a release. */
export function projectWith(release?: string): string {
  const folder = folderWith();
  for (const name of ["crash.yaml", "sizes.yaml", "tuned.yaml", "gate.yaml"])
    cpSync(join(samples, name), join(folder, name));
  if (release !== undefined) cpSync(join(samples, release), join(folder, "stored"), { recursive: true });
  return folder;
}

/** Runs a command that has to end with one of these codes, and gives what it printed. */
export async function output(folder: string, command: string, ...codes: number[]): Promise<string> {
  const { code, out, err } = await gossipsim(folder, command.split(" "));
  expect([0, ...codes], `${command}: ${err}`).toContain(code);
  return out;
}

/** Stores one file of each format in the project, as this version writes them. Gives their contents by the names that they have as samples. */
export async function storeAll(folder: string): Promise<Map<string, Buffer>> {
  mkdirSync(join(folder, "short"));
  writeFileSync(join(folder, "short/table.txt"), "scenario seed settings fingerprint events bytes.total\ncrash\n");
  await output(folder, "run crash.yaml --no-charts");
  await output(folder, "check crash.yaml --update --no-html");
  await output(folder, "check crash.yaml --update --no-html --baselines short");
  await output(folder, "sweep sizes.yaml --no-charts --no-html --quiet");
  await output(folder, "verify crash.yaml --record verify.json");
  await output(folder, "tune tuned.yaml --no-charts --quiet");
  // A few runs show the journal's shape.
  const journal = join(folder, "reports/tuned-tune.journal");
  writeFileSync(journal, `${readFileSync(journal, "utf8").split("\n", 3).join("\n")}\n`);
  new AddressFile(join(folder, "addresses.json")).write(["127.0.0.1:7946"], {
    foundedAt: [1],
    joinHashes: { "127.0.0.1:7946": "0a1b2c3d" },
  });
  const paths = [
    ...["reports/tuned-tune.journal", "addresses.json", "addresses.json.lineage"],
    ...["report.json", "recording.bin"].map((name) => `reports/crash/${name}`),
    ...["reports/sizes-sweep.journal", "reports/sizes-sweep/sweep.json", "verify.json", "short/table.txt"],
  ];
  const files = new Map(paths.map((path) => [basename(path), readFileSync(join(folder, path))]));
  return files.set("baseline.yaml", readFileSync(join(folder, "reports/baselines/crash.yaml")));
}

/** The format that a stored file names, and the paths of all its members. */
export function shapeOf(name: string, bytes: Buffer): { format: string; keys: string[] } {
  const text = (name.endsWith(".bin") ? inflateSync(bytes) : bytes).toString("latin1");
  const format = /gossipsim-[a-z-]+\/\d+/.exec(text)?.[0] ?? "gossipsim-baseline-table/1";
  return { format, keys: keysOf(contentOf(name, text)).sort() };
}

function contentOf(name: string, text: string): unknown {
  if (/\.(?:json|lineage)$/.test(name)) return JSON.parse(text);
  if (name.endsWith(".yaml")) return parse(text);
  if (name.endsWith(".journal")) return JSON.parse(text.split("\n")[1]!.slice(9));
  if (name.endsWith(".txt")) return { [/^scenario.* events/m.exec(text)![0].replace(/ +/g, " ")]: true };
  const { header, columns } = JSON.parse(/\{"header":.*?"columns":\[.*?\]\}/s.exec(text)![0]);
  return { header, columns: Object.fromEntries(columns.map((column: { name: string }) => [column.name, true])) };
}

/** The path of each member, such as `runs[].seed`. The metrics in a map of them count as one member, `*`. */
function keysOf(value: unknown, path = ""): string[] {
  if (Array.isArray(value)) return [...new Set(value.flatMap((item) => keysOf(item, `${path}[]`)))];
  if (typeof value !== "object" || value === null || ArrayBuffer.isView(value)) return [];
  const members = Object.entries(value).flatMap(([key, member]) => {
    const inner = `${path}.${"bytes.total" in value ? "*" : key}`;
    return [inner, ...keysOf(member, inner)];
  });
  return [...new Set(members)];
}
