import { setTimeout as sleep } from "node:timers/promises";
import { afterAll, beforeAll, describe, expect, test, vi } from "vitest";
import { Gossip, type Member, type StartOptions } from "../../../src/node/index.ts";
import type { RealNode } from "../../../src/node/process/real-node.ts";
import { hasCommit, releasedLibrary } from "../../compat/released-node.ts";
import { freePort } from "../../free-port.ts";
import { isRelease } from "../../tier.ts";
import { until } from "../grpc/support.ts";
import { crash } from "./clusters.ts";

/** 0.8.0, 0.6.0, 0.5.0 and, before a release, 0.4.0. */
const releases = ["2ff8eddb", "29c10463", "e7d10cdc", ...(isRelease ? ["53107137"] : [])];
const slots = [0, 1, 2, 3, 4, 5];
/** Milliseconds in which any silence becomes a failure: twice the default timeout. */
const detectionTime = 24_000;

const nameOf = ({ address, startedAt }: Member) => `${address} since ${startedAt}`;
const selfOf = (node: Gossip) => nameOf(node.members().find(({ id }) => id === node.id)!);

/** Real nodes of any version, beside a plain map of what they should hold. */
class MixedCluster {
  readonly nodes = new Map<number, Gossip>();
  readonly #values = new Map<string, string>();
  readonly #crashed = new Set<string>();
  readonly #problems: string[] = [];
  #writes = 0;
  oldHasEphemerals = false;

  async start(slot: number, version: typeof Gossip, options: StartOptions): Promise<void> {
    // So few links to a node that the versions have to relay and forward for each other.
    const node = await version.start({ ...options, locality: `region=${slot % 2}`, protocol: { incomingSlack: 0 } });
    this.nodes.set(slot, node);
    node.on("error", ({ message }) => this.#problems.push(`${slot}: ${message}`));
    node.on("leave", (member, reason) => {
      if (reason === "failed" && !this.#crashed.has(nameOf(member)))
        this.#problems.push(`${slot} declared ${nameOf(member)} failed`);
    });
    await node.ready();
    expect(node.getInfos(""), `values of ${slot} at ready()`).toEqual(this.#values);
    this.#write(node);
    if (version === Gossip || this.oldHasEphemerals) {
      this.#values.set(`service:${slot}`, selfOf(node));
      node.addInfo(`service:${slot}`, selfOf(node), { ephemeral: true });
    }
    await this.agree();
  }

  async end(slot: number, how: "stop" | "crash"): Promise<void> {
    const node = this.nodes.get(slot)!;
    this.nodes.delete(slot);
    this.#values.delete(`service:${slot}`);
    if (how === "crash") this.#crashed.add(selfOf(node));
    else this.#write(node);
    await (how === "crash" ? crash(node) : node.stop());
    await this.agree();
  }

  async agree(): Promise<void> {
    const members = [...this.nodes.values()].map(selfOf).sort();
    const check = () => {
      for (const [slot, node] of this.nodes) {
        expect(node.members().map(nameOf).sort(), `members of ${slot}`).toEqual(members);
        expect(node.getInfos(""), `values of ${slot}`).toEqual(this.#values);
      }
    };
    await vi.waitFor(check, { timeout: 5 * detectionTime, interval: 200 });
    expect(this.#problems).toEqual([]);
  }

  /** Adds, replaces and removes a key, and lets one expire. One value is large enough for fragments. */
  #write(node: Gossip): void {
    const count = ++this.#writes;
    for (const key of ["shared", `kept:${count}`, `removed:${count}`]) {
      this.#values.set(key, String(count).repeat(key === "kept:2" ? 150_000 : 1));
      node.addInfo(key, this.#values.get(key)!);
    }
    node.removeInfo(`removed:${count - 1}`);
    this.#values.delete(`removed:${count - 1}`);
    node.addInfo(`expired:${count}`, count, { ttl: 100 });
  }
}

describe.runIf(isRelease || releases.every(hasCommit)).each(releases)("with real nodes of %s (from git)", (release) => {
  let old: Awaited<ReturnType<typeof releasedLibrary>>;
  beforeAll(async () => {
    old = await releasedLibrary(release);
  });
  afterAll(() => old.remove());

  test.concurrent("an old node takes a stripped value for a removal, and passes it on", async ({ onTestFinished }) => {
    const start = async (version: typeof Gossip, ...peers: Gossip[]) => {
      const node = await version.start({ cluster: "stripped", join: peers.map(({ address }) => address) });
      onTestFinished(() => crash(node));
      await node.ready();
      return node as RealNode;
    };
    const isStripped = ({ platform }: RealNode) => platform.gossip.store.peek("k", Number.NEGATIVE_INFINITY)?.isEmpty;
    const writer = await start(Gossip);
    writer.addInfo("k", new Uint8Array(100_000), { ttl: 100 });
    await until(() => isStripped(writer) === true);
    const relay = await start(old.Gossip, writer);
    for (const node of [relay, await start(Gossip, relay)]) {
      expect([isStripped(node), node.getInfo("k")]).toEqual([true, undefined]);
      expect(node.metrics().counters.bytesReceived).toBeLessThan(100_000);
    }
  });

  test.concurrent.for([
    { title: "a named cluster with a shared join list, root first", isShared: true, order: slots },
    { title: "an unnamed cluster with new addresses, root last", isShared: false, order: slots.toReversed() },
  ])("a rolling upgrade and back: $title", async ({ isShared, order }, { onTestFinished }) => {
    const cluster = new MixedCluster();
    cluster.oldHasEphemerals = release === "2ff8eddb";
    onTestFinished(async () => void (await Promise.all([...cluster.nodes.values()].map(crash))));
    // Linux has many loopback addresses, so no other test takes a port while its node is down.
    const host = process.platform === "linux" ? `127.0.3.${isShared ? 1 : 2}` : "127.0.0.1";
    const shared = (await Promise.all(slots.map(freePort))).map((port) => `${host}:${port}`);
    const start = (slot: number, version: typeof Gossip) =>
      cluster.start(
        slot,
        version,
        isShared
          ? { cluster: "upgrade", listen: shared[slot]!, join: shared }
          : { listen: `${host}:0`, join: [...cluster.nodes.values()].slice(0, 1).map(({ address }) => address) },
      );

    for (const slot of slots) await start(slot, old.Gossip);
    for (const version of [Gossip, old.Gossip]) {
      for (const [step, slot] of order.entries()) {
        // Halfway, both versions have to notice a crash, and then to keep the live members through an idle period.
        const isHalfway = step === slots.length / 2;
        await cluster.end(slot, isHalfway ? "crash" : "stop");
        if (isHalfway) await sleep(detectionTime);
        await start(slot, version);
      }
    }
    await sleep(detectionTime);
    await cluster.agree();
  });
});
