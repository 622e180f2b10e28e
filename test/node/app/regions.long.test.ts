import { expect, test } from "vitest";
import type { App } from "../../../src/node/app/interface.ts";
import { isRelease } from "../../tier.ts";
import { watch } from "./watch.ts";

/** Nodes are numbered zone by zone. Every region uses the same names for its zones. */
function layout(regions: number, zones: number, perZone: number) {
  const names = Array.from({ length: regions }, (_, index) => `r${index}`);
  const groups = names.flatMap((site) =>
    Array.from({ length: zones }, (_, zone) => ({
      name: `${site}z${zone}`,
      nodes: perZone,
      site,
      locality: `cloud=one,region=${site},zone=z${zone}`,
    })),
  );
  return { cluster: { groups }, network: { sites: { names, latency: "40 ms", within: "0.25 ms" } } };
}

/** The edges over which the last sentinel entered another block of so many nodes. */
function crossings({ nodes }: ReturnType<typeof watch>, size: number, dead = 0) {
  return [...nodes.values()]
    .filter(({ id }) => id !== dead)
    .map((node) => ({ id: node.id, ...node.status().infos.sentinel! }))
    .filter(({ id, hops, peerId }) => hops > 0 && Math.ceil(id / size) !== Math.ceil(peerId / size));
}

test.each([
  [3, 1, 17],
  [3, 1, 67],
  [3, 3, 8],
  [7, 2, 3],
  [2, 30, 1],
])("a value enters each of %i regions once, and each of their %i zones of %i nodes", (regions, zones, perZone) => {
  const size = 50_000;
  const app: App = (node, host) => {
    if (node.id === 5) host.after("21 s", () => node.addInfo("large", new Uint8Array(size)));
  };
  const result = watch({ ...layout(regions, zones, perZone), duration: "25 s", measure: { from: "20 s" } }, app);
  expect(Math.floor(result.run.metrics["bytes.crossSite"]! / size)).toBe(regions - 1);
  expect(crossings(result, perZone)).toHaveLength(regions * zones - 1);
  expect([result.leaves, result.run.metrics["overlay.edges"]]).toEqual([[], result.nodes.size - 1]);
});

test.each(["powerOff", "crash"])("five seconds after a gateway's %s, its region has one new gateway", (fault) => {
  for (const seed of [1, 2, 3]) {
    const [scenario, at] = [layout(3, 1, 17), 12 + seed / 2];
    const run = (more: object, app?: App) => watch({ ...scenario, ...more }, app, seed);
    const gateway = crossings(run({ duration: `${at} s` }), 17)[0]!.id;
    const result = run({ duration: `${at + 5} s`, faults: [{ at: `${at} s`, [fault]: gateway }] }, (node, host) => {
      if (node.id === 1) host.after(`${at + 1} s`, () => node.addInfo("after", 1));
    });
    expect([...result.nodes.keys()].filter((id) => !result.nodes.get(id)!.getInfo("after"))).toEqual([gateway]);
    expect(crossings(result, 17, gateway)).toHaveLength(2);
  }
});

test("a lone write reaches 50 nodes of one site within 5 ms", () => {
  const delays: number[] = [];
  watch({ cluster: { nodes: 50 }, network: { sites: { latency: "0.25 ms" } } }, (node, host) => {
    if (node.id === 50) host.after("8.1 s", () => node.addInfo("at", host.now()));
    node.subscribe<number>("at", (_, at) => void delays.push(host.now() - at!));
  });
  expect(delays).toHaveLength(50);
  expect(Math.max(...delays)).toBeLessThanOrEqual(5);
});

test.each([
  [1.5, { locality: "region={site}" }],
  [2, {}],
])("a partition costs at most %d times the bytes of a healthy run: %j", { timeout: 3_600_000 }, (limit, locality) => {
  const bytesWith = (faults: object[]) =>
    watch(
      {
        duration: "45 s",
        cluster: { nodes: isRelease ? 100 : 60, ...locality },
        network: { sites: { names: ["eu", "us"], latency: "40 ms", within: "0.5 ms" } },
        faults,
      },
      (node, host) => {
        host.after(1 + 10_000 * host.random(), () => {
          const write = () => node.addInfo(`load:${node.id}`, new Uint8Array(64));
          write();
          host.every("10 s", write);
        });
      },
    ).run.metrics["bytes.wire"]!;
  const healthy = bytesWith([]);
  for (const seconds of isRelease ? Array.from({ length: 19 }, (_, index) => index + 2) : [5, 9, 17]) {
    const bytes = bytesWith([{ partition: [["eu"], ["us"]], at: "10 s", for: `${seconds} s` }]);
    expect(bytes / healthy, `${seconds} s`).toBeLessThan(limit);
  }
});
