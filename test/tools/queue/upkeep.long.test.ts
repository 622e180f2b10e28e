import { setTimeout as sleep } from "node:timers/promises";
import { describe, expect, test } from "vitest";
import { clientOf, coordinator, isWanted, local, runAll, Server, scenario, startQueue, Worker } from "./support.ts";

const week = 7 * 24 * 3600;

describe.skipIf(!isWanted)("the server of a queue", () => {
  test("expires every key within a week: results, abandoned requests and the queue itself", async () => {
    const { server, runner } = await startQueue();
    const redis = clientOf(server);
    const worker = new Worker(["--queue", server.url, "--jobs", "1"]);
    await runAll(runner, scenario(), [1, 2]);
    await worker.kill("SIGTERM");
    const abandoned = runAll(runner, scenario(), [3]).catch(() => {});
    const lifetimes = async (pattern: string) =>
      Promise.all((await redis.keys(pattern)).map(async (key) => ({ key, seconds: await redis.ttl(key) })));
    await expect
      .poll(async () => (await lifetimes("*:run-*")).filter(({ seconds }) => seconds > week / 2))
      .toHaveLength(3);
    await runner.close();
    await abandoned;
    expect((await lifetimes("*")).filter(({ seconds }) => seconds === -1 || seconds > week)).toEqual([]);
  });

  test("keeps an old result that has just been used, and drops one that has not", async () => {
    const { server, runner } = await startQueue();
    const redis = clientOf(server);
    const worker = new Worker(["--queue", server.url, "--jobs", "1"]);
    await runAll(runner, scenario(), [1, 2]);
    await expect.poll(() => redis.keys("*:saved-*")).toEqual([]);
    const [completed = ""] = await redis.keys("*:completed");
    for (const id of await redis.zrange(completed, 0, -1)) await redis.zincrby(completed, -1000 * week, id);
    for (const seed of [1, 3, 1, 2]) await runAll(runner, scenario(), [seed]);
    await worker.kill("SIGTERM");
    expect((await worker.ended).err).toContain("4 runs done");
  });

  test("that has lost a worker's lock, as in an outage, still gets its result", async () => {
    const server = await Server.start();
    const redis = clientOf(server);
    const worker = new Worker(["--queue", server.url, "--jobs", "1"]);
    let isDone = false;
    const results = runAll(await coordinator(server.url), scenario(), [1]).finally(() => {
      isDone = true;
    });
    const lock = async () => (await redis.keys("*:lock"))[0] ?? "none";
    while (!isDone && (await redis.del(await lock())) === 0) await sleep(5);
    expect(await results).toEqual([local(scenario(), 1)]);
    await worker.kill("SIGTERM");
    expect((await worker.ended).err).toContain("1 run done");
  });

  test("that is part of a Redis Cluster is refused at once", async () => {
    const bus = await Server.start();
    await bus.kill();
    const server = await Server.start(["--cluster-enabled", "yes", "--cluster-port", String(bus.port)]);
    const { code, err } = await new Worker(["--queue", server.url, "--jobs", "1"]).ended;
    expect({ code, err }).toEqual({
      code: 2,
      err: expect.stringMatching(/^gossipsim: .* Redis Cluster, which is not supported.*\n$/),
    });
    await expect(coordinator(server.url)).rejects.toThrow("Redis Cluster");
  });

  test("that is a replica is reported once, and used when it has become the primary", async () => {
    const primary = await Server.start();
    const server = await Server.start(["--replicaof", "127.0.0.1", String(primary.port)]);
    const redis = clientOf(server);
    const worker = new Worker(["--queue", server.url, "--jobs", "1"]);
    await worker.says("READONLY");
    const connections = async () => Number(/total_connections_received:(\d+)/.exec(await redis.info("stats"))![1]);
    const before = await connections();
    await expect.poll(connections).toBeGreaterThan(before);
    await redis.replicaof("NO", "ONE");
    expect(await runAll(await coordinator(server.url), scenario(), [1])).toEqual([local(scenario(), 1)]);
    expect(worker.err.split("\n").filter((line) => line.startsWith("gossipsim: "))).toEqual([
      expect.stringMatching(/refuses: .*READONLY.* Reconnecting/),
    ]);
  });

  test("that goes on refusing makes an idle worker fail", async () => {
    const server = await Server.start(["--maxmemory", "1"]);
    const worker = new Worker(["--queue", server.url, "--jobs", "1", "--idle", "2s"]);
    const { code, err } = await worker.ended;
    expect(code).toBe(2);
    expect(err.match(/^gossipsim: the queue at \S+ refuses: .*OOM/gm)).toHaveLength(1);
    expect(err).toMatch(/gave up, because the queue at \S+ refuses: .*OOM.*\n$/);
  });
});
