import { existsSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { expect, test } from "vitest";
import { folderWith, gossipsim, repository } from "../../cli/support.ts";
import { addressOf, runNode } from "./node-process.ts";

const page = readFileSync(join(repository, "docs/cockroachdb.md"), "utf8");
const [commands = "", imports = ""] = [...page.matchAll(/^```sh\n([\s\S]*?)^```$/gm)].map(([, text]) => text);

/** Runs the lines of a block that call gossipsim, and looks for the files that others read. */
async function runAll(block: string, folder: string): Promise<string> {
  let last = "";
  for (const line of block.trimEnd().split("\n")) {
    const [program, name, ...args] = line.split(" ");
    if (program === "cat") expect(existsSync(join(folder, name ?? ""))).toBe(true);
    if (program !== "npx") continue;
    expect(name).toBe("gossipsim");
    const { code, out, err } = await gossipsim(folder, args);
    expect(code, `${line}\n${err}`).toBe(0);
    last = out;
  }
  return last;
}

test("the five commands of the guide work from running nodes to an answer", async () => {
  const founder = runNode("--preset", "cockroach-23.1", "--locality", "region=eu-west");
  const address = await addressOf(founder);
  for (const region of ["us-east", "ap-south"]) {
    const node = runNode("--join", address, "--preset", "cockroach-23.1", "--locality", `region=${region}`);
    await node.line("node id");
  }
  const folder = folderWith();
  const answer = await runAll(commands.replace("10.0.0.7:26257", address).replace("--for 60s", "--for 12s"), folder);
  expect(answer).toContain("cockroach-23.1 / cockroach-25.4");
  expect(answer).toContain("protocol.batchDelay: 0 s → 10 ms");
  expect(answer).toMatch(/^ {2}time +median update +30\.\d ms +40\.\d ms 1\.3×$/m);
});

test("its other suggested changes are valid", async () => {
  const scenario = [
    "name: prod",
    "duration: 60 s",
    "cluster: { nodes: 3 }",
    "network: { sites: { names: [eu-west, us-east, ap-south], latency: 30 ms } }",
    "workload: [{ use: { version: cockroach-23.1, rangeReplicas: 3 } }]",
  ];
  const folder = folderWith({ "prod.yaml": scenario.join("\n") });
  const changes = [...page.matchAll(/\| `--set '?(.*?)'?`/g)].map(([, change = ""]) => change);
  expect(changes.length).toBeGreaterThan(2);
  for (const change of changes) {
    const { code, err } = await gossipsim(folder, ["validate", "prod.yaml", "--set", change]);
    expect(code, err).toBe(0);
  }
});

test("a node's HTTP status is imported, with measured latencies", async () => {
  const founder = runNode("--http", "127.0.0.1:0", "--locality", "region=eu-west");
  const { address } = await founder.line("serving HTTP");
  await founder.line("node id");
  const status = await (await fetch(`http://${address}/_status/gossip/local`)).text();
  const [, matrix = ""] = /^```text\n(ms,[\s\S]*?)^```$/m.exec(page) ?? [];
  const folder = folderWith({ "gossip.json": status, "matrix.csv": matrix });
  expect(await runAll(imports, folder)).toContain("wrote prod.yaml");
});
