// @ts-check
// Real nodes on loopback, one process each: latency, infos a second, and memory. `--churn MINUTES` instead watches memory under churn.
import { fork } from "node:child_process";
import { once } from "node:events";
import { availableParallelism, loadavg } from "node:os";
import { parseArgs } from "node:util";
import { wholeNumber } from "./options.mjs";

const { values } = parseArgs({
  options: {
    nodes: { type: "string", default: "5" },
    infos: { type: "string", default: "20000" },
    churn: { type: "string" },
  },
});
const mebibyte = 1024 * 1024;

/** One node in a process of its own. @param {string[]} join */
async function startNode(join) {
  const child = fork(new URL("node/member.mjs", import.meta.url), join, { execArgv: ["--expose-gc"] });
  process.on("exit", () => child.kill());
  const [address] = await once(child, "message");
  /** Calls a function of member.mjs. @param {string} name @param {number} [argument] */
  const call = async (name, argument) => {
    child.send({ name, argument });
    return (await once(child, "message"))[0];
  };
  return { address: String(address), call };
}

/** @param {number} count @param {number} infos */
async function measure(count, infos) {
  const first = await startNode([]);
  const nodes = [first];
  while (nodes.length < count) nodes.push(await startNode([first.address]));
  /** @param {string} name @param {number} [argument] */
  const all = (name, argument) => Promise.all(nodes.map(({ call }) => call(name, argument)));
  await all("awaitMembers", count);
  // The last to join is at the edge of the overlay.
  const [writer = first, ...readers] = nodes.toReversed();
  const idle = await all("usage");

  const pings = 250;
  const heard = readers.map(({ call }) => call("latencies", pings));
  await writer.call("ping", pings);
  /** @type {number[]} */
  const latencies = (await Promise.all(heard)).flat().sort((a, b) => a - b);
  /** @param {number} share */
  const quantile = (share) => latencies[Math.floor(share * latencies.length)]?.toFixed(1);

  const before = await all("usage");
  const startedAt = performance.now();
  await Promise.all([writer.call("flood", infos), ...readers.map(({ call }) => call("awaitInfos", infos))]);
  const seconds = (performance.now() - startedAt) / 1000;
  const after = await all("usage");
  await all("stop");

  /** @param {Record<string, number>[]} usages @param {string} field */
  const mean = (usages, field) => usages.reduce((sum, usage) => sum + (usage[field] ?? 0), 0) / usages.length;
  /** @param {string} field */
  const perInfo = (field) => ((mean(after, field) - mean(before, field)) / infos).toFixed(0);
  console.log(`${count} nodes, values of 100 B`);
  console.log(
    `latency      p50 ${quantile(0.5)} ms, p99 ${quantile(0.99)} ms, at 50 infos/s from one node to each other`,
  );
  console.log(
    `throughput   ${Math.round(infos / seconds)} infos/s to all nodes (${infos} new keys in ${seconds.toFixed(1)} s)`,
  );
  console.log(`processor    ${perInfo("cpu")} µs for each info and node`);
  console.log(
    `memory       ${(mean(idle, "rss") / mebibyte).toFixed(0)} MiB resident when idle, ${perInfo("held")} B held for each info`,
  );
}

console.log(`Node.js ${process.version}, ${availableParallelism()} cores, load ${loadavg()[0]?.toFixed(1)}`);
if (values.churn === undefined) {
  await measure(Math.max(2, Number(wholeNumber("nodes", values.nodes))), Number(wholeNumber("infos", values.infos)));
} else {
  const minutes = String(wholeNumber("churn", values.churn));
  const child = fork(new URL("node/churn.mjs", import.meta.url), [minutes], { execArgv: ["--expose-gc"] });
  [process.exitCode] = await once(child, "exit");
}
