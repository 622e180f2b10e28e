// For node:test and the built package, so that each supported version of Node.js can run it (test/node-versions.sh).
import assert from "node:assert/strict";
import dgram from "node:dgram";
import { once } from "node:events";
import { existsSync } from "node:fs";
import net from "node:net";
import { join } from "node:path";
import { test } from "node:test";
import { fileURLToPath } from "node:url";
import { metricOf } from "gossipsim";
import { cases } from "./cases.mjs";
import { errorsOf, root, simulationOf, start } from "./support.mjs";
import "./services.mjs";

test("real and simulated sockets agree", async (t) => {
  const sim = await simulationOf(fileURLToPath(new URL("cases.mjs", import.meta.url)));
  for (const [name, real] of Object.entries(cases))
    await t.test(name, async () => assert.deepEqual(await sim.node(1)[name](), await real()));
  await sim.stop();
});

const writer = `import net from "node:net";
  import { setTimeout as sleep } from "node:timers/promises";
  export default () => {
    const reads = [];
    let socket;
    net.createServer((peer) => peer.on("error", () => {}).on("data", (data) => reads.push(data.length))).listen(1);
    net.createServer((peer) => peer.pipe(peer)).listen(2);
    return {
      dial: (port, noDelay) => new Promise((done) => { socket = net.connect(port, "node-1", done).setNoDelay(noDelay); }),
      async write(count, size, pause) {
        for (let n = 0; n < count; n++) { socket.write(Buffer.alloc(size)); if (pause) await sleep(pause); }
      },
      async ask(count) {
        const began = performance.now();
        for (let n = 0; n < count; n++) await new Promise((done) => socket.once("data", done).write("?"));
        return performance.now() - began;
      },
      reads: () => reads,
    };
  };`;

async function readsOf(noDelay, act) {
  const sim = await start(writer);
  await sim.node(2).dial(1, noDelay);
  await sim.advance("1 s");
  await act(sim, sim.node(2));
  await sim.advance("5 s");
  const reads = await sim.node(1).reads();
  await sim.stop();
  return reads;
}

test("small writes wait for Nagle's algorithm, or with setNoDelay for a window of ten segments", async () => {
  assert.deepEqual(await readsOf(false, (_, node) => node.write(30, 1)), [1, 29]);
  assert.deepEqual(await readsOf(true, (_, node) => node.write(30, 1)), [10, 20]);
});

test("Nagle's algorithm does not delay a request after a reply, which carries the acknowledgement", async () => {
  const sim = await start(writer);
  await sim.node(2).dial(2, false);
  assert.equal(Math.round((await sim.node(2).ask(10)) / 10), 10);
  await sim.stop();
});

test("what piled up for a paused or cut-off reader arrives in one read", async () => {
  for (const fault of [{ pause: 1 }, { partition: [[1], [2]] }])
    for (const noDelay of [false, true]) {
      const write = (sim, node) => sim.fault({ ...fault, for: "1 s" }).then(() => node.write(5, 1000, 50));
      assert.deepEqual(await readsOf(noDelay, write), [5000]);
    }
});

test("what a process wrote before it stopped arrives", async () => {
  const reads = await readsOf(false, async (sim, node) => {
    await node.write(3, 20_000);
    await sim.advance("1 ms");
    await sim.fault({ stop: 2 });
  });
  assert.equal(
    reads.reduce((sum, bytes) => sum + bytes),
    60_000,
  );
});

test("each life has its own modules, however they are loaded", async () => {
  const sim = await start(
    `import { createRequire } from "node:module";
     import { next } from "modern";
     import compiled from "old";
     const require = createRequire(import.meta.url);
     export default () => ({ count: async () => [next(), compiled.default(), require("old").default(), await compiled.later(), (await import("./own.ts")).word] });`,
    {
      "own.ts": `import os = require("os"); const o = { import(a: string) { return a; } }; export const word: string = o.import("require exports import(") + os.hostname();`,
      "node_modules/modern/package.json": '{ "type": "module", "exports": { "import": "./a.js" } }',
      "node_modules/modern/a.js":
        "let n = await new Promise((r) => setTimeout(r, 5, 0)); export const next = () => ++n;",
      "node_modules/old/index.js": `try { require("./fast.node"); } catch {} var n = 07 + require("./one.mjs"); exports.__esModule = true; exports.default = () => ++n; exports.later = async () => (await import("modern")).next();`,
      "node_modules/old/one.mjs": 'const one = 1; export { one as "module.exports" };',
      "node_modules/old/fast.node": "",
    },
  );
  const fresh = (id) => [1, 9, 10, 2, `require exports import(node-${id}`];
  assert.deepEqual([await sim.node(1).count(), await sim.node(2).count()], [fresh(1), fresh(2)]);
  await sim.restart(1);
  assert.deepEqual(await sim.node(1).count(), fresh(1));
  await sim.stop();
});

test("each life has its own global variables", async () => {
  const sim = await start(`const key = Symbol.for("pool");
    export default (host) => {
      const name = host.id + "." + host.life;
      if (!(key in globalThis)) Object.defineProperty(globalThis, key, { value: name });
      global.single ??= name;
      if (name === "1.1") Object.assign(globalThis, { btoa: () => "own", extra: 1, Reflect, Object });
      return { read: () => [global[key], single, btoa("a"), typeof extra, Object.keys(global).includes("extra")] };
    };`);
  assert.deepEqual(await sim.node(1).read(), ["1.1", "1.1", "own", "number", true]);
  assert.deepEqual(await sim.node(2).read(), ["2.1", "2.1", "YQ==", "undefined", false]);
  await sim.restart(1);
  assert.deepEqual(await sim.node(1).read(), ["1.2", "1.2", "YQ==", "undefined", false]);
  await sim.stop();
});

test("calls keep Buffers, and their errors have the line of the test", async () => {
  const sim = await start("export default () => ({ echo: (value) => value, leak: () => () => {} });");
  const value = { plain: Uint8Array.of(1), map: new Map([["a", [Buffer.from("b")]]]) };
  assert.deepEqual(await sim.node(1).echo(value), value);
  await assert.rejects(async () => await sim.node(1).leak(), {
    message: /^leak: .*no functions/,
    stack: /runtime.mjs/,
  });
  await sim.stop();
});

test("a package may have a cycle and an unused TLS socket, and is named when it is refused", async () => {
  const sim = await start('import { go } from "client";\nexport default () => ({ go: () => go() });', {
    "node_modules/client/index.js": `import stream from "stream"; import { socket } from "./b.js";
      export function go() { socket.renegotiate({}); }
      export function dummy() { return new stream.PassThrough(); }
      export class Old {} // export function Old() {}`,
    "node_modules/client/b.js": `import tls from "tls"; import { dummy } from "./index.js";
      export const socket = new tls.TLSSocket(dummy());`,
  });
  await sim.advance("1 s");
  await assert.rejects(sim.node(1).go(), /node.mjs:2 \(in client.index.js:2\): node 1 at 1 s: TLS/);
});

const talker = `import net from "node:net"; import crypto from "node:crypto"; import { once } from "node:events";
  export default (host) => {
    let received = 0;
    net.createServer((socket) => socket.on("error", () => {}).on("data", (data) => { received += data.length; host.deliver(data); })).listen(80);
    const dial = () => net.connect({ port: 80, host: "node-" + (3 - host.id), keepAlive: true, keepAliveInitialDelay: 2000 });
    return {
      watch: () => once(dial(), "close"),
      publish: (key, value) => void dial().end(value),
      bomb: () => new Promise((resolve) => setTimeout(resolve, 1000)).then(() => process.exit(1)),
      received: () => received,
      draw: () => [Math.random(), crypto.randomUUID(), crypto.getRandomValues(new Uint32Array(1))[0], crypto.randomInt(1e9)],
      date: () => new Date().toISOString(),
    };
  };`;

test("faults reach sockets with Node's error codes, and a crashed process never runs again", async () => {
  const sim = await start(talker);
  await sim.advance("1 s");
  const during = (fault, ...expectations) =>
    Promise.all([...expectations, sim.advance("500 ms").then(() => sim.fault(fault))]);
  await during(
    { crash: 2 },
    assert.rejects(sim.node(1).watch(), { code: "ECONNRESET" }),
    assert.rejects(sim.node(2).bomb(), /went down/),
  );
  await assert.rejects(sim.node(1).watch(), { message: "connect ECONNREFUSED 127.1.0.2:80" });
  await sim.restart(2);
  await during({ stop: 2 }, sim.node(1).watch());
  await sim.restart(2);
  await during({ powerOff: 2 }, assert.rejects(sim.node(1).watch(), { code: "ETIMEDOUT" }));
  await sim.restart(2);
  await sim.node(1).publish("a", "hello");
  await sim.fault({ degrade: { nodes: 1, loss: "5 %", rate: "10 Mbit/s" } });
  await sim.node(1).publish("b", "x".repeat(2e6));
  await sim.until(async () => (await sim.node(2).received()) === 2e6 + 5, { interval: "1 s" });
  await sim.fault({ clock: { node: 1, offset: "1 h" } });
  assert.match(await sim.node(1).date(), /^2025-01-01T01:0/);
  await assert.rejects(
    sim.node(1).date(() => {}),
    /no functions/,
  );
  const run = await sim.stop();
  assert.deepEqual([metricOf(run, "bytes.total"), metricOf(run, "dissemination.complete")], [2e6 + 5, 1]);
});

test("randomness follows the seed, in simulations that run at once", async () => {
  const [a, b, c] = await Promise.all([1, 1, 2].map(async (seed) => (await start(talker, {}, seed)).node(1).draw()));
  assert.deepEqual(a, b);
  assert.ok(a.every((value, index) => value !== c[index]));
});

test("what cannot be simulated is refused by name, and the test's own servers hear nothing", async (t) => {
  let heard = 0;
  const tcp = net.createServer((socket) => socket.destroy(void heard++)).listen(0, "127.0.0.1");
  const udp = dgram.createSocket("udp4", () => heard++).bind(0, "127.0.0.1");
  t.after(() => [tcp.close(), udp.close()]);
  await Promise.all([once(tcp, "listening"), once(udp, "listening")]);
  const [{ port }, file] = [tcp.address(), JSON.stringify(join(root, "written"))];
  const attempts = {
    "a Unix socket": `require("tls").connect({ path: ${file} })`,
    "a native TCP handle": `new (process.binding("tcp_wrap").TCP)(0).connect({}, "127.0.0.1", ${port})`,
    "a DNS query": `const r = new (require("dns").Resolver)(); r.setServers(["127.0.0.1:${udp.address().port}"]); r.resolve4("a.test", () => {})`,
    "a child process": `require("child_process").execFile(process.execPath, ["-v"])`,
    "a native add-on": `require("./a.node")`,
    "writing a file": `require("fs/promises").writeFile(${file}, "")`,
    "a MessageChannel": "new MessageChannel().port1.postMessage(1)",
  };
  const refusals = await errorsOf(
    Object.values(attempts).map((code) => `try { ${code}; } catch {}`),
    { "a.node": "" },
  );
  for (const [index, name] of Object.keys(attempts).entries())
    assert.match(
      refusals[index].message,
      new RegExp(`node.mjs:2: node ${index + 1} at .*: ${name}.* cannot be simulated`),
    );
  const [address, udpPort] = [`127.0.0.1:${port}`, udp.address().port];
  const dials = [
    `require("http").get("http://${address}")`,
    `require("https").get("https://${address}")`,
    `require("tls").connect(${port}, "127.0.0.1")`,
    `require("tls").connect({ socket: require("net").connect(${port}, "127.0.0.1") })`,
    `new (require("tls").TLSSocket)().connect(${port}, "127.0.0.1")`,
    `require("http2").connect("http://${address}")`,
    `require("http2").connect("https://${address}")`,
  ].map((code) => `await require("events").once(${code}, "never")`);
  const fetches = ["http", "https"].map(
    (scheme) => `await fetch("${scheme}://${address}").catch((e) => { throw e.cause; })`,
  );
  const wait = "await new Promise((done) => setTimeout(done, 3000))";
  const [text, members, , , ...refused] = await errorsOf([
    `const r = new (require("dns").promises.Resolver)(); r.setServers(["127.0.0.1:${udpPort}"]); await r.resolveTxt("a.test")`,
    `const node = await require("gossipsim/gossip").Gossip.start({ listen: "127.0.0.1:0", join: ["${address}"] }); ${wait}; return node.members().length`,
    `require("dgram").createSocket("udp4").send("x", ${udpPort}, "127.0.0.1")`,
    `if (globalThis.WebSocket) new WebSocket("ws://${address}"); ${wait}`,
    ...dials,
    ...fetches,
  ]);
  assert.deepEqual([text.code, members], ["ENODATA", 1]);
  assert.deepEqual(
    refused.map(({ code }) => code),
    refused.map(() => "ECONNREFUSED"),
  );
  assert.deepEqual([heard, existsSync(JSON.parse(file))], [0, false]);
});

test("uncaught errors and a start that never settles name their line", async () => {
  const failing = await start("export default () => {\n setTimeout(async () => null.a, 1000); };");
  await assert.rejects(failing.advance("5 s"), /node.mjs:2: node \d at 1.*TypeError/);
  const stuck = await start("\n\nexport default () => new Promise(() => {});");
  await stuck.advance("5 s");
  await stuck.writePage(join(root, "stuck.html"));
  await assert.rejects(stuck.stop(), /node.mjs:3: .*the start never settled/);
});
