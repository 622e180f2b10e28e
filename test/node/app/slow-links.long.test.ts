import { expect, test } from "vitest";
import { watch } from "./watch.ts";

/** Node 5 is behind a slow link, which twelve values of 1 MB have to cross. */
function transfer(writer: number, rate: string, fault: object) {
  const groups = [
    { name: "near", nodes: 4, site: "a" },
    { name: "far", nodes: 1, site: "b" },
  ];
  const network = {
    sites: { names: ["a", "b"], latency: "40 ms", within: "1 ms" },
    links: [{ between: ["a", "b"], rate }],
  };
  return watch({ duration: "3 min", cluster: { groups }, network, faults: [fault] }, (node, host) => {
    if (node.id !== writer) return;
    for (let index = 0; index < 12; index++) host.after("5 s", () => node.addInfo(`k${index}`, new Uint8Array(1e6)));
  });
}

test.each([
  [1, "2 Mbit/s"],
  [5, "2 Mbit/s"],
  [1, "1 Mbit/s"],
  [5, "1 Mbit/s"],
])("a transfer from node %i at %s that outlasts a roll call makes no live member fail", (writer, rate) => {
  const { leaves, nodes } = transfer(writer, rate, { at: "6 s", crash: 3 });
  expect(leaves.map(({ member }) => member)).toEqual([3, 3, 3, 3]);
  expect([2, 5].map((id) => nodes.get(id)!.getInfos("k").size)).toEqual([12, 12]);
});

test.each([{ powerOff: 5 }, { pause: 5, for: "1 min" }])("a transfer does not hide the receiver's %j", (fault) => {
  const { leaves } = transfer(1, "2 Mbit/s", { at: "20 s", ...fault });
  expect(leaves.filter(({ second }) => second < 32).map(({ member }) => member)).toEqual([5, 5, 5, 5]);
});

test.each([1, 2, 3])("restarts that fill the uplinks make no other member fail, with seed %i", (seed) => {
  const scenario = {
    duration: "5 min",
    cluster: { nodes: 6, join: { first: 3 } },
    network: { sites: { latency: "40 ms" }, host: { up: "5 Mbit/s" } },
    faults: [{ at: "135 s", stop: [4, 5, 6], drain: "1 s", restart: "2 s" }],
  };
  const { leaves, nodes } = watch(
    scenario,
    (node, host) => {
      if (node.id !== 1) return;
      for (let index = 0; index < 8; index++)
        host.after("20 s", () => node.addInfo(`k${index}`, new Uint8Array(1 << 20)));
    },
    seed,
  );
  expect(leaves.filter(({ what }) => what === "failed")).toEqual([]);
  expect([...nodes.values()].map((node) => node.getInfos("k").size)).toEqual(Array(6).fill(8));
});
