import { expect, test } from "vitest";
import type { App, AppHost } from "../../../src/node/app/interface.ts";
import { unixTimeOf } from "../../../src/node/app/time.ts";
import { repairsDuring } from "../histories/coverage.ts";
import { upTo, watch } from "./watch.ts";

const zones = (nodes: number) => ({
  cluster: { nodes, placement: "round-robin", start: { within: "2 s", order: "ids" } },
  network: { sites: { names: ["a", "b", "c"], latency: "20 ms", within: "0.5 ms" } },
});

/** At that second of the run, if it is still to come. */
function at(host: AppHost, second: number, action: () => void): void {
  const wait = unixTimeOf(0) + 1000 * second - host.now();
  if (wait > 1) host.after(wait, action);
}

/** Wire bytes beyond the rate of seconds 12 to 18. */
function costOf({ run }: ReturnType<typeof watch>, from: number, to: number): number {
  const sum = (a: number, b: number) => run.measurements.bytes.perSecond.wire.slice(a, b).reduce((x, y) => x + y);
  return sum(from, to) - (sum(12, 18) / 6) * (to - from);
}

test.each([{ stop: 60, drain: "1 s" }, { crash: 60 }, { powerOff: 60 }])(
  "a leaf's %j costs each node under 750 B",
  (fault) => {
    const result = watch({ ...zones(60), duration: "36 s", faults: [{ at: "18 s", ...fault }] });
    expect(result.leaves).toHaveLength(59);
    expect(costOf(result, 18, 36) / 60).toBeLessThan(750);
  },
);

test.each([{ stop: 1, drain: "300 ms" }, { crash: 1 }, { powerOff: 1 }])(
  "after the root's %j, writes are as fast as before",
  async (fault) => {
    const slowest: Record<string, number> = { 7: 0, 30: 0 };
    const app: App = (node, host) => {
      if (node.id === 60) for (const second of [7, 30]) at(host, second, () => node.addInfo(`${second}`, host.now()));
      node.subscribe<number>("", (key, time) => (slowest[key] = host.now() - time!));
    };
    const repairs = await repairsDuring(() =>
      watch({ ...zones(60), duration: "32 s", faults: [{ at: "10 s", ...fault }] }, app),
    );
    expect(slowest[30]! / slowest[7]!).toBeGreaterThan(0.5);
    expect(slowest[30]! / slowest[7]!).toBeLessThan(1.2);
    expect([repairs.takeover, repairs["roll call"]]).toEqual([1, undefined]);
  },
);

test.each([{ stop: 10, drain: "1 s" }, { crash: 10 }])(
  "after a writer's %j, its values go only to its next process",
  (fault) => {
    const result = watch(
      { ...zones(10), duration: "54 s", faults: [{ at: "30 s", restart: "1 s", ...fault }] },
      (node, host) => {
        if (node.id === 10)
          for (const key of upTo(200)) at(host, 18, () => node.addInfo(`${key}`, new Uint8Array(100)));
      },
    );
    expect(result.nodes.get(10)!.getInfos("").size).toBe(200);
    expect(costOf(result, 30, 54) / costOf(result, 18, 30)).toBeLessThan(0.3);
  },
);

// Each pause of 4 s makes the children of that node move.
test.each([
  ["2 s", 100],
  ["4 s", 500],
])("frequent pauses of %s add no lasting links, and under %i B/s per node", (pause, rate) => {
  const faults = upTo(12).map((id) => ({
    pause: id,
    at: `${18_000 + ((id * 7300) % 20_000)} ms`,
    every: `${19_000 + 170 * id} ms`,
    until: "130 s",
    for: pause,
  }));
  for (const seed of upTo(5)) {
    const result = watch({ duration: "150 s", cluster: { nodes: 12 }, faults }, () => {}, seed);
    expect([result.leaves, result.run.metrics["overlay.edges"]]).toEqual([[], 11]);
    expect(costOf(result, 70, 130) / 60 / 12, `seed ${seed}`).toBeLessThan(rate);
  }
});

test.each(upTo(6))("nobody fails when two zones reach each other only through the third, with seed %i", (seed) => {
  const partition = [1, 2].map((zone) => upTo(24).filter((id) => id % 3 === zone));
  expect(watch({ ...zones(24), duration: "40 s", faults: [{ at: "10 s", partition }] }, () => {}, seed).leaves).toEqual(
    [],
  );
});

test.each([{ powerOff: 4 }, { stop: 4, drain: "100 ms" }])(
  "a node that joins through a leaf and dies at its %j is dropped",
  (fault) => {
    const cluster = {
      groups: [
        { name: "old", nodes: 4 },
        { name: "new", nodes: 1, startDelay: "3 s" },
      ],
      start: { within: "1 ms", order: "ids" },
      join: { lists: { old: [1], new: [4] } },
    };
    for (const delay of [6, 12, 18, 24, 36, 48, 500]) {
      const faults = [{ powerOff: 5 }, fault].map((each) => ({ at: `${3000 + delay} ms`, ...each }));
      expect(watch({ duration: "28 s", cluster, faults }).sizeAt(2), `${delay} ms`).toBe(3);
    }
  },
);

test("a fast clock deletes none of another node's values, even beyond the budget for tombstones", () => {
  const faults = [{ at: "8 s", for: "20 s", clock: { node: 1, offset: "2 h" } }];
  const { nodes } = watch({ duration: "50 s", cluster: { nodes: 3 }, faults }, (node, host) => {
    if (node.id !== 2) return;
    for (const key of upTo(15)) at(host, 10, () => node.addInfo(`${key}`, new Uint8Array(1 << 20), { ttl: "1 h" }));
  });
  expect([...nodes.values()].map((node) => node.getInfos("").size)).toEqual([15, 15, 15]);
});
