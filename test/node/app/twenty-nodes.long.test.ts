import { type ChildProcess, fork } from "node:child_process";
import { randomUUID } from "node:crypto";
import { once } from "node:events";
import { join } from "node:path";
import { setTimeout as sleep } from "node:timers/promises";
import { isDeepStrictEqual } from "node:util";
import { afterEach, expect, test } from "vitest";
import { Gossip } from "../../../src/node/index.ts";
import { folderWith } from "../../cli/support.ts";
import { isRelease } from "../../tier.ts";

interface Knowledge {
  readonly address: string;
  readonly members: string[];
  readonly infos: Record<string, string>;
  readonly sentinel: number;
}

/** Starting a process costs more than all that its nodes do, so by default four share one. */
const perProcess = isRelease ? 1 : 4;
const processes = new Map<number, ChildProcess>();
/** Just before the test's timeout, which would not say what the nodes disagree on. */
const giveUpAt = performance.now() + 580_000;

/** A process that ends by itself would never answer. */
const crashed = new AbortController();

function startProcess(): ChildProcess {
  const child = fork(new URL("member-process.mjs", import.meta.url), { execArgv: [] });
  return child.on("exit", (code, signal) => {
    if (!child.killed) crashed.abort(new Error(`a member's process ended with ${signal ?? code}`));
  });
}

afterEach(() => {
  for (const child of processes.values()) child.kill("SIGKILL");
});

async function ask(child: ChildProcess, request: object = {}): Promise<Knowledge[]> {
  child.send(request);
  return (await once(child, "message", { signal: crashed.signal }))[0];
}

async function askAll(request: object = {}): Promise<Knowledge[]> {
  return (await Promise.all([...processes.values()].map((child) => ask(child, request)))).flat();
}

/** Waits until every live node has exactly the live ones as members, these infos, and the same sentinel. */
async function converge(round: string, infos: Record<string, string>): Promise<void> {
  for (; ; await sleep(250)) {
    const all = await askAll();
    const live = all.map(({ address }) => address).sort();
    const sentinel = all[0]?.sentinel;
    const agrees = (node: Knowledge) =>
      isDeepStrictEqual(node.members.sort(), live) &&
      isDeepStrictEqual(node.infos, infos) &&
      node.sentinel === sentinel;
    if (sentinel !== 0 && all.every(agrees)) return;
    if (performance.now() < giveUpAt) continue;
    const views = all.map((node) => `${node.members.length}/${Object.keys(node.infos).length}/${node.sentinel}`);
    throw new Error(`the ${round} round did not converge; members/keys/sentinel of each node: ${views.join(" ")}`);
  }
}

test("twenty real nodes converge after each round of kills and restarts, the founder's among them", async () => {
  const [folder, cluster] = [folderWith(), randomUUID()];
  const expected: Record<string, string> = {};
  /** Nodes from `first` on, in processes of their own. */
  const start = async (first: number, count: number, seeds: string[]) => {
    for (let id = first; id < first + count; id++) {
      const leader = id - ((id - 1) % perProcess);
      if (id === leader) processes.set(id, startProcess());
      const options = { id, cluster, join: seeds, addressFile: join(folder, `${id}.json`) };
      await ask(processes.get(leader)!, { start: options });
    }
  };
  const kill = (first: number, count: number) => {
    for (let id = first; id < first + count; id += perProcess) {
      processes.get(id)?.kill("SIGKILL");
      processes.delete(id);
    }
  };
  /** Every live node writes a key; what dead ones wrote has to stay. */
  const round = async (name: string, live: number) => {
    const all = await askAll({ write: name });
    expect(all).toHaveLength(live);
    for (const { address, infos } of all) {
      for (const [key, value] of Object.entries(infos))
        if (key.startsWith(name) && value === address) expected[key] = value;
    }
    await converge(name, expected);
  };

  const founder = await Gossip.start({ id: 100, cluster });
  await start(1, 20, [founder.address]);
  await expect.poll(() => founder.members().length).toBe(21);
  await founder.stop();
  await round("first", 20);
  // The lowest ids hold the sentinel, and those that joined first are the hubs.
  kill(1, 8);
  await round("second", 12);
  // They have only their files, and new ports.
  await start(1, 8, []);
  await round("third", 20);
  kill(9, 8);
  await start(9, 8, [(await askAll())[0]!.address]);
  await round("fourth", 20);
  expect(Object.keys(expected)).toHaveLength(72);
});
