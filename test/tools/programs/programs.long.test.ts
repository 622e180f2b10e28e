import { mkdirSync, readdirSync, readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { expect, test } from "vitest";
import { loadScenario, simulate } from "../../../src/index.ts";
import { runKeys } from "../../../src/runner/jobs/run-key.ts";
import { folderWith, repository } from "../../cli/support.ts";
import { run } from "../../package/support.ts";
import { isRelease } from "../../tier.ts";

// A program needs a thread, and so the built package.
const command = (folder, line, variables = {}) =>
  run(folder, "node", [join(repository, "dist/bundle/gossipsim.js"), ...line.split(" ")], variables);
const scenario =
  "{ name: p, duration: 1 s, protocol: { program: ./node.cjs }, cluster: { nodes: 2 }, network: { sites: { latency: 1 ms } } }";

test("the runtime passes its suite under node:test", async () => {
  const { code, out } = await run(repository, "node", ["test/tools/programs/runtime.mjs"]);
  expect(code, out).toBe(0);
});

test("the template runs only with permission, and has no metrics that cannot be known", async () => {
  const folder = folderWith();
  await command(folder, "init --template program");
  expect(await command(folder, "run scenario.yaml")).toMatchObject({
    code: 2,
    err: expect.stringContaining("--allow-code"),
  });
  expect(await command(folder, "run scenario.yaml --allow-code --no-charts")).toMatchObject({ code: 0 });
  const [{ metrics }] = JSON.parse(readFileSync(join(folder, "reports/program/report.json"), "utf8")).runs;
  expect(metrics["dissemination.delivered"]).toBe(1);
  expect(Object.keys(metrics).filter((name) => /hops|infos|redundancy/.test(name))).toEqual([]);
  const { err } = await command(folder, "tune scenario.yaml --allow-code --minimize bytes.wire");
  expect(err).toContain("tune: { protocol.options.retryMs:");
});

test.each([
  ["UDP", 'require("dgram").createSocket("udp4").send(KEY, 9, "node-1")'],
  ["TLS", 'require("tls").connect(9, "node-1").on("error", () => {}).write(KEY)'],
])("verify finds randomness that changes no length, over %s", async (_, code) => {
  const send = code.replace("KEY", 'require("crypto").createECDH("prime256v1").generateKeys()');
  const folder = folderWith({ "p.yaml": scenario, "node.cjs": `module.exports = () => {\n${send} };` });
  expect(await command(folder, "verify p.yaml --allow-code")).toMatchObject({
    code: 1,
    out: expect.stringMatching(/node.cjs.*differ between two runs/),
  });
});

test("a Node.js that lacks an internal is refused", async () => {
  const folder = folderWith({
    "p.yaml": scenario,
    "node.cjs": "module.exports = () => {};",
    "other.cjs": 'delete require("net").Server.prototype._listen2;',
  });
  const other = { NODE_OPTIONS: "--require ./other.cjs" };
  const { code, err } = await command(folder, "run p.yaml --allow-code --no-charts --no-html", other);
  expect([code, err]).toEqual([2, expect.stringMatching(/programs cannot run on Node.js .*_listen2 is missing/)]);
});

test("the machine's time zone and locale do not reach a program", async () => {
  const values =
    'new Date(2025, 0, 2).getTime(), new Date(0).toLocaleString(), [1234.5].toLocaleString("zz"), "ä".localeCompare("z"), new Intl.ListFormat().format("ab")';
  const folder = folderWith({ "p.yaml": scenario, "node.cjs": `module.exports = () => console.log(${values});` });
  const real = await run(folder, "node", ["-e", 'require("./node.cjs")()'], { TZ: "UTC", LC_ALL: "en_US" });
  const { err } = await command(folder, "run p.yaml --allow-code --no-charts --no-html", {
    TZ: "Asia/Tokyo",
    LC_ALL: "sv_SE",
  });
  expect([real.code, err]).toEqual([0, expect.stringContaining(real.out)]);
});

test("a run's key follows every file that the program loads, and simulate refuses to block on it", async () => {
  const folder = folderWith({
    "p.yaml": scenario,
    "node.cjs": 'require("./own");',
    "own.js": 'require("a");',
  });
  for (const name of ["a", "b"]) {
    mkdirSync(join(folder, "node_modules", name), { recursive: true });
    writeFileSync(join(folder, "node_modules", name, "package.json"), '{ "dependencies": { "b": "1" } }');
  }
  const load = () => loadScenario(join(folder, "p.yaml"));
  const keys = [];
  for (const file of ["unused.js", "unused.json", "node_modules/b/index.js", "own.js"]) {
    writeFileSync(join(folder, file), 'require("a"); // changed');
    keys.push(await runKeys(load())(1));
  }
  expect(keys.map((key) => keys.indexOf(key))).toEqual([0, 0, 2, 3]);
  expect(() => simulate(load(), { allowCode: true })).toThrow("use simulateAll or Simulation");
});

test("explore reports a program's error by its line, without the simulator's stack", async () => {
  const folder = folderWith({ "p.yaml": scenario, "node.cjs": 'module.exports = () => {\nthrow new Error("bug"); };' });
  const line = "explore p.yaml --allow-code --metric bytes.wire --runs 1 --shrink 0 --jobs 1 --no-charts";
  expect(await command(folder, line)).toMatchObject({
    code: 1,
    err: expect.stringMatching(/ended in an error.*: node.cjs:2: .*bug\n$/),
  });
});

test("the library over TLS runs in every kind of task, and leaves no disk behind", async () => {
  const folder = folderWith({
    "p.yaml": scenario.replace("{ name", "{ workload: [{ key: a, size: 9 B, from: 1, at: 999 ms }], name"),
    "s.yaml": "{ extends: p.yaml, sweep: { cluster.nodes: [2, 3] } }",
    "node.pem": readFileSync(join(repository, "test/tools/programs/certs/P-256.pem"), "utf8"),
    "node.cjs": `const fs = require("fs"), pem = fs.readFileSync(__dirname + "/node.pem", "utf8");
      module.exports = async (host) => {
        fs.writeFileSync(host.dataDir + "/" + host.life, "", { flag: "wx" });
        const node = await require("gossipsim/gossip").Gossip.start({ listen: host.address + ":1", join: host.seeds.map((a) => a + ":1"),
          tls: { ca: pem, cert: pem, key: pem }, tlsServerName: "node" });
        node.subscribe("a", (_, value) => host.deliver(value));
        return { publish: (key, value) => node.addInfo(key, value) };
      };`,
  });
  const TMPDIR = folderWith();
  const costly = [
    "verify p.yaml",
    "explore p.yaml --metric bytes.wire --runs 1 --shrink 0 --no-charts",
    "sweep s.yaml --no-charts",
  ];
  for (const line of ["run p.yaml --no-charts --export events.jsonl", ...(isRelease ? costly : [])]) {
    const { code, out, err } = await command(folder, `${line} --allow-code`, { TMPDIR });
    expect(code, out + err).toBe(0);
    if (line.startsWith("run")) expect(out).toMatch(/delivered +100 %\n +time +update time .*\n +traffic +wire bytes /);
  }
  expect(readdirSync(TMPDIR).filter((name) => name.includes("disks"))).toEqual([]);
});

test("a run fails for a node that exits with an error, unless a fault restarts it", async () => {
  const folder = folderWith({
    "p.yaml": scenario,
    "q.yaml": "{ extends: p.yaml, name: q, faults: [{ crash: 2, at: 500 ms, restart: 1 ms }] }",
    "node.cjs": "module.exports = ({ id, life }) => {\nif (id === 2 && life === 1) process.exit(7); };",
  });
  const flags = "--allow-code --no-charts --no-html";
  expect((await command(folder, `run p.yaml ${flags}`)).err).toMatch(/node.cjs:2: node 2 .*exit\(7\), and no fault/);
  expect(await command(folder, `run q.yaml ${flags}`)).toMatchObject({ code: 0 });
});

test("each process has its own timer functions, and its state is read in its own turn", async () => {
  const folder = folderWith({
    "p.yaml": scenario,
    "node.cjs": `module.exports = (host) => {
      setTimeout.owner ??= host.id;
      host.state(() => require("timers").setTimeout.owner);
    };`,
  });
  const { out } = await command(folder, "run p.yaml --allow-code --no-charts --set expect.invariants=converge");
  expect(out).toContain("state is 1 on node 1; 2 on node 2");
});
