// @ts-check
// One node of the benchmark, which does what its parent asks for. The arguments are its join addresses.
import { setImmediate, setTimeout } from "node:timers/promises";
import { Gossip } from "gossipsim/gossip";

const node = await Gossip.start({ cluster: "benchmark", join: process.argv.slice(2), failureTimeout: "1 min" });

/** Milliseconds by a clock that all processes of the machine share. */
const now = () => Number(process.hrtime.bigint()) / 1e6;

/** Resolves to what `read` makes of the first `count` values. @param {string} prefix @param {number} count @param {(value: unknown) => number} read */
function collect(prefix, count, read) {
  /** @type {number[]} */
  const found = [];
  return new Promise((resolve) => {
    const cancel = node.subscribe(prefix, (_, value) => {
      if (found.push(read(value)) < count) return;
      cancel();
      resolve(found);
    });
  });
}

/** @type {Record<string, (argument: number) => unknown>} */
const functions = {
  async awaitMembers(count) {
    while (node.members().length < count) await setTimeout(10);
  },
  async ping(count) {
    for (let index = 0; index < count; index++) {
      await setTimeout(20);
      node.addInfo(`ping:${index}`, String(now()).padEnd(100));
    }
  },
  latencies: (count) => collect("ping:", count, (sentAt) => now() - Number(sentAt)),
  async flood(count) {
    for (let index = 0; index < count; index++) {
      node.addInfo(`flood:${index}`, crypto.getRandomValues(new Uint8Array(100)));
      if (index % 500 === 0) await setImmediate();
    }
  },
  async awaitInfos(count) {
    await collect("flood:", count, () => 0);
  },
  async usage() {
    const { user, system } = process.cpuUsage();
    // Buffers are freed some time after the collection that finds them dead.
    globalThis.gc?.();
    await setTimeout(100);
    globalThis.gc?.();
    const { rss, heapUsed, arrayBuffers } = process.memoryUsage();
    return { cpu: user + system, rss, held: heapUsed + arrayBuffers };
  },
  stop: () => node.stop(),
};

process.on("message", async (/** @type {{ name: string, argument: number }} */ { name, argument }) => {
  const result = (await functions[name]?.(argument)) ?? null;
  process.send?.(result, () => name === "stop" && process.disconnect?.());
});
process.send?.(node.address);
