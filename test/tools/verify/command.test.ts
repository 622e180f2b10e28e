import { readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { describe, expect, type MockInstance, test, vi } from "vitest";
import { CockroachNode } from "../../../src/cockroach/node.ts";
import { Server } from "../../../src/gossip/peers/server.ts";
import { folderWith, gossipsim, inline, simulatorWith } from "../../cli/support.ts";

const scenario = `name: eight
duration: 3 s
cluster: { nodes: 8 }
network: { sites: { latency: 5 ms } }
`;
const folder = () => folderWith({ "eight.yaml": scenario });

/** In runs with encoded messages something is different: `tamper` makes it so, with a spy. */
function tampering(tamper: () => MockInstance) {
  let last: Promise<unknown> = Promise.resolve();
  // One after the other, so that nobody else sees it.
  const inTurn = <Result>(isTampered: boolean, action: () => Promise<Result>): Promise<Result> => {
    const next = last.then(() => {
      const spy = isTampered ? tamper() : null;
      return action().finally(() => spy?.mockRestore());
    });
    last = next.catch(() => {});
    return next;
  };
  return simulatorWith({
    ask: (job, onProgress) => {
      const { question } = job;
      return inTurn(question.about === "events" && question.wire === "encoded", () => inline.ask(job, onProgress));
    },
    replay: (job) => inTurn(job.wire === "encoded", () => inline.replay(job)),
  });
}

describe("verify", () => {
  test("confirms that encoding messages and measuring do not change a run", { tags: "slow" }, async () => {
    const { code, out, err } = await gossipsim(folder(), ["verify", "eight.yaml", "--wire", "encoded"]);
    expect({ code, err }).toEqual({ code: 0, err: "" });
    expect(out).toMatch(
      /^eight, seed 1: [\d,]+ events, [\da-f]{16}\n {2}everything measured: the same\n {2}messages encoded: the same\n$/,
    );
  });

  test("detects a set that is iterated in another order, with the first event that differs", {
    tags: "slow",
  }, async () => {
    const createSimulator = tampering(() => {
      const { connectedNodes } = Server.prototype;
      return vi.spyOn(Server.prototype, "connectedNodes").mockImplementation(function (this: Server) {
        return connectedNodes.call(this).toReversed();
      });
    });
    const { code, out } = await gossipsim(folder(), ["verify", "eight.yaml", "--wire", "encoded"], { createSimulator });
    expect(code).toBe(1);
    expect(out).toMatch(
      /: event [\d,]+ is the first that differs\n(?: {4}both .*\n){5} {4}first .* refuses 8, forwards it to 6\n {11}node 1 has infos of \d nodes, and 3 of 3 \(.*\) incoming and .* outgoing connections\n {4}this .* refuses 8, forwards it to 2\n {11}node 1 has/,
    );
  });

  test("detects code that reads the clock", { tags: "slow" }, async () => {
    const createSimulator = tampering(() => {
      const uniform = CockroachNode.prototype.uniform;
      return vi.spyOn(CockroachNode.prototype, "uniform").mockImplementation(function (this: CockroachNode) {
        return (uniform.call(this) + performance.now()) % 1;
      });
    });
    const { code, out } = await gossipsim(folder(), ["verify", "eight.yaml", "--wire", "encoded"], { createSimulator });
    expect(code).toBe(1);
    expect(out).toMatch(/ is the first that differs| but not when run again/);
  });

  test("compares two machines by a file", { tags: "slow" }, async () => {
    const here = folder();
    expect(await gossipsim(here, ["verify", "eight.yaml", "--record", "a.json"])).toMatchObject({ code: 0, out: "" });
    const same = await gossipsim(here, ["verify", "eight.yaml", "--against", "a.json"]);
    expect(same).toMatchObject({ code: 0 });
    expect(same.out).toMatch(/\n {2}a\.json \(Node\.js v.*\): the same\n$/);

    const { marks, ...rest } = JSON.parse(readFileSync(join(here, "a.json"), "utf8"));
    const changed = Buffer.from(marks, "base64");
    changed.fill(7, 4 * 999);
    const other = { ...rest, fingerprint: "0123456789abcdef", marks: changed.toString("base64") };
    writeFileSync(join(here, "b.json"), JSON.stringify(other));
    const { code, out } = await gossipsim(here, ["verify", "eight.yaml", "--against", "b.json"]);
    expect(code).toBe(1);
    expect(out).toMatch(/: different from one of the events 1,000 to 1,000 on, which here are\n/);
    expect(out).toContain("  and there: npx gossipsim verify eight.yaml --seed 1 --events 1000-1000\n");
  });

  test("prints individual events", async () => {
    const { out } = await gossipsim(folder(), ["verify", "eight.yaml", "--events", "3-5"]);
    expect(out.split("\n")).toHaveLength(5);
    expect(out).toMatch(/\nthen node \d has infos of /);
    expect(out).toMatch(/^ +3 /);
  });

  test.each([
    [["--events", "5-3"], '--events: expected at most 40 numbers of events, such as 1200-1230, found "5-3"'],
    [["--events", "1000000"], "the run has fewer than 1,000,000 events"],
    [["--against", "eight.yaml"], 'eight.yaml: not a file that "gossipsim verify --record" has written'],
    [["--wire", "counted"], '--wire: expected encoded, found "counted"'],
    [["--node", "/nowhere"], "--node /nowhere: no such program"],
    [["--record", "a", "--against", "b"], "--record, --against and --events do not go together"],
  ])("%j is a mistake", { tags: "slow" }, async (more, message) => {
    const { code, out, err } = await gossipsim(folder(), ["verify", "eight.yaml", ...more]);
    expect({ code, out }).toEqual({ code: 2, out: "" });
    expect(err).toContain(message);
    expect(err.trim().split("\n")).toHaveLength(1);
  });
});
