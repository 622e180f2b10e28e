import { cpSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { afterEach, beforeEach, expect, test, vi } from "vitest";
import { Simulation } from "../../../src/index.ts";
import type { App, StartOptions } from "../../../src/node/index.ts";
import { folderWith } from "../../cli/support.ts";
import { certificates, until } from "../grpc/support.ts";
import { crash } from "./clusters.ts";
import { start } from "./proxy.ts";

const certs = join(certificates, "dated");
const read = (name: string) => readFileSync(join(certs, name), "utf8");
const tlsOf = (name: string) => ({ ca: read("ca.crt"), key: read("node.key"), cert: read(`${name}.crt`) });
const expired = "the node's TLS certificate expired at 2021-01-01T00:00:00.000Z, so new connections will fail";
let warnings: string[];

beforeEach(() => {
  warnings = [];
  vi.spyOn(process, "emitWarning").mockImplementation((text) => void warnings.push(String(text)));
});
afterEach(() => void vi.restoreAllMocks());

/** Two nodes that have only ever dialled their seed, by its name. */
async function star(given: StartOptions) {
  const options = { cluster: "problems", failureTimeout: "2 s", ...given };
  const seed = await start(options);
  const joiner = { ...options, join: [seed.address.replace("127.0.0.1", "localhost")] };
  const nodes = [await start(joiner), await start(joiner)] as const;
  await Promise.all(nodes.map((node) => node.ready()));
  await until(() => nodes.every((node) => node.members().length === 3));
  return { seed, nodes };
}

test("ready nodes say that their certificates lack their addresses, until that is fixed", async () => {
  const { seed, nodes } = await star({ tls: tlsOf("name-only") });
  await seed.stop();
  const isReason = (text = "") => /cannot reach any peer: .*altnames.*tlsServerName/.test(text);
  await until(() => warnings.some(isReason) && nodes.every((node) => isReason(node.status().problem)));
  for (const node of nodes) node.setTls(tlsOf("node"));
  await until(() => nodes.every((node) => node.members().length === 2 && !("problem" in node.status())));
});

test("both sides say why when one has a certificate of another CA", async () => {
  const { seed, nodes } = await star({ tls: tlsOf("node") });
  nodes[0].setTls({ ca: read("ca.crt"), cert: read("../node.crt"), key: read("../node.key") });
  await seed.stop();
  await until(() => nodes.every((node) => /certificate|TLS/.test(node.status().problem ?? "")));
});

test("a node whose peers have all crashed says why it is alone", async () => {
  const { seed, nodes } = await star({});
  await Promise.all([seed, nodes[0]].map(crash));
  await until(() => warnings.some((text) => /cannot reach any peer: .*ECONNREFUSED/.test(text)));
  expect(nodes[1].status().problem).toContain("cannot reach any peer");
});

test("a node that is no seed says why it is alone after its seed's goodbye", async () => {
  const { seed, nodes } = await star({});
  await nodes[0].stop();
  await seed.stop();
  await until(() => warnings.some((text) => text.includes("cannot reach any peer")));
  expect(nodes[1].status().problem).toContain("cannot reach any peer");
});

test("ready() names the node's own expired certificate", async () => {
  const seed = await start({ tls: tlsOf("node") });
  const node = await start({ tls: tlsOf("expired"), join: [seed.address] });
  await expect(node.ready({ timeout: "200 ms" })).rejects.toThrow(expired);
});

test("an expired certificate is reported at the start and by setTls, and neither throws", async () => {
  const node = await start({ tls: tlsOf("expired") });
  await node.ready();
  expect([warnings, node.status().problem]).toEqual([[expired], expired]);
  node.setTls({ ...tlsOf("node"), ca: read("ca.crt") + read("expired.crt") });
  expect(node.status()).not.toHaveProperty("problem");
  node.setTls(tlsOf("expired"));
  node.setTls({ ...tlsOf("node"), ca: read("expired.crt") });
  expect(warnings).toEqual([expired, expired, expect.stringContaining("the CA's certificate expired")]);
});

test("an expired certificate is reported when it appears in certsDir", async () => {
  const certsDir = folderWith();
  cpSync(certs, certsDir, { recursive: true });
  await start({ certsDir });
  cpSync(join(certs, "expired.crt"), join(certsDir, "node.crt"));
  await until(() => warnings.includes(expired));
});

test.each([
  ["2121", "expired at 2120-01-01"],
  ["2019", "is not valid until 2020-01-01"],
])("in %s, a running node reports that its certificate %s", async (year, text) => {
  await start({ tls: tlsOf("node") });
  vi.spyOn(Date, "now").mockReturnValue(Date.parse(year));
  expect(await new Promise((resolve) => vi.mocked(process.emitWarning).mockImplementation(resolve))).toContain(text);
});

test("a timeout during the first download says how far it has come", async () => {
  const seen: { message: string; keys: number }[] = [];
  const app: App = (node, host) => {
    const value = () => Uint8Array.from({ length: 10_000 }, () => 256 * host.random());
    if (node.id === 1) for (let key = 0; key < 40; key++) node.addInfo(`k:${key}`, value());
    else
      node.ready({ timeout: "2 s" }).then(null, ({ message }) => seen.push({ message, keys: node.getInfos("").size }));
  };
  const sim = await Simulation.start(
    {
      cluster: {
        groups: [
          { name: "old", nodes: 1 },
          { name: "new", nodes: 1, startDelay: "6 s" },
        ],
      },
      network: { sites: { latency: "1 ms" } },
      faults: [{ at: "1 s", degrade: { nodes: 2, rate: "1 Mbit/s" } }],
    },
    { app },
  );
  await sim.advance("10 s");
  await sim.stop();
  expect(seen[0]?.message).toContain(`still downloading the cluster's values (${seen[0]?.keys} of 40 keys)`);
});
