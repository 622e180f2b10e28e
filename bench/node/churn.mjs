// @ts-check
// Five nodes in one process, for the minutes given as the argument. Each second brings 250 new keys that live for 5 s, a fifth of which are removed
// earlier. Three nodes stay; every 5 s one of the other two is replaced by one at a new address. Fails if memory grows.
import { setTimeout } from "node:timers/promises";
import { Gossip } from "gossipsim/gossip";

const minutes = Number(process.argv[2]);
const mebibyte = 1024 * 1024;

/** @param {string[]} join */
async function startNode(join) {
  const node = await Gossip.start({ cluster: "churn", join });
  node.subscribe("session:", () => {});
  return node;
}

const first = await startNode([]);
const nodes = [first];
while (nodes.length < 5) nodes.push(await startNode([first.address]));

/** Mebibytes after a collection, once a minute. @type {number[]} */
const held = [];
const startedAt = performance.now();
for (let step = 1; held.length < minutes; step++) {
  await setTimeout(Math.max(0, startedAt + 200 * step - performance.now()));
  const writer = nodes[step % nodes.length] ?? first;
  for (let index = 0; index < 50; index++)
    writer.addInfo(`session:${step}:${index}`, new Uint8Array(100), { ttl: "5 s" });
  for (let index = 0; index < 10; index++) writer.removeInfo(`session:${step - 5}:${index}`);
  if (step % 300 === 0) await sample();
  if (step % 25 !== 0) continue;
  await nodes.splice(3, 1)[0]?.stop();
  nodes.push(await startNode([first.address]));
}
await Promise.all(nodes.map((node) => node.stop()));

async function sample() {
  // Buffers are freed some time after the collection that finds them dead.
  globalThis.gc?.();
  await setTimeout(100);
  globalThis.gc?.();
  const { heapUsed, arrayBuffers, rss } = process.memoryUsage();
  const { user, system } = process.cpuUsage();
  held.push((heapUsed + arrayBuffers) / mebibyte);
  const figures = [
    `${held.at(-1)?.toFixed(1)} MiB held`,
    `${(rss / mebibyte).toFixed(0)} MiB resident`,
    `${Object.keys(first.status().infos).length} infos`,
    `${first.members().length} members`,
    `${((user + system) / 10 / (performance.now() - startedAt)).toFixed(0)} % of a core`,
  ];
  console.log(`minute ${String(held.length).padStart(2)}: ${figures.join(", ")}`);
}

// Tombstones pile up until a checkpoint discards them, so the peaks are compared.
const half = Math.ceil(minutes / 2);
const growth = Math.max(0, ...held.slice(half)) / Math.max(...held.slice(0, half)) - 1;
console.log(`growth in the second half: ${(100 * growth).toFixed(1)} %`);
if (growth > 0.1) process.exitCode = 1;
