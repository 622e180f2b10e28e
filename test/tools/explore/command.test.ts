import { existsSync, readdirSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { describe, expect, test } from "vitest";
import { SystemError } from "../../../src/kernel/user-error.ts";
import type { Simulator } from "../../../src/runner/threads/simulator.ts";
import { folderWith, gossipsim, inline, mistake, read, repository, simulatorWith } from "../../cli/support.ts";

/** The longer the latency, the later is membership complete. */
const scenario = `name: three
duration: 10 s
cluster: { nodes: 3 }
network: { sites: { latency: 100 ms }, loss: 1 % }
explore: { metric: membership.time, vary: { network.sites.latency: { from: 50 ms, to: 200 ms } } }
`;
const args = ["explore", "three.yaml", "--runs", "16", "--shrink", "20", "--no-charts"];

/** Counts the runs that the journal did not have. After `most` of them, the command breaks off. */
async function counted(folder: string, command: string[], most = Infinity) {
  let runs = 0;
  const ask: Simulator["ask"] = (job, onProgress) => {
    if (job.question.about === "trial" && runs++ === most) throw new SystemError("no thread is left");
    return inline.ask(job, onProgress);
  };
  const { out } = await gossipsim(folder, command, { createSimulator: simulatorWith({ ask }) });
  return { out, runs };
}

describe("explore", () => {
  test("finds a worse run, and writes the smallest scenario that shows it", { tags: "slow" }, async () => {
    const folder = folderWith({ "three.yaml": scenario });
    const { code, out, err } = await gossipsim(folder, args);
    expect({ code, err }).toEqual({ code: 0, err: "" });
    expect(out).toMatch(/^three: how bad can membership\.time get\? \(16 runs\)\n/);
    expect(readdirSync(join(folder, "reports/three-explore")).sort()).toEqual(["exploration.json", "worst.yaml"]);
    const worst = readFileSync(join(folder, "reports/three-explore/worst.yaml"), "utf8");
    expect(worst).toContain("# membership.time is ");
    expect(worst).not.toContain("loss");
    const run = await gossipsim(folder, ["run", "reports/three-explore/worst.yaml", "--json", "--quiet"]);
    expect(run.code).toBe(1);

    expect(await counted(folder, args)).toEqual({ out, runs: 0 });
  });

  test("resumes a search of a module that reports its state", { tags: "slow" }, async () => {
    const text = `version: 2
nodes: 3
network: { latency: 5 ms }
protocol: { module: push.mjs }
expect: { invariants: converge }`;
    const folder = folderWith({ "push.yaml": text, "push.mjs": read(repository, "examples/protocols/push.mjs") });
    const search = ["explore", "push.yaml", "--faults", "--runs", "4", "--no-charts", "--allow-code", "-j", "1"];
    await counted(folder, search, 3);
    expect(await counted(folder, search)).toEqual({ out: expect.stringContaining("(4 runs)"), runs: 1 });
  });

  test.each([
    ["50 ms, to: 400 ms", /found +\d.* as much, in run \d+\n/],
    ["100 ms, to: 130 ms", /found +\d.* as much \(no run is 1\.5 times as bad\), in run \d+\n/],
    ["1 ms, to: 2 ms", /found +no run is worse\n/],
  ])("says whether latencies of %s make a difference", { tags: "slow" }, async (range, found) => {
    const folder = folderWith({ "three.yaml": scenario.replace("50 ms, to: 200 ms", range) });
    expect((await gossipsim(folder, [...args.slice(0, -3), "--shrink", "0", "--no-charts"])).out).toMatch(found);
  });

  test.each([
    [["nope.yaml"], "nope.yaml: no such file"],
    [["three.yaml", "--metric", "membership.tim"], 'no metric is called "membership.tim"; did you mean'],
    [
      ["three.yaml", "--set", "explore.vary={ network.los: [1 %] }"],
      'network has no field "los"; did you mean "loss"?',
    ],
    [["three.yaml", "--runs", "0"], '--runs: expected a number of runs (1 to 1000000), found "0"'],
    [["three.yaml", "--out", "three.yaml"], "cannot write to three.yaml/three-explore"],
  ])("%j is a mistake", async (given, message) => {
    const folder = folderWith({ "three.yaml": scenario });
    const err = await mistake(folder, "explore", ...given);
    expect(err).toContain(message);
    expect(err.trim().split("\n")).toHaveLength(1);
    expect(existsSync(join(folder, "reports"))).toBe(false);
  });
});
