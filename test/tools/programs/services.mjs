// The part of runtime.mjs that covers what a service needs beyond plain sockets.

import assert from "node:assert/strict";
import { fork } from "node:child_process";
import { once } from "node:events";
import { existsSync, mkdtempSync, readdirSync, readFileSync, writeFileSync } from "node:fs";
import { createRequire } from "node:module";
import { join } from "node:path";
import { test } from "node:test";
import tls from "node:tls";
import { fileURLToPath } from "node:url";
import { loadScenario, Simulation } from "gossipsim";
import { handshakes } from "./cases.mjs";
import { errorsOf, root, simulationOf, start, written } from "./support.mjs";

const here = (name) => fileURLToPath(new URL(name, import.meta.url));
const casesModule = `require(${JSON.stringify(here("cases.mjs"))})`;

async function assertErrors(expected, others) {
  const errors = await errorsOf(
    expected.map(([code]) => code),
    others,
  );
  for (const [index, [, pattern]] of expected.entries()) assert.match(String(errors[index]), pattern);
}

test("full and resumed TLS handshakes repeat, within 5 % of real ones", async (t) => {
  const sim = await simulationOf(here("cases.mjs"));
  for (const maxVersion of ["TLSv1.2", "TLSv1.3"])
    for (const [curve, requestCert] of [
      ["P-256", false],
      ["P-384", true],
    ]) {
      const values = [curve, { maxVersion, requestCert }];
      const [real, ours] = [await handshakes(...values), await sim.node(1).handshakes(...values)];
      t.diagnostic(JSON.stringify({ values, real, ours }));
      for (const [index, { isResumed, bytes }] of real.entries()) {
        assert.equal(ours[index].isResumed, isResumed);
        assert.ok(Math.abs(ours[index].bytes / bytes - 1) < 0.05, `${ours[index].bytes} against ${bytes}`);
      }
      for (let round = 0; round < 4; round++) assert.deepEqual(await sim.node(1).handshakes(...values), ours);
    }
  await sim.stop();
});

test("TLS settings that do not repeat are refused by name", () => {
  const using = (curve, settings) => `await ${casesModule}.handshakes("${curve}", { ${settings} })`;
  return assertErrors([
    [using("P-256", "ticketKeys: Buffer.alloc(48)"), /TLS with ticketKeys cannot/],
    [using("P-256", 'minVersion: "TLSv1", maxVersion: "TLSv1.1", ciphers: "ALL@SECLEVEL=0"'), /TLSv1.1 cannot/],
    [using("P-256", 'ciphers: "TLS_AES_128_CCM_8_SHA256:ALL@SECLEVEL=0"'), /cipher TLS_AES_128_CCM_8_SHA256 cannot/],
    [using("secp256k1", 'maxVersion: "TLSv1.2", ecdhCurve: "secp256k1"'), /a secp256k1 key cannot/],
  ]);
});

test("an exception under TLS or HTTP/2 is not lost", () => {
  const serving = (code) => [
    `const o = ${casesModule}.credentials(), fail = () => { throw new Error("bug"); }; ${code}; await new Promise(() => {})`,
    /node.mjs:2: .*bug \(seed/,
  ];
  const request = 'require("http2").connect("http://localhost:1").request({ ":method": "PUT" })';
  return assertErrors([
    serving('require("tls").createServer(o, fail).listen(1); require("tls").connect(1, o)'),
    serving('require("https").createServer(o, fail).listen(1); require("https").get({ port: 1, ...o })'),
    serving(`require("http2").createServer((r) => r.on("data", fail)).listen(1); ${request}.end("a")`),
    serving(`require("http2").createServer().listen(1); ${request}.write("a", fail)`),
    serving(
      'require("http2").createServer().listen(1); require("http2").connect("http://localhost:1", (s) => s.ping(fail))',
    ),
    serving('require("tls").createServer(o).listen(1); require("tls").connect(1, o).write("a", fail)'),
  ]);
});

test("a real and a simulated process agree on files, SIGTERM, exit and restart", async () => {
  const [sim, dataDir] = [await simulationOf(here("service.mjs")), mkdtempSync(join(root, "real"))];
  const endings = [
    [(child) => child.kill("SIGTERM"), () => sim.fault({ stop: 1, drain: "1 s" })],
    [(child) => child.send("quit"), () => assert.rejects(sim.node(1).quit(), /went down/)],
    [(child) => child.kill("SIGKILL"), () => sim.crash(1)],
  ];
  for (const [index, [endReal, endSimulated]] of endings.entries()) {
    const child = fork(here("service.mjs"), ["real", dataDir, index + 1]);
    const [log] = await once(child, "message");
    await Promise.all([once(child, "exit"), endReal(child)]);
    assert.equal(await sim.node(1).log(), log);
    await endSimulated();
    await sim.advance("2 s");
    await assert.rejects(sim.node(1).log(), /is down/);
    await sim.restart(1);
  }
  await sim.fault({ stop: 2 });
  await sim.restart(2);
  assert.match(await sim.node(2).log(), /^\["start",1.*\n\["SIGTERM",15]\n\["start",2.*\n$/);
  await sim.stop();
});

test("a returned stop takes the place of SIGTERM, and channels and fetch are a node's own", async () => {
  const sim = await start(`export default (host) => {
    const [heard, channel] = [[], new BroadcastChannel("a")];
    if (host.id === 1) globalThis.fetch = function own() {};
    channel.onmessage = () => heard.push("channel");
    setInterval(() => channel.postMessage(1), 100);
    process.on("SIGTERM", () => heard.push("signal"));
    return { stop: () => new Promise(() => heard.push("stop")), heard: () => [fetch.name, ...heard] };
  };`);
  await sim.advance("2 s");
  await sim.fault({ stop: 1, drain: "5 s" });
  assert.deepEqual([await sim.node(1).heard(), await sim.node(2).heard()], [["own", "stop"], ["fetch"]]);
  await sim.stop();
});

test("writes outside a node's disk are refused, and disks are removed", async () => {
  const folder = mkdtempSync(join(root, "outside"));
  const file = JSON.stringify(join(folder, "kept"));
  writeFileSync(JSON.parse(file), "kept");
  const calls = [
    `rmSync(${file})`,
    `promises.open(${file}, "r+")`,
    `readFileSync(${file}, { encoding: "utf8", flag: "w+" })`,
    `renameSync(${file}, host.dataDir + "/a")`,
    `linkSync(${file}, host.dataDir + "/a")`,
    `symlinkSync(${file}, host.dataDir + "/a")`,
    `copyFileSync(${file}, ${file} + "2")`,
    `fchmodSync(require("fs").openSync(${file}), 0)`,
    'mkdirSync(host.dataDir + "0")',
    'writeFileSync(host.dataDir + "/../node-1/a", "")',
  ];
  const [dataDir, ...errors] = await errorsOf([
    "return host.dataDir",
    ...calls.map((call) => `await require("fs").${call}`),
  ]);
  for (const error of errors) assert.match(String(error), /(outside host.dataDir.*|symlinkSync) cannot be simulated/);
  assert.deepEqual([readdirSync(folder), readFileSync(JSON.parse(file), "utf8")], [["kept"], "kept"]);
  assert.deepEqual([dataDir.endsWith("node-1"), existsSync(join(dataDir, "../.."))], [true, false]);
});

test("SQLite stays on the disk, and a crash releases its locks", async () => {
  const open = 'new (process.getBuiltinModule("node:sqlite").DatabaseSync)';
  const sim = await start(`export default (host) => {
    const db = ${open}(host.dataDir + "/db");
    db.exec("create table if not exists t(n); insert into t values (1); begin exclusive; insert into t values (10)");
    return { sum: () => db.prepare("select sum(n) as n from t").get().n };
  };`);
  await sim.advance("1 s");
  await sim.restart(1);
  assert.deepEqual([await sim.node(1).sum(), await sim.node(2).sum()], [12, 11]);
  await sim.stop();
  const file = join(root, "outside.db");
  const uses = [
    `("${file}")`,
    `("").exec("attach '${file}' as a")`,
    `(":memory:").prepare("vacuum into '${file}'").run()`,
  ];
  await assertErrors(uses.map((use) => [open + use, /outside host.dataDir \(node:sqlite/]));
  assert.ok(!existsSync(file));
});

test("a failure has its cause and circumstances, and leaves the other nodes and the page", async () => {
  const source = `export default (host) => {
    if (host.id === 2) setTimeout(function elect() { throw Object.assign(new RangeError("two"), { code: "SPLIT", ids: [1, 2] }); }, 2000);
    return { read: () => host.id };
  };`;
  const sim = await start(source, {}, 17);
  const { code, node, time, seed, stack, cause } = await sim.advance("9 s").catch((error) => error);
  assert.deepEqual([code, node, time, seed], ["SPLIT", 2, sim.now, 17]);
  assert.deepEqual([cause instanceof RangeError, cause.message, cause.ids], [true, "two", [1, 2]]);
  assert.match(stack, /seed 17\)\n.*elect.*node.mjs:2:/);
  assert.equal(await sim.node(1).read(), 1);
  await assert.rejects(sim.node(2).read(), { code });
  await assert.rejects(sim.advance("1 s"), { code });
  await sim.writePage(join(root, "failed.html"));
  assert.deepEqual([existsSync(join(root, "failed.html")), sim.now], [true, time]);
  assert.match(readFileSync(join(root, "failed.html"), "utf8"), /ended with an error: .*node 2/);
  assert.equal(await sim.node(1).read(), 1);
  await sim.stop();
});

/** Runs a program in a real process until the test ends. Returns what its method `ask` gives. */
async function askReal(t, program, host = {}) {
  const child = fork(here("real-host.mjs"), [program, JSON.stringify(host)], { execArgv: ["--no-warnings"] });
  t.after(() => child.kill());
  return (await Promise.race([once(child, "message"), once(child, "exit")]))[0];
}

test("groups with their own programs and options talk as real processes with those options do", async (t) => {
  const [server, client] = Object.entries({
    server: `const server = net.createServer((socket) => socket.pipe(socket).write(who)).listen(port, host.address);
      await once(server, "listening"); return server.address().port;`,
    client: "return text(net.connect(port, host.seeds[0]).end(who));",
  }).map(([name, body]) =>
    written(
      `import net from "node:net"; import { once } from "node:events"; import { text } from "node:stream/consumers";
      import name from "./name.mjs";
      export default (host) => ({ async ask() { const { id, n, port } = host.options, who = JSON.stringify([name, id, n]); ${body} } });`,
      { "name.mjs": `export default "${name}";` },
    ),
  );
  const port = await askReal(t, server, { address: "127.0.0.1", options: { id: "a1", n: 1, port: 0 } });
  const real = await askReal(t, client, { seeds: ["127.0.0.1"], options: { id: "b2", n: 2, port } });
  const groups = [
    { name: "a", nodes: 1 },
    { name: "b", nodes: 1, protocol: { program: client, options: { n: 2 } } },
  ];
  const protocol = { program: server, options: { id: "{group}{node}", n: 1, port } };
  const sim = await simulationOf(server, 1, { protocol, cluster: { groups } });
  assert.deepEqual([await sim.node(1).ask(), await sim.node(2).ask()], [port, real]);
  assert.equal(real, '["server","a1",1]["client","b2",2]');
  await sim.stop();
});

/** The default export of each module, or its error as text: in a real process, and on simulated nodes. */
async function importedBothWays(t, names, files) {
  const source = `export default () => ({ ask: (names = ${JSON.stringify(names)}) =>
    Promise.all(names.map((name) => import(name).then((module) => module.default, String))) });`;
  const program = written(source, files);
  const [sim, ours] = [await simulationOf(program, 1, { cluster: { nodes: names.length } }), []];
  for (const [index, name] of names.entries())
    ours.push(
      await sim
        .node(index + 1)
        .ask([name])
        .then(([value]) => value, String),
    );
  await sim.stop();
  return { real: await askReal(t, program), ours };
}

test("TypeScript that is refused does not run in Node.js either", { skip: !process.features.typescript }, async (t) => {
  const files = {
    "./plain.mts": "namespace N { export type T = number; } export default (1 as N.T) satisfies number;",
    "./decorator.mts": "const d = () => {}; class A { @d f() {} }",
    "./accessor.mts": "class A { accessor a = 1; }",
    "./jsx.tsx": "export default <a />;",
    "./paths.mts": 'export { default } from "@app/plain";',
  };
  const { real, ours } = await importedBothWays(t, Object.keys(files), files);
  assert.deepEqual([real.shift(), ours.shift()], [1, 1]);
  for (const error of real) assert.match(error, /^SyntaxError|ERR_UNKNOWN_FILE_EXTENSION|ERR_MODULE_NOT_FOUND/);
  for (const error of ours) assert.match(error, /(compile the TypeScript|bundle the program) first/);
});

test("an add-on that works in a real process is refused by name, unless its package can do without", async (t) => {
  const require = createRequire(import.meta.url);
  require("snappy");
  const use = 'module.exports = require("./a.node").compressSync("a").toString("hex")';
  const binary = readFileSync(Object.keys(require.cache).find((file) => /snappy.*\.node$/.test(file)));
  const { real, ours } = await importedBothWays(t, ["fast/optional.js", "fast/needed.js", "./own.cjs"], {
    "node_modules/fast/optional.js": `try { ${use} } catch { module.exports = Buffer.of(1, 0, 97).toString("hex") }`,
    "node_modules/fast/needed.js": use,
    "node_modules/fast/a.node": binary,
    "own.cjs": use.replace("./", "fast/"),
  });
  assert.deepEqual(real, Array(3).fill(ours.shift()));
  for (const error of ours) assert.match(error, /a native add-on \(a.node\) cannot be simulated/);
});

test("TypeScript that needs a compiler, and a package that needs its add-on, say so", () =>
  assertErrors(
    [
      ['return (await import("./folder.ts")).v', /^1$/],
      ['await import("./decorated.ts")', /compile the TypeScript first/],
      ['await import("./accessor.ts")', /compile the TypeScript first/],
      [
        'await new Promise(() => setImmediate(() => require("fast")))',
        /add-on \(a.node\) cannot be simulated.*reinstall/,
      ],
    ],
    {
      "folder.ts": 'export { v } from "./lib";',
      "lib/index.ts": "export const v: number = 1;",
      "decorated.ts": "class A { @d f() {} }",
      "accessor.ts": "class A { accessor a = 1; }",
      "node_modules/fast/index.js": 'try { require("./a.node"); } catch { throw new Error("reinstall"); }',
      "node_modules/fast/a.node": "",
    },
  ));

test("the registry's real entry point is simulated through a restart, within its budget", async () => {
  const sim = await Simulation.start(loadScenario(here("../../../examples/service-registry/service.yaml")), {
    allowCode: true,
  });
  for (const [span, caches] of [
    ["9 s", 2],
    ["2 s", 1],
    ["8 s", 2],
  ]) {
    await sim.advance(span);
    assert.equal((await sim.node(1).lookup("cache")).length, caches);
  }
  assert.deepEqual(
    (await sim.report()).verdicts.map(({ met }) => met),
    [true],
  );
});

test("the real clock does not decide how many streams may be cancelled", () => {
  const code = `const http2 = require("http2"); http2.createServer().on("stream", (s) => s.respond()).listen(1);
    const session = http2.connect("http://localhost:1");
    for (let n = 0; n < 1500; n++) { const s = session.request(); await require("events").once(s, "response"); s.resume().close(8); }
    return "all"`;
  return assertErrors([[code, /^all$/]]);
});

test("state in built-in modules stays on its node, and errors name their cause", () => {
  const channel = 'require("diagnostics_channel").channel("a")';
  const dial = (
    first,
  ) => `const tls = require("tls"), o = ${casesModule}.credentials(); ${first}; tls.createServer(o).listen(1);
    await require("events").once(tls.connect(1, { servername: "node" }), "secureConnect"); return "trusted"`;
  return assertErrors(
    [
      ...[1, 2].map((id) => [
        `const ids = []; ${channel}.subscribe((list) => list.push(host.id)); ${channel}.publish(ids); return ids`,
        new RegExp(`^${id}$`),
      ]),
      ...(tls.setDefaultCACertificates
        ? [
            [dial("tls.setDefaultCACertificates([o.ca])"), /^trusted$/],
            [dial(""), /self.signed/],
          ]
        : []),
      ['process.loadEnvFile(import.meta.dirname + "/env"); return process.env.A', /^1$/],
      ['await import("node:absent")', /No such built-in module/],
      ['await new Promise(() => fetch("http://localhost:8000"))', /fetch failed: connect ECONNREFUSED/],
    ],
    { env: "A=1" },
  );
});
