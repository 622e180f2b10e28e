import { type ChildProcess, spawn, spawnSync } from "node:child_process";
import { once } from "node:events";
import { readdirSync, rmSync } from "node:fs";
import { join } from "node:path";
import { pathToFileURL } from "node:url";
import { Redis } from "ioredis";
import { afterEach, expect } from "vitest";
import { engineDigest } from "../../../scripts/sources.mjs";
import { hour } from "../../../src/kernel/time.ts";
import type { SweepRunner } from "../../../src/runner/jobs/sweep-runner.ts";
import { summarizeRun } from "../../../src/runner/output/run-summary.ts";
import type { RunSummary } from "../../../src/runner/threads/simulator.ts";
import { parseScenario } from "../../../src/scenario/parse.ts";
import type { Scenario } from "../../../src/scenario/scenario.ts";
import { parseQueueAddress } from "../../../src/tools/queue/queue-address.ts";
import { Signer } from "../../../src/tools/queue/signature.ts";
import { folderWith, repository, tiny } from "../../cli/support.ts";
import { freePort } from "../../free-port.ts";

// Workers start from the bundle, which loads faster. They serve only their own version, so the modules that coordinate
// here get the constant that the bundler defines.
Object.assign(globalThis, { bundledEngine: engineDigest() });

/** Either of these, whichever there is; QUEUE_SERVER asks for one. */
const { QUEUE_SERVER } = process.env;
const servers = QUEUE_SERVER === undefined ? ["redis-server", "valkey-server"] : [QUEUE_SERVER];
const program = servers.find((name) => spawnSync(name, ["--version"]).status === 0);

/** Where the machine lacks a server these tests are skipped, but not in continuous integration. */
export const isWanted = program !== undefined || Boolean(process.env.CI);

const ends: (() => Promise<void>)[] = [];

afterEach(async () => {
  for (const end of ends.splice(0).reverse()) await end();
});

/** A real server on a port and with a folder of its own, gone after the test. */
export class Server {
  readonly port: number;
  readonly url: string;
  readonly #args: readonly string[];
  readonly #folder = folderWith();
  #process: ChildProcess | null = null;

  private constructor(port: number, args: readonly string[]) {
    this.port = port;
    this.url = `redis://127.0.0.1:${port}`;
    this.#args = args;
  }

  static async start(args: readonly string[] | ((port: number) => readonly string[]) = []): Promise<Server> {
    if (program === undefined) throw new Error("neither redis-server nor valkey-server is on the PATH");
    const port = await freePort();
    const server = new Server(port, typeof args === "function" ? args(port) : args);
    ends.push(() => server.kill());
    await server.start();
    return server;
  }

  /** With what it held, as far as that was on the disk. */
  async start(): Promise<void> {
    const args = ["--port", String(this.port), "--bind", "127.0.0.1", "--dir", this.#folder, "--save", ""];
    const child = spawn(program!, [...args, ...this.#args], { stdio: ["ignore", "pipe", "inherit"] });
    this.#process = child;
    for await (const text of child.stdout.setEncoding("utf8")) {
      if (String(text).includes("Ready to accept connections")) break;
    }
  }

  /** Dies and comes back with nothing. */
  async forget(): Promise<void> {
    await this.kill();
    for (const name of readdirSync(this.#folder)) rmSync(join(this.#folder, name), { recursive: true });
    await this.start();
  }

  /** At once, without a word. */
  async kill(): Promise<void> {
    await killed(this.#process, "SIGKILL");
    this.#process = null;
  }
}

async function killed(child: ChildProcess | null, signal: NodeJS.Signals): Promise<void> {
  if (child === null || child.exitCode !== null || child.signalCode !== null) return;
  child.kill(signal);
  await once(child, "exit");
}

/** The program as it is shipped, as a worker. */
export class Worker {
  err = "";
  readonly ended: Promise<{ readonly code: number | null; readonly err: string }>;
  readonly #process: ChildProcess;
  #heard: (() => void)[] = [];

  constructor(
    args: readonly string[],
    env: Readonly<Record<string, string>> = {},
    main = join(repository, "dist/bundle/gossipsim.js"),
  ) {
    const child = spawn(process.execPath, [main, "worker", ...args], {
      env: { ...process.env, ...env },
      stdio: ["ignore", "inherit", "pipe"],
    });
    child.stderr.setEncoding("utf8").on("data", (text: string) => {
      this.err += text;

      for (const hear of this.#heard.splice(0)) hear();
    });
    this.#process = child;
    this.ended = once(child, "close").then(([code]) => ({ code: code as number | null, err: this.err }));
    ends.push(() => this.kill("SIGKILL"));
  }

  /** When standard error says so. */
  async says(words: string | RegExp): Promise<void> {
    while (this.err.search(words) < 0) await new Promise<void>((resolve) => this.#heard.push(resolve));
  }

  kill(signal: NodeJS.Signals): Promise<void> {
    return killed(this.#process, signal);
  }
}

/** What a coordinator warned of. */
export interface Coordinator extends SweepRunner {
  readonly warnings: string[];
}

/** A compiled module, which has the version of the workers. */
const built = (path: string) => import(pathToFileURL(join(repository, "dist", path)).href);

export async function coordinator(url: string, study = "study", key: string | null = null): Promise<Coordinator> {
  const { queueRunner } = await built("tools/queue/queue-runner.js");
  const warnings: string[] = [];
  const runner = await queueRunner(parseQueueAddress(url, "--queue"), {
    study,
    signer: new Signer(key),
    warn: (text) => void warnings.push(text),
  });
  ends.push(() => runner.close());
  return { ...runner, warnings };
}

/** A server, and a coordinator that is connected to it. */
export async function startQueue(): Promise<{ server: Server; runner: Coordinator }> {
  const server = await Server.start();
  return { server, runner: await coordinator(server.url) };
}

/** A client that is disconnected after the test. */
export function clientOf(server: Server): Redis {
  const redis = new Redis(server.url);
  ends.push(async () => redis.disconnect());
  return redis;
}

/** As the workers know them. */
export async function keysOf(scenario: Scenario): Promise<(seed: number) => string> {
  return (await built("runner/jobs/run-key.js")).runKeys(scenario);
}

export async function queueName(): Promise<string> {
  return (await built("tools/queue/run-queue.js")).queueName();
}

/** Some tenths of a second; more nodes take longer. */
export function scenario({ nodes = 2, duration = "3 s", name = "tiny" } = {}): Scenario {
  const text = tiny
    .replace("name: tiny", `name: ${name}`)
    .replace("nodes: 2", `nodes: ${nodes}`)
    .replace("3 s", duration);
  return parseScenario({ file: "tiny.yaml", text, read: (path) => expect.fail(path) });
}

/** Never ends as long as a test lasts. */
export function endless(): Scenario {
  const short = scenario({ nodes: 3 });
  return { ...short, duration: 2400 * hour, stop: null, measure: { ...short.measure, bin: hour } };
}

/** Without what is different each time. */
export function lasting({ milliseconds, ...summary }: RunSummary): string {
  return JSON.stringify(summary);
}

/** What comes of a run in this thread, to the byte. */
export function local(scenario: Scenario, seed: number): string {
  return lasting(summarizeRun({ scenario, seed, wire: "counted" }, () => {}));
}

export function seeds(count: number): number[] {
  return Array.from({ length: count }, (_, index) => index + 1);
}

/** Asks for these seeds at once; in their order. */
export async function runAll(runner: SweepRunner, scenario: Scenario, seeds: readonly number[]): Promise<string[]> {
  const key = await keysOf(scenario);
  const runs = seeds.map((seed) => runner.run({ key: key(seed), scenario, seed }, () => {}));
  return (await Promise.all(runs)).map(lasting);
}
