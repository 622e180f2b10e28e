import { mkdirSync, readdirSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { describe, expect, test } from "vitest";
import { folderWith, gossipsim, mistake, tiny } from "./support.ts";

/** Arguments, and the one line that answers them. */
const mistakes: readonly (readonly [string, string])[] = [
  ["rnu tiny.yaml", 'unknown command "rnu"; did you mean "run"?'],
  [
    "frobnicate",
    'unknown command "frobnicate"; known: run, sweep, tune, check, compare, explain, explore, verify, play, view, validate, list, init, import, schema, worker, node, tap, completion',
  ],
  ["--json run tiny.yaml", "--json goes after the command: gossipsim run … --json"],
  ["--frob", 'unknown option --frob; "gossipsim --help" lists them'],
  ["validate", 'validate: expected at least one scenario file; "gossipsim list" shows the built-in ones'],
  ["run tiny.yaml --sede 1", "run: unknown option --sede; did you mean --seed?"],
  ["run tiny.yaml --frobnicate", 'run: unknown option --frobnicate; "gossipsim run --help" lists them'],
  ["run tiny.yaml -x", 'run: unknown option -x; "gossipsim run --help" lists them'],
  ["run tiny.yaml --charts", 'run: unknown option --charts; "gossipsim run --help" lists them'],
  ["validate tiny.yaml --seed 1", 'validate: unknown option --seed; "gossipsim validate --help" lists them'],
  ["list tiny.yaml", 'list: unexpected argument "tiny.yaml"'],
  ["init a.yaml b.yaml", 'init: unexpected argument "b.yaml"'],
  ["run tiny.yaml --seed", "--seed needs a value"],
  ["run tiny.yaml --seed 1 --seed 2", "--seed is given twice"],
  ["run tiny.yaml --seed 1.5", '--seed: expected a whole number from 0 to 4294967295, found "1.5"'],
  ["run tiny.yaml --seed -1", '--seed: expected a whole number from 0 to 4294967295, found "-1"'],
  ["run tiny.yaml --seed 4294967296", '--seed: expected a whole number from 0 to 4294967295, found "4294967296"'],
  ["run tiny.yaml --seeds many", '--seeds: expected a count (1 to 100000) or a list such as 1,7,9, found "many"'],
  ["run tiny.yaml --seeds 0", '--seeds: expected a count (1 to 100000) or a list such as 1,7,9, found "0"'],
  ["run tiny.yaml --seeds 1,,2", '--seeds: expected a whole number from 0 to 4294967295, found ""'],
  ["run tiny.yaml --seeds 1,2,1", "--seeds: duplicate seed 1"],
  ["run tiny.yaml --seed 1 --seeds 2", "expected either --seed or --seeds, found both"],
  ["run tiny.yaml --wire smoke", '--wire: expected counted or encoded, found "smoke"'],
  ["run tiny.yaml --real --jobs 2", "run: --jobs does not go with --real"],
  ["node --listen 26257", '--listen: expected HOST:PORT, such as 127.0.0.1:26257, found "26257"'],
  [
    "node --listen 10.0.0.1:26257",
    "--listen 10.0.0.1:26257: other machines could connect; allow it with --certs-dir or --insecure",
  ],
  ["node --http 10.0.0.1:80", "--http 10.0.0.1:80: other machines could connect; allow it with --insecure"],
  [
    "node --listen 0.0.0.0:1 --insecure",
    "--listen 0.0.0.0:1: say where other nodes find this one with --advertise HOST:PORT",
  ],
  ["node --join a:b", '--join: expected HOST:PORT, such as 127.0.0.1:26257, found "a:b"'],
  ["tap", "tap: expected the address of a node, such as 127.0.0.1:26257"],
  ["tap 127.0.0.1:1 --for ever", '--for: expected a time such as 60s or 10min, up to 24 days, found "ever"'],
  ["node --id 0", '--id: expected a number from 1 to 99999, found "0"'],
  ["node --preset cokroach-24.3", '--preset: no release is called "cokroach-24.3"; did you mean cockroach-24.3?'],
  ["node --locality eu", '--locality: expected tiers such as region=eu,zone=a, found "eu"'],
  ["node --certs-dir nowhere", "nowhere/ca.crt: no such file or folder"],
  ["run tiny.yaml --jobs 0", '--jobs: expected a number of parallel runs (1 to 1024), found "0"'],
  ["run tiny.yaml -j 1.5", '--jobs: expected a number of parallel runs (1 to 1024), found "1.5"'],
  ["run tiny.yaml -j -1", '--jobs: expected a number of parallel runs (1 to 1024), found "-1"'],
  ["run tiny.yaml --jobs all", '--jobs: expected a number of parallel runs (1 to 1024), found "all"'],
  ["run tiny.yaml --jobs 1025", '--jobs: expected a number of parallel runs (1 to 1024), found "1025"'],
  ["run tiny.yaml -j", "--jobs needs a value"],
  ["run tiny.yaml -j 1 --jobs 2", "--jobs is given twice"],
  ["validate tiny.yaml -j 1", 'validate: unknown option -j; "gossipsim validate --help" lists them'],
  ["run tiny.yaml --json=no", "--json takes no value"],
  ["run tiny.yaml --set", "--set needs a value"],
  ["run tiny.yaml --set nodes", '--set nodes: expected an assignment such as "protocol.maxHops=4"'],
  ["run tiny.yaml --set cluster.nodes=0", "--set cluster.nodes=0: expected a whole number from 1 to 200000, found 0"],
  ["run missing.yaml", "missing.yaml: no such file or folder"],
  ["run folder", "folder: expected a folder with scenario files (*.yaml), found none"],
  ...(process.platform === "win32" ? [] : ([["run /dev/null", "/dev/null: not a regular file (device)"]] as const)),
  ["run tiny.yaml/x", "tiny.yaml/x: a part of the path is a file, not a folder"],
  ["run empty.yaml", "empty.yaml:1:1: expected a scenario, found an empty file"],
  ["run binary.yaml", 'binary.yaml:1:1: this character is not UTF-8; save the file as UTF-8 ("CSV UTF-8" in Excel)'],
  ["run wrong.yaml", 'wrong.yaml:2:1: unknown key "duratoin"; did you mean "duration"?'],
  ["run nomatrix.yaml", "nomatrix.yaml:5:26: cannot read gone.csv: no such file or folder"],
  [
    "run tiny.yaml tiny.yaml",
    'tiny.yaml and tiny.yaml are both named "tiny": their reports would overwrite each other',
  ],
  ["run tiny.yaml --out notes.txt", "cannot write to notes.txt/tiny: notes.txt is a file, expected a folder"],
  ...(process.platform === "linux"
    ? ([["run tiny.yaml --out /proc/reports", "cannot write to /proc/reports/tiny: no such file or folder"]] as const)
    : []),
  ["run tiny.yaml --out folder", "cannot write to folder/tiny: it is a file, expected a folder"],
  ["init notes.txt", "notes.txt exists already; --force overwrites it"],
  ["init --template multi-regoin", 'init: no template is called "multi-regoin"; did you mean "multi-region"?'],
  [
    "init --template x",
    'init: no template is called "x"; known: starter, annotated, bandwidth-gate, gossipsub, large, least-bandwidth, multi-region, partition, program, protocol, restarts, study, topologies',
  ],
  ["init tiny.yaml/x.yaml", "cannot write to tiny.yaml/x.yaml: a part of the path is a file, not a folder"],
  ["init folder --force", "cannot write to folder: it is a folder, expected a file"],
];

function badPlace(): string {
  const folder = folderWith({
    "tiny.yaml": tiny,
    "notes.txt": "mine",
    "empty.yaml": "",
    "binary.yaml": Uint8Array.of(0x89, 0x50, 0x4e, 0x47, 0, 1, 2, 0xff),
    "wrong.yaml": "name: x\nduratoin: 1 s\n",
    "nomatrix.yaml": tiny.replace("{ latency: 1 ms }", "{ rtt: gone.csv }").replace(/^description.*\n/m, ""),
  });
  mkdirSync(join(folder, "folder"));
  return folder;
}

describe("a user's mistake gives one line on standard error and exit code 2, and nothing is written", () => {
  test.each(mistakes)("%s", async (line, message) => {
    const folder = badPlace();
    if (line.includes("--out folder")) writeFileSync(join(folder, "folder", "tiny"), "mine");
    const before = readdirSync(folder, { recursive: true });
    expect(await mistake(folder, ...line.split(" "))).toBe(`gossipsim: ${message}\n`);
    expect(readdirSync(folder, { recursive: true })).toEqual(before);
  });
});

test("every invalid file is named, and none of the valid ones runs", async () => {
  const folder = badPlace();
  const err = await mistake(folder, "run", "tiny.yaml", "missing.yaml", "empty.yaml");
  expect(err.trimEnd().split("\n")).toHaveLength(2);
  expect(readdirSync(folder)).not.toContain("reports");
});

test("a mistake in --set is reported once, however many files there are", async () => {
  const { err } = await gossipsim(badPlace(), ["validate", "tiny.yaml", "tiny.yaml", "--set", "cluster.nods=1"]);
  expect(err).toBe('gossipsim: --set cluster.nods=1: unknown key "nods"; did you mean "nodes"?\n');
});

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
