import { describe, expect, it } from "vitest";
import { refuseIfTooLarge } from "../../../src/runner/memory/memory-shortfall.ts";
import { workClock } from "../../../src/runner/terminal/progress-of-runs.ts";
import { parseScenario } from "../../../src/scenario/parse.ts";
import { folderWith, gossipsim, simulatorWith } from "../../cli/support.ts";

const text = (nodes: number, duration = "5 s") =>
  `name: small\nduration: ${duration}\ncluster: { nodes: ${nodes} }\nnetwork: { sites: { latency: 1 ms } }\n`;
const scenarioOf = (nodes: number, duration?: string) =>
  parseScenario({ file: "small.yaml", text: text(nodes, duration), read: () => "" });
const gibibyte = 2 ** 30;

describe("a run that needs several times the machine's memory", () => {
  const commands = [
    ["run", "small.yaml"],
    ["check", "small.yaml", "--no-baselines"],
    ["compare", "small.yaml", "--set", "duration=1s"],
    ["explain", "small.yaml", "--key", "node:1"],
  ];
  /** Notes that a run was asked for, instead of making it. */
  const refusing = (started: string[]) => {
    const start = async () => {
      started.push("run");
      throw new Error("not in this test");
    };
    return { createSimulator: simulatorWith({ simulate: start, ask: start }) };
  };

  it.for(commands)("is refused by %s with its estimate", { tags: "slow" }, async (command) => {
    const started: string[] = [];
    const { code, err } = await gossipsim(folderWith({ "small.yaml": text(200_000) }), command, refusing(started));
    expect(err).toMatch(
      /^gossipsim: small: a run takes roughly .* and about 15.* TiB, and this machine has .*--yes\n$/,
    );
    expect({ code, started }).toEqual({ code: 2, started: [] });
  });

  it("starts with --yes, after its estimate", { tags: "slow" }, async () => {
    const started: string[] = [];
    const folder = folderWith({ "small.yaml": text(200_000) });
    const { err } = await gossipsim(folder, ["run", "small.yaml", "--yes", "--no-charts"], refusing(started));
    expect(err).toMatch(/^gossipsim: small: a run takes roughly .* TiB\n/);
    expect(started).toEqual(["run"]);
  });

  it.for([
    [["verify"], /^gossipsim: small: a run takes .* this machine has .*; it is unlikely to finish\n/],
    [["explore", "--runs", "1"], /^gossipsim: small: a run takes .* this machine has .*; it is unlikely to finish\n/],
    [
      ["sweep", "--set", "cluster.nodes=2", "--set", "sweep.cluster.nodes=[2, 50000]", "--dry-run"],
      /\ntoo large +1 run with cluster.nodes=50000: a run takes .* this machine has /,
    ],
  ] as const)("gets a warning from %j", { tags: "slow" }, async ([[command, ...options], warning]) => {
    const fail = () => Promise.reject(new Error("not in this test"));
    const estimate = async () => ({ milliseconds: 1, found: "measured" }) as const;
    const createSimulator = simulatorWith({ estimate, ask: fail });
    const folder = folderWith({ "small.yaml": text(50_000) });
    const { out, err } = await gossipsim(folder, [command, "small.yaml", ...options], { createSimulator });
    expect(err + out).toMatch(warning);
  });

  it("is judged by the machine", () => {
    const scenario = scenarioOf(5000);
    expect(() => refuseIfTooLarge([scenario], 2 * gibibyte)).toThrow("this machine has 2");
    expect(() => refuseIfTooLarge([scenario], 8 * gibibyte)).not.toThrow();
  });
});

describe("the estimate at the start of a run", () => {
  it.each([
    ["waiting for a core", 0.1, 100],
    ["other threads", 4, 1000],
  ])("does not count %s", (_, cores, expected) => {
    let now = 500;
    const clock = workClock({ now: () => now, processorTime: () => cores * now });
    now += 1000;
    expect(clock()).toBe(expected);
  });
});
