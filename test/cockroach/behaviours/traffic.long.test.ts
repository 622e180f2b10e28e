import { expect, test } from "vitest";
import { metrics, small } from "./support.ts";

test.each(small)(
  "E3: an info crosses a stream once with the ratchet, and repeatedly without it (%i nodes, seed %i)",
  (...run) => {
    const [ratchet, replace, old] = ["ratchet", "replace", "version 2.0"].map((setting) => metrics(3, setting, run));
    expect(ratchet).toMatchObject({ mean: 1, most: 1 });
    expect(replace!.mean).toBeGreaterThan(1.5);
    expect(replace!.ratio).toBeGreaterThan(2 * ratchet!.ratio);
    expect(old!.mean).toBeGreaterThan(replace!.mean);
    expect(old!.ratio).toBeGreaterThan(10 * ratchet!.ratio);
  },
);

test("E4: full high-water stamps make the bytes per node grow by nearly one more power of N; changed stamps alone do not", () => {
  const exponent = (setting: string) => {
    const [less, more] = [27, 64].map((nodes) => metrics(4, setting, [nodes, 1]).bytes);
    return Math.log(more! / less!) / Math.log(64 / 27);
  };
  const [full, delta] = [exponent("full, tree"), exponent("delta, tree")];
  expect(full).toBeGreaterThan(1.5);
  expect(delta).toBeLessThan(1.1);
  expect(full - delta).toBeGreaterThan(0.6);
  expect(full - delta).toBeLessThan(1.1);
});

test.each([1, 2, 3])(
  "E5: an idle cluster without gossip-clients keys sends less than half the bytes (seed %i)",
  (seed) => {
    const [on, off] = ["on, tree", "off, tree"].map((setting) => metrics(5, setting, [27, seed]));
    expect(off!.bytes / on!.bytes).toBeLessThan(0.5);
    expect(off!.messages / on!.messages).toBeLessThan(0.5);
  },
);

test.each(small)("E14: the stamp of a removed node stays as long as one of its keys (%i nodes, seed %i)", (...run) => {
  const { stamps, live } = metrics(14, "keys for ever", run);
  expect(stamps).toBe(run[0]);
  expect(live).toBe((run[0] * 2) / 3);
  expect(metrics(14, "keys with a ttl", run).stamps).toBe(live);
});
