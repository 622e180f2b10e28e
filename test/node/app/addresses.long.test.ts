import { execFile } from "node:child_process";
import { lookup } from "node:dns/promises";
import { networkInterfaces } from "node:os";
import { fileURLToPath } from "node:url";
import { promisify } from "node:util";
import { expect, test } from "vitest";
import type { StartOptions } from "../../../src/node/index.ts";
import { freePort } from "../../free-port.ts";
import { start } from "./proxy.ts";

const hasIpv6 = Object.values(networkInterfaces()).some((all) => all?.some(({ address }) => address === "::1"));

async function inWorkers(options: StartOptions, signal: AbortSignal) {
  const script = fileURLToPath(new URL("cluster-workers.mjs", import.meta.url));
  const { stdout, stderr } = await promisify(execFile)(process.execPath, [script, JSON.stringify(options)], { signal });
  return {
    ids: new Set(JSON.parse(stdout)).size,
    warnings: stderr.match(/GossipWarning: port \d+ is in use/g)?.length,
  };
}

test("each worker of node:cluster has a node of its own", async ({ signal }) => {
  expect(await inWorkers({ join: [(await start()).address] }, signal)).toEqual({ ids: 3 });
});

test("workers that ask for the same port move to free ones, with a warning", async ({ signal }) => {
  const listen = `127.0.0.1:${await freePort()}`;
  expect(await inWorkers({ listen, advertise: listen }, signal)).toEqual({ ids: 3, warnings: 2 });
});

test("a node that listens on a host name finds its IP address in the join list", async () => {
  const [port, { address }] = [await freePort(), await lookup("localhost")];
  const node = await start({ listen: `localhost:${port}`, join: [`${address}:${port}`] });
  await node.ready();
  expect(node.address).toBe(`localhost:${port}`);
});

test.runIf(hasIpv6).each([
  ["::1", "::1"],
  ["[::1]", "[0:0:0:0:0:0:0:1]"],
  ["0:0:0:0:0:0:0:0001", "[::1]"],
  ["[::1]", "0:0:0:0:0:0:0:1"],
  ["127.0.0.1", "[::ffff:127.0.0.1]"],
  ["[::ffff:7f00:1]", "127.0.0.1"],
])("a node on %s founds a cluster at %s, which another joins", async (host, spelling) => {
  const port = await freePort();
  const join = [`${spelling}:${port}`];
  const first = await start({ listen: `${host}:${port}`, join });
  await first.ready();
  const second = await start({ listen: `${host}:0`, join });
  await second.ready();
  expect(second.members().map(({ address }) => address)).toContain(first.address);
});

test.each(["::1", "fd00::7946", "1:2:3:4:5:6:7:8", ":::::1"])("%s is refused with an IPv6 example", async (listen) => {
  await expect(start({ listen })).rejects.toThrow("listen: expected HOST:PORT, such as [::1]:7946");
});
