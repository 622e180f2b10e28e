import { getEventListeners, on, once } from "node:events";
import { expect, test, vi } from "vitest";
import type { RealNode } from "../../../src/node/process/real-node.ts";
import { freePort } from "../../free-port.ts";
import { start } from "./proxy.ts";
import { watch } from "./watch.ts";

test("metrics count what happened", () => {
  const faults = [
    { at: "6 s", stop: 3, drain: "1 s" },
    { at: "8 s", crash: [4, 5] },
  ];
  const { nodes } = watch({ duration: "30 s", faults }, (node) => {
    node.addInfo(`own:${node.id}`, 1);
    node.removeInfo("other");
    node.on("error", () => {});
    node.once("join", () => {
      throw new Error("once");
    });
  });
  expect(nodes.get(1)!.metrics()).toMatchObject({
    counters: { writes: 2, membersJoined: 4, membersLeft: 1, membersFailed: 2, errors: 1, connectionsForwarded: 0 },
    gauges: { ready: 1, members: 2, keys: 6, incomingConnections: 1, outgoingConnections: 0 },
  });
  expect(nodes.get(4)!.metrics().gauges).toMatchObject({ ready: 0, outgoingConnections: 0 });
});

test("metrics agree with the status, and do not walk the store", async () => {
  const node = await start({ join: [(await start()).address] });
  expect(node.metrics().gauges.ready).toBe(0);
  await node.ready();
  const { infos, server } = node.status();
  const { store } = (node as RealNode).platform.gossip;
  const walks = (["held", "infos", "peek"] as const).map((name) => vi.spyOn(store, name));
  const { counters, gauges } = node.metrics();
  for (const walk of walks) expect(walk).not.toHaveBeenCalled();
  for (const name of ["bytesSent", "bytesReceived", "infosSent", "infosReceived"] as const)
    expect(counters[name]).toBe(Number(server.metrics[name]));
  expect(gauges).toMatchObject({ infos: Object.keys(infos).length, outgoingConnections: 1 });
});

test("routine hang-ups are neither warnings nor a reason for not being ready", async () => {
  const log = vi.fn();
  const server = (await start({ mayFound: false, log })) as unknown as RealNode;
  server.platform.dial(server.address);
  const reason = (text: string) => expect.objectContaining({ reason: text });
  await vi.waitFor(() => expect(log).toHaveBeenCalledWith("info", "hung-up", reason("loopback")), 30_000);
  await expect(server.ready({ timeout: 1 })).rejects.toThrow("no cluster has been found, and mayFound is false");

  const client = await start({ join: [server.address] });
  const link = await vi.waitUntil(
    () => [...server.platform.gossip.extension!.links].find(({ peerId }) => peerId === client.id),
    30_000,
  );
  link.hangUp("pruned");
  expect(log).toHaveBeenCalledWith("info", "stream ended", reason("pruned"));
});

test("node:events hears a node join, and leave at the end of its `await using` block", async () => {
  const first = await start();
  const [joined, leaves, removed] = [once(first, "join"), on(first, "leave"), vi.fn()];
  first.on("join", removed);
  first.removeListener("join", removed);
  {
    await using second = await start({ join: [first.address] });
    expect(await joined).toMatchObject([{ id: second.id }]);
  }
  expect((await leaves.next()).value[1]).toBe("left");
  expect(removed).not.toHaveBeenCalled();
});

test("a node is an EventTarget, and an error is a warning again once its listeners have gone", async () => {
  const node = (await start()) as RealNode;
  const unhandled = vi.spyOn(node.platform, "unhandled").mockReturnValue();
  const [heard, removed, first, second] = [vi.fn(), vi.fn(), new Error("first"), new Error("second")];
  node.addEventListener("error", heard, { once: true });
  node.addEventListener("error", removed);
  node.removeEventListener("error", removed);
  for (const error of [first, second]) node.listeners.report(error);
  expect(heard.mock.calls.map(([{ detail }]) => detail)).toEqual([[first]]);
  expect([removed.mock.calls, unhandled.mock.calls]).toEqual([[], [[second, false]]]);
});

test("ready rejects with the reason of its signal, and leaves no listener on it", async () => {
  const node = await start({ join: [`127.0.0.1:${await freePort()}`] });
  const controller = new AbortController();
  const { signal } = controller;
  await (await start()).ready({ signal });
  await expect(node.ready({ signal, timeout: 1 })).rejects.toThrow("not ready after 1 ms");
  expect(getEventListeners(signal, "abort")).toEqual([]);
  const waiting = node.ready({ signal });
  controller.abort("enough");
  await expect(waiting).rejects.toBe("enough");
  await expect(node.ready({ signal })).rejects.toBe("enough");
  await expect(node.ready({ signal: controller as never })).rejects.toThrow("signal: expected an AbortSignal");
});

test.each([
  [{ since: new Date(0) }, 'a Date at "since", which is read back as a string'],
  [{ token: Buffer.from("ab") }, 'a Buffer at "token", which is read back as a plain object'],
  [[1, undefined], 'undefined at "1", which is read back as null'],
])("a node warns once that JSON converts %o", async (value, what) => {
  const log = vi.fn();
  const node = await start({ log });
  node.addInfo("plain", { list: [null], absent: undefined });
  for (const key of ["a", "b"]) node.addInfo(key, value);
  expect(log.mock.calls).toEqual([["warning", `the value of "a" has ${what}`, undefined]]);
});

test("a node that stays unready says why in a process warning", async ({ onTestFinished }) => {
  const join = [`127.0.0.1:${await freePort()}`];
  const warn = vi.spyOn(process, "emitWarning").mockReturnValue();
  vi.useFakeTimers({ toFake: ["setTimeout", "clearTimeout"] });
  await start({ join, failureTimeout: "12 s" });
  onTestFinished(() => {
    vi.useRealTimers();
    warn.mockRestore();
  });
  await vi.advanceTimersByTimeAsync(12_000);
  expect(warn).toHaveBeenCalledExactlyOnceWith(expect.stringContaining(`not ready yet: ${join}`), "GossipWarning");
});
