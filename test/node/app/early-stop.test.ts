import { expect, test } from "vitest";
import type { App, GossipNode } from "../../../src/node/app/interface.ts";
import { watch } from "./watch.ts";

/** Node 3 starts at 10 s, does `act` and stops at once. Node 1 holds "old" under `k`. */
function script(act: App, more: object = {}, values = 0) {
  const groups = [
    { name: "service", nodes: 2 },
    { name: "script", nodes: 1, startDelay: "10 s" },
  ];
  const stoppedAfter: number[] = [];
  const { nodes, sizeAt } = watch({ duration: "35 s", cluster: { groups }, ...more }, (node, host) => {
    if (node.id === 1) node.addInfo("k", "old");
    for (let index = 0; node.id === 1 && index < values; index++) node.addInfo(`large${index}`, new Uint8Array(1e6));
    if (node.id !== 3) return;
    const start = host.now();
    const cleanUp = act(node, host);
    host.after(0, () => [1, 2].map(() => node.stop().then(() => stoppedAfter.push((host.now() - start) / 1000))));
    return cleanUp;
  });
  return { read: [1, 2].map((id) => nodes.get(id)!.getInfo("k")), stoppedAfter, members: sizeAt(1) };
}

const write = (node: GossipNode) => node.addInfo("k", "new");
const cutOffFor = (span: string) => ({ faults: [{ at: "9 s", linkDown: { nodes: 3 }, for: span }] });

test.each<[string, App, unknown]>([
  ["a write", write, "new"],
  ["a removal", (node) => node.removeInfo("k"), undefined],
  ["a clean-up's write", (node) => () => write(node), "new"],
])("stop hands over %s from before ready, and ends both of its calls", (_, act, value) => {
  const { read, stoppedAfter, members } = script(act);
  expect([read, members]).toEqual([[value, value], 2]);
  expect(stoppedAfter.map((seconds) => seconds < 0.5)).toEqual([true, true]);
});

test.each([
  ["3.5 s", "new", 3],
  ["20 s", "old", 5],
])("cut off for %s, a script leaves %j after %i s", (span, value, seconds) => {
  const { read, stoppedAfter } = script(write, cutOffFor(span));
  expect([read, Math.floor(stoppedAfter[0]!)]).toEqual([[value, value], seconds]);
});

test("a download that takes longer than five seconds loses no write", { tags: "slow" }, () => {
  const faults = [{ at: "9 s", degrade: { nodes: [3], rate: "2 Mbit/s" } }];
  const { read, stoppedAfter } = script(write, { faults }, 2);
  expect(read).toEqual(["new", "new"]);
  expect(stoppedAfter[0]).toBeGreaterThan(8);
});

test.each<[string, App]>([
  ["nothing", () => {}],
  ["only an ephemeral value", (node) => node.addInfo("mine", 1, { ephemeral: true })],
])("a node that has written %s stops at once", (_, act) => {
  expect(script(act, cutOffFor("20 s")).stoppedAfter[0]).toBeLessThan(0.1);
});

test("the application ends with the call of stop, although the node still joins", () => {
  const heard: string[] = [];
  const act: App = (node, host) => {
    write(node);
    node.on("join", () => heard.push("join"));
    node.subscribe("large", () => heard.push("value"));
    host.after("1 s", () => heard.push("timer"));
    node.ready().then(
      () => heard.push("ready"),
      () => {
        heard.push("rejected");
        expect(() => write(node)).toThrow("the node has stopped");
      },
    );
  };
  script(act, cutOffFor("3.5 s"), 1);
  expect(heard).toEqual(["rejected"]);
});
