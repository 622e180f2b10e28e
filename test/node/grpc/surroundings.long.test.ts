import { spawn } from "node:child_process";
import { once } from "node:events";
import { createServer } from "node:http2";
import { Socket } from "node:net";
import { createInterface } from "node:readline";
import { afterEach, expect, onTestFinished, test, vi } from "vitest";
import { defaultClientOptions, RpcClient } from "../../../src/node/grpc/rpc-client.ts";
import { freeAddress } from "../../free-port.ts";
import { start } from "../app/proxy.ts";
import { serve, until } from "./support.ts";

afterEach(() => void vi.restoreAllMocks());

test("a client stops compressing for a server that only answers UNIMPLEMENTED", async () => {
  const server = createServer().on("stream", (stream, headers) => {
    const head = { ":status": 200, "content-type": "application/grpc" };
    stream.on("error", () => {});
    if (headers["grpc-encoding"]) return stream.resume().respond({ ...head, "grpc-status": 12 }, { endStream: true });
    stream.respond(head, { waitForTrailers: true });
    stream.on("wantTrailers", () => stream.sendTrailers({ "grpc-status": 0 })).pipe(stream);
  });
  const client = new RpcClient(await serve(server), defaultClientOptions, { connected() {}, disconnected() {} });
  onTestFinished(() => client.close());
  expect([...(await client.call("/Echo/Echo", Uint8Array.of(7), 600_000))]).toEqual([7]);
});

test.each(["EMFILE", "ENOBUFS", "EADDRNOTAVAIL"])("a seed whose dials fail with %s waits, then joins", async (code) => {
  const first = await start();
  first.addInfo("limit", 500);
  const listen = await freeAddress();
  const connect = vi.spyOn(Socket.prototype, "connect").mockImplementation(function (this: Socket) {
    setImmediate(() => this.destroy(Object.assign(new Error(code), { code, syscall: "connect" })));
    return Object.assign(this, { connecting: true });
  });
  const second = await start({ listen, join: [first.address, listen] });
  await until(() => second.status().problem?.includes(code) !== false);
  await expect(second.ready({ timeout: 200 })).rejects.toThrow(code);
  connect.mockRestore();
  await second.ready();
  expect(second.getInfo("limit")).toBe(500);
});

/** A node in a process of its own, whose clock is off by the milliseconds last written to its input. */
async function steppable(join: readonly string[]) {
  const code = `
    const { Gossip } = await import(${JSON.stringify(new URL("../../../dist/node/index.js", import.meta.url))});
    const node = await Gossip.start({ join: ${JSON.stringify(join)}, failureTimeout: "1.5 s", log() {} });
    const { now } = Date;
    process.stdin.on("data", (offset) => { Date.now = () => now() + Number(offset); });
    console.log(node.address);`;
  const child = spawn(process.execPath, ["--input-type=module", "-e", code], { stdio: ["pipe", "pipe", "inherit"] });
  onTestFinished(() => void child.kill());
  const [address] = await once(createInterface(child.stdout), "line");
  return { address: String(address), step: (offset: number) => child.stdin.write(String(offset)) };
}

test.each(["client", "server"])("a %s reports a neighbour's clock from its step until its correction", async (role) => {
  const events: string[] = [];
  const seed = role === "client" ? await steppable([]) : null;
  const join = seed === null ? [] : [seed.address];
  const node = await start({ join, failureTimeout: "1.5 s", log: (_, event) => events.push(event) });
  const peer = seed ?? (await steppable([node.address]));
  const problem = () => node.status().problem ?? "";
  await until(() => node.members().length === 2 && problem() === "");
  peer.step(-40_000);
  await expect.poll(problem).toContain(` s ahead of ${peer.address}`);
  peer.step(0);
  await expect.poll(problem).toBe("");
  node.addInfo("brief", 1, { ttl: "2 s" });
  peer.step(3000);
  await expect.poll(problem).toContain(` s behind ${peer.address}`);
  expect(events.filter((event) => event.startsWith("clocks differ: "))).toHaveLength(1);
});
