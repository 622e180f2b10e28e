import { randomUUID } from "node:crypto";
import { setTimeout as sleep } from "node:timers/promises";
import { expect, test } from "vitest";
import fc from "../../property.ts";
import { isRelease } from "../../tier.ts";
import { crash } from "../app/clusters.ts";
import { throttlingProxy } from "../app/proxy.ts";
import { histories } from "./history.ts";
import { Model } from "./model.ts";

/** Milliseconds. The nodes share a process and its clock, so a pause or a clock step cuts a link instead. */
const unit = 12;
const eventful = histories.filter(({ writes, faults }) => writes.length > 12 && faults.length > 3);

test.each(await fc.sample(eventful, { numRuns: isRelease ? 8 : 1 }))(
  "real nodes behind throttling proxies keep the contract in random history %#",
  async ({ nodes: count, seeds, variant, writes, faults }) => {
    const model = new Model();
    const proxies = await Promise.all(Array.from({ length: count }, () => throttlingProxy({ delay: 10, rate: 1e6 })));
    const join = proxies.slice(0, seeds).map(({ address }) => address);
    const options = {
      join,
      cluster: randomUUID(),
      failureTimeout: "3 s",
      policy: variant === "regional" ? variant : "shipped",
    } as const;
    const boot = async (index: number) => {
      const node = await proxies[index]!.start(options);
      model.watch(node);
      return node;
    };
    const nodes = await Promise.all(proxies.map((_, index) => boot(index)));
    const down = new Set<number>();
    const writing = writes.map(async ({ at, node, ttl, ...rest }) => {
      await sleep(at * unit);
      if (!down.has(node % count)) model.write(nodes[node % count]!, Date.now(), { ...rest, ttl: ttl && ttl * unit });
    });
    const failing = faults.map(async ({ kind, at, span, node, side }) => {
      const index = node % count;
      await sleep(at * unit);
      if (kind === "partition" || kind === "pause" || kind === "clock") {
        const cut = proxies.filter((_, other) => other === index || side & (1 << other));
        for (const proxy of cut) proxy.cut();
        await sleep(span * unit);
        for (const proxy of cut) proxy.cut(false);
      } else if (!down.has(index)) {
        down.add(index);
        await (kind === "stop" ? nodes[index]!.stop() : crash(nodes[index]!));
        await sleep(span * unit);
        nodes[index] = await boot(index);
        down.delete(index);
      }
    });
    await Promise.all([...writing, ...failing]);
    await expect.poll(() => model.problems(nodes, Date.now())).toEqual([]);
  },
);
