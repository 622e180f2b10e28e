// What the simulator shares between messages and nodes to save memory must not show in results.
import { expect, test } from "vitest";
import { simulate } from "../../src/index.ts";
import type { Item, Protocol } from "../../src/protocols/protocol.ts";
import { scenarioOf } from "./support.ts";

const scenario = (rest: string, protocol = "{ module: push.mjs }") =>
  scenarioOf(`name: hosting
duration: 10 s
protocol: ${protocol}
cluster: { nodes: 4, start: { within: 0 } }
network: { sites: { latency: 1 ms } }
workload: [{ key: "value:{node}", size: 8 B, from: [1, 2], at: 1 s }]
${rest}`);

test("a size that is changed and used again counts as it was at each send", () => {
  const protocol: Protocol = {
    name: "sizes",
    kinds: ["one", "other"],
    parts: ["head"],
    start: (host) => ({
      publish(item) {
        const size = { bytes: 20, items: [] as Item[] };
        const sendWith = (change: object) => host.send(3, null, Object.assign(size, change));
        for (const change of [{}, { bytes: 30 }, { kind: "other" }, { compressed: 10 }]) sendWith(change);
        for (const parts of [{ head: 3 }, undefined]) sendWith({ parts });
        size.items.push(item);
        host.send(3, null, size);
      },
    }),
  };
  const { metrics, measurements } = simulate(scenario(""), { protocol });
  expect(metrics).toMatchObject({ "protocol.bytes.one": 100, "protocol.bytes.other": 300, "protocol.parts.head": 6 });
  expect(measurements.bytes).toMatchObject({ byComponent: { infos: 16 }, wire: { compression: -160 } });
});

test("equal sizes with different items are told apart", () => {
  const protocol: Protocol<Record<string, unknown>, Item> = {
    name: "direct",
    start: (host) => ({
      publish: (item) => host.send(3, item, { bytes: 8, items: [item] }),
      receive: (from, item) => host.deliver(item, from),
    }),
  };
  expect(simulate(scenario(""), { protocol }).measurements.infos).toMatchObject({ sent: 2, fresh: 2 });
});

test("a restarted node receives anew what it held before", () => {
  const fresh = (faults: string) => simulate(scenario(faults), { allowCode: true }).measurements.infos.fresh;
  expect([fresh(""), fresh("faults: [{ at: 4 s, crash: 3, restart: 1 s }]")]).toEqual([6, 8]);
});

test("hosts that take no time behave the same on one processor as on their own", () => {
  const faults = "faults: [{ at: 2 s, pause: 3, for: 3 s }, { at: 3 s, stop: 4, drain: 1 s, restart: 1 s }]";
  // The hosts of a scenario have their own processors as soon as anything takes time; `info` does only in messages with items.
  const fingerprint = (info: string) => {
    const text = `host: { processing: { message: 0, info: ${info} } }\n${faults}`;
    return simulate({ ...scenario(text, "{ preset: memberlist-lan }"), workload: [] }).fingerprint;
  };
  expect(fingerprint("0")).toBe(fingerprint("1 us"));
});
