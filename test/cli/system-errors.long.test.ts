import { spawnSync } from "node:child_process";
import { mkdtempSync, readdirSync, readFileSync, statSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { describe, expect, test } from "vitest";
import { folderWith, repository, tiny } from "./support.ts";

const program = join(repository, "dist/bundle/gossipsim.js");

/** Runs a shell command in which `gossipsim` is the built program. */
function shell(cwd: string, script: string) {
  const define = `gossipsim() { "${process.execPath}" "${program}" "$@"; }`;
  const { status, stdout, stderr } = spawnSync("bash", ["-c", `${define}\n${script}`], {
    cwd,
    encoding: "utf8",
    env: { ...process.env, NODE: process.execPath, PROGRAM: program },
  });
  return { code: status, out: stdout, err: stderr };
}

describe.skipIf(process.platform !== "linux")("the operating system refuses", () => {
  test("standard output on a full device", () => {
    expect(shell(folderWith(), "gossipsim schema > /dev/full")).toEqual({
      code: 4,
      out: "",
      err: "gossipsim: cannot write to standard output: no space left on the device\n",
    });
  });

  test("a file size limit that is reached in the middle of the output", () => {
    const folder = folderWith({ "tiny.yaml": tiny });
    const { code, err } = shell(folder, "ulimit -f 8; gossipsim run tiny.yaml --json --quiet > out.json");
    expect({ code, err }).toEqual({
      code: 4,
      err: "gossipsim: cannot write to standard output: the file size limit is exceeded\n",
    });
    expect(statSync(join(folder, "out.json")).size).toBe(8192);
  });

  test("a report that does not fit on the disk leaves the earlier one in place", () => {
    const folder = folderWith({ "tiny.yaml": tiny });
    expect(shell(folder, "gossipsim run tiny.yaml --quiet --no-charts").code).toBe(0);
    const before = readFileSync(join(folder, "reports/tiny/report.json"), "utf8");
    const { code, err } = shell(folder, "ulimit -f 4; gossipsim run tiny.yaml --quiet --no-charts --seed 2");
    expect({ code, err }).toEqual({
      code: 4,
      err: "gossipsim: cannot write to reports/tiny: the file size limit is exceeded\n",
    });
    expect(readFileSync(join(folder, "reports/tiny/report.json"), "utf8")).toBe(before);
  });

  test.each([
    ["few nodes, whose export is made in the thread of the run", 20],
    ["many, whose export has a thread of its own", 80],
  ])("an export that does not fit on the disk: %s", (_, nodes) => {
    const folder = folderWith({ "tiny.yaml": tiny });
    const options = `--quiet --json --set cluster.nodes=${nodes} --set stop= --export a.om --export a.pcapng`;
    expect(shell(folder, `ulimit -f 300; gossipsim run tiny.yaml ${options}`)).toEqual({
      code: 4,
      out: "",
      err: "gossipsim: tiny, seed 1: cannot write to a.pcapng: the file size limit is exceeded\n",
    });
    expect(readdirSync(folder)).toEqual(["tiny.yaml"]);
  });

  test("a deleted working directory", () => {
    const folder = mkdtempSync(join(tmpdir(), "gossipsim-test-"));
    expect(shell(folder, `rmdir "${folder}"; gossipsim list`)).toEqual({
      code: 4,
      out: "",
      err: "gossipsim: the working directory does not exist any more\n",
    });
  });

  test.each([
    ["extends: /proc/self/mem", ""],
    ["network: { sites: { rtt: /proc/self/mem } }", ""],
    ["network: { sites: { graphml: /proc/self/mem } }", ""],
    ["workload: [{ replay: /proc/self/mem }]", "network: { sites: { latency: 1 ms } }"],
  ])("a file that a scenario names cannot be read: %s", (line, more) => {
    const text = `name: tiny\nduration: 3 s\ncluster: { nodes: 2 }\n${line}\n${more}\n`;
    expect(shell(folderWith({ "tiny.yaml": text }), "gossipsim run tiny.yaml")).toEqual({
      code: 4,
      out: "",
      err: "gossipsim: /proc/self/mem: input/output error\n",
    });
  });

  test("a pipe that is closed early is not an error", () => {
    expect(shell(folderWith(), "set -o pipefail; gossipsim schema | head -c 1")).toEqual({
      code: 0,
      out: "{",
      err: "",
    });
  });

  test("a closed pipe does not turn a violated expectation into success", () => {
    const folder = folderWith({
      "a.yaml": `${tiny}expect: { bytes.total: { max: 1 B } }`,
      "b.yaml": tiny.replace("tiny", "b"),
    });
    const { code } = shell(folder, "set -o pipefail; gossipsim run a.yaml b.yaml --no-charts --no-html -j 1 | true");
    expect([1, 141]).toContain(code);
  });
});

describe.skipIf(process.platform !== "linux")("what is not a regular file is refused without waiting for it", () => {
  const files = "mkfifo pipe.yaml; mkdir -p r reports/baselines; mkfifo r/report.json reports/baselines/tiny.yaml";

  test.each([
    ["gossipsim run pipe.yaml", "pipe.yaml: not a regular file (pipe)"],
    ["gossipsim run /dev/zero", "/dev/zero: not a regular file (device)"],
    ["gossipsim compare r r", "r: cannot read report.json: not a regular file (pipe)"],
    ["gossipsim compare /dev/zero tiny.yaml", "/dev/zero: not a regular file (device)"],
    ["gossipsim check tiny.yaml", "reports/baselines/tiny.yaml: not a regular file (pipe)"],
    [
      "gossipsim run tiny.yaml --quiet --no-charts; rm reports/tiny/recording.bin; mkfifo reports/tiny/recording.bin; gossipsim view reports/tiny",
      "reports/tiny: cannot read recording.bin: not a regular file (pipe)",
    ],
  ])("%s", (command, message) => {
    const folder = folderWith({ "tiny.yaml": tiny, "base.yaml": "extends: pipe.yaml\n" });
    expect(shell(folder, `${files}; ${command}`)).toEqual({ code: 2, out: "", err: `gossipsim: ${message}\n` });
  });
});

describe.skipIf(process.platform !== "linux")("a scenario that is not in a file", () => {
  test.each([
    ["of standard input", "gossipsim validate - < tiny.yaml", "/dev/stdin"],
    ["of a pipe", "cat tiny.yaml | gossipsim validate -", "/dev/stdin"],
    ["of a substituted process", "gossipsim validate <(cat tiny.yaml)", "/dev/fd/63"],
  ])("is read: %s", (_, command, name) => {
    const folder = folderWith({ "tiny.yaml": tiny });
    const { code, out, err } = shell(folder, command);
    expect({ code, err }).toEqual({ code: 0, err: "" });
    expect(out).toContain(`${name}: ok (2 nodes, 1 site, 3 s)\n`);
  });

  test("an interrupt ends the wait for a slow reader", () => {
    const hook = `process.on("newListener", (name) => name === "SIGTERM" && require("fs").writeFileSync("listens", ""))`;
    const { code, err } = shell(
      folderWith({ "hook.cjs": hook }),
      `mkfifo input; $NODE -r ./hook.cjs $PROGRAM run - <> input &
      until [ -e listens ] || ! kill -0 $!; do sleep 0.1; done; sleep 1; kill $!; wait $!`,
    );
    expect({ code, err }).toEqual({ code: 143, err: "gossipsim: interrupted\n" });
  });
});
