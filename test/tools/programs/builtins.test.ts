import hooks from "node:async_hooks";
import children from "node:child_process";
import crypto from "node:crypto";
import diagnostics from "node:diagnostics_channel";
import { getEventListeners, once } from "node:events";
import fs from "node:fs";
import os from "node:os";
import perf from "node:perf_hooks";
import { text } from "node:stream/consumers";
import { pipeline } from "node:stream/promises";
import timers from "node:timers/promises";
import { promisify } from "node:util";
import threads from "node:worker_threads";
import zlib from "node:zlib";
import { describe, expect, onTestFinished, test, vi } from "vitest";
import { globalObjectOf } from "../../../src/tools/programs/builtins/global-object.ts";
import { lifeInTurn } from "../../../src/tools/programs/life.ts";
import { folderWith } from "../../cli/support.ts";
import { clusterWith, expectRefusal, onNode, outcomeOf, useRuntime } from "./cluster.ts";

const asInNode = useRuntime();
const sleep = (milliseconds: number) => timers.setTimeout(milliseconds);

/** In virtual microseconds. */
const timeOf = (wait: () => unknown) =>
  onNode(async () => {
    const began = process.hrtime.bigint();
    await wait();
    return Number(process.hrtime.bigint() - began) / 1000;
  });

describe("timers", () => {
  test.each([
    [2.9, 2],
    ["3", 3],
    [0, 1],
    [0.5, 1],
    [undefined, 1],
    [2 ** 31, 1],
  ])("a timeout of %s takes %d ms", async (given, taken) =>
    expect(await timeOf(() => new Promise((done) => setTimeout(done, given)))).toBe(taken * 1000),
  );

  test.each([
    ["an immediate", 1, () => new Promise((done) => setImmediate(done))],
    ["a promised immediate", 1, () => timers.setImmediate()],
    ["a yield", 1, () => timers.scheduler.yield()],
    ["a wait", 4000, () => timers.scheduler.wait(4)],
    ["a signal's timeout", 5000, () => once(AbortSignal.timeout(5), "abort")],
    ["a key derivation", 1, () => promisify(crypto.pbkdf2)("a", "b", 1, 8, "sha1")],
    ["scrypt", 1, () => promisify(crypto.scrypt)("a", "b", 8, { N: 2 })],
    ["hkdf", 1, () => promisify(crypto.hkdf)("sha1", "a", "b", "c", 8)],
    ["generating a key", 1, () => promisify(crypto.generateKey)("aes", { length: 128 })],
    ["generating and checking a prime", 2, () => promisify(crypto.generatePrime)(8).then(promisify(crypto.checkPrime))],
    ["a file operation", 1, () => fs.promises.stat(".")],
    ["compression", 1, () => promisify(zlib.gzip)("")],
  ])("%s takes %d µs", async (_, expected, wait) => expect(await timeOf(wait)).toBe(expected));

  test("a promised interval keeps its rhythm under a slow loop", async () => {
    const loop = async (count = 0) => {
      for await (const step of timers.setInterval(10, 1)) {
        count += step;
        if (count === 3) return;
        await sleep(4);
      }
    };
    expect(await timeOf(loop)).toBe(30_000);
  });

  asInNode("arguments, clearing, numbers and references", async () => {
    const log = [];
    const [a, b, c, d] = [..."abcd"].map((name) => setTimeout((word) => log.push(word), 1, name));
    log.push(Number(a) === +a, +a === +b, +a > 0, b.hasRef(), b.unref().hasRef(), b.ref().hasRef());
    clearTimeout(+a);
    clearTimeout(undefined);
    c[Symbol.dispose]();
    d.close().refresh();
    clearImmediate(setImmediate(() => log.push("immediate")));
    await new Promise((done) =>
      setInterval(function () {
        if (log.push("tick") === 10) done(clearInterval(this));
      }, 1),
    );
    return [log, await new Promise((done) => setImmediate(done, 7)), await outcomeOf(() => setTimeout("code"))];
  });

  asInNode("aborting a sleep", async () => {
    const [{ signal }, early] = [new AbortController(), AbortSignal.abort(new RangeError())];
    const aborted = (signal) =>
      timers.setTimeout(1e5, 0, { signal }).catch(({ name, code, cause }) => [name, code, cause.name]);
    const value = await timers.setTimeout(1, "value", { signal });
    const listeners = getEventListeners(signal, "abort").length;
    return [value, listeners, await aborted(early), await aborted(AbortSignal.timeout(1))];
  });

  asInNode("a store follows timers, and does not leak into older ones", async () => {
    const read = () => new Promise((done) => setTimeout(() => done(storage.getStore())));
    const older = read();
    const storage = new hooks.AsyncLocalStorage();
    return Promise.all([older, storage.run(1, read), storage.run(2, read)]).finally(() => storage.disable());
  });
});

describe("clocks and the machine", () => {
  test("clocks count from the run's or the process's start, and only the date follows a fault", async () => {
    const sim = clusterWith({
      faults: [
        { crash: 2, at: "1 s", restart: "1 s" },
        { clock: { node: 2, offset: "1 h" }, at: "3 s" },
      ],
    });
    await sim.advance("4500 ms");
    const read = () => ({
      dates: [new Date().toISOString(), Date().slice(16, 24), new Date(5).getTime(), new Date().constructor === Date],
      temporal: [
        ...["instant", "timeZoneId", "zonedDateTimeISO", "plainDateTimeISO"].map((name) => `${Temporal.Now[name]()}`),
        `${Temporal.Now.plainDateISO("America/New_York")} ${Temporal.Now.plainTimeISO("Asia/Tokyo")}`,
        Temporal.Now.instant().toLocaleString() === new Date().toLocaleString(),
      ],
      process: [performance.now(), process.uptime(), performance.timeOrigin, perf.performance.eventLoopUtilization()],
      machine: [os.uptime(), os.cpus()[0].times.idle, process.hrtime(), process.hrtime([1, 6e8]), process.pid],
    });
    expect(await sim.run(2, read)).toEqual({
      dates: ["2025-01-01T01:00:04.500Z", "01:00:04", 5, true],
      temporal: [
        ...["2025-01-01T01:00:04.5Z", "UTC", "2025-01-01T01:00:04.5+00:00[UTC]", "2025-01-01T01:00:04.5"],
        ...["2024-12-31 10:00:04.5", true],
      ],
      process: [2500, 2.5, Date.parse("2025-01-01T00:00:02Z"), { idle: 2500, active: 0, utilization: 0 }],
      // The second life of the second of two nodes is the fourth process.
      machine: [4.5, 4500, [4, 5e8], [2, 9e8], 1004],
    });
  });

  test("a node sees a machine of its own", async () => {
    const read = () => ({
      name: os.hostname(),
      cards: os.networkInterfaces(),
      load: [os.availableParallelism(), os.loadavg(), process.cpuUsage()],
      mebibytes: [os.totalmem(), os.freemem(), process.memoryUsage.rss(), process.memoryUsage().rss].map(
        (n) => n / 2 ** 20,
      ),
      start: [Object.keys(process.env), process.argv, threads.isMainThread, threads.parentPort],
    });
    const sim = clusterWith();
    await sim.run(1, () => Object.assign(process.env, { A: "1" }));
    expect(await sim.run(2, read)).toMatchObject({
      name: "node-2",
      cards: { lo: [{ address: "127.0.0.1", internal: true }], eth0: [{ cidr: "127.1.0.2/16", internal: false }] },
      load: [1, [0, 0, 0], { user: 0, system: 0 }],
      mebibytes: [4096, 2048, 64, 64],
      start: [[], ["node", "program"], true, null],
    });
  });

  test("a file of variables does not override those that are set", async () => {
    const folder = folderWith({ env: "A=file\nB=file" });
    const load = () => {
      process.env = { A: "set" };
      process.loadEnvFile(`${folder}/env`);
      return process.env;
    };
    expect(await onNode(load)).toEqual({ A: "set", B: "file" });
  });

  test("in any time zone, dates are as Node's own in UTC", async () => {
    const texts = `2025|2025-03|2025-03-09|2025-03-09T02:30|2025-03-09T02:30:01.5Z|2025-03-09T02:30:01.5-03:00|2025-03-09 02:30|2025-3-9|3/9/2025 2:30 pm|3/9/2025 2:30 pm +0100|Mar 9 2025|9 Mar 2025 10:00 EST|Mar 9 2025 10:00 (EST)|Sun, 09 Mar 2025 10:00:00 GMT+0200|-000001-01-01T00:00|nonsense|`;
    const read = () => [
      [
        ...texts.split("|").map((one) => new Date(one)),
        new Date(2025, 2),
        new Date(99, 2, 9, 23),
        new Date(new Date(7)),
      ].map((date) => [
        [+date, `${date}`, date.toDateString(), date.toTimeString()],
        [date.getTimezoneOffset(), date.getYear(), date.getDay(), date.getMinutes(), date.setHours(1, 2)],
      ]),
      new Date(0).toLocaleDateString("en-US"),
      new Date(0).toLocaleTimeString("en-US"),
      new Date(0).toLocaleString("en-US"),
      [undefined, { timeZone: "Asia/Tokyo" }].map((options) =>
        new Intl.DateTimeFormat("de", { ...options, hour: "numeric" }).format(0),
      ),
    ];
    onTestFinished(() => void vi.unstubAllEnvs());
    vi.stubEnv("TZ", "UTC");
    const expected = read();
    vi.stubEnv("TZ", "America/St_Johns");
    expect(await onNode(read)).toEqual(expected);
  });

  test("the locale is American English unless a supported one is given", async () => {
    class Own extends Intl.NumberFormat {}
    const read = () => [
      [undefined, "de", ["zz"]].map((locale) => (1234.5).toLocaleString(locale)),
      ["ä".localeCompare("z"), "ä".localeCompare("z", "sv"), "i".toLocaleUpperCase("tr"), new Own() instanceof Own],
      [undefined, "en"].map((locale) => Intl.Collator(locale).resolvedOptions().locale),
    ];
    expect(await onNode(read)).toEqual([
      ["1,234.5", "1.234,5", "1,234.5"],
      [-1, 1, "İ", true],
      ["en-US", "en"],
    ]);
  });
});

describe("performance", () => {
  asInNode("marks and measures are selected, sorted and cleared", async () => {
    const list = (entries) =>
      entries.filter(({ name }) => name.length === 1).map((one) => [one.name, one.startTime, one.duration, one.detail]);
    performance.mark("a", { startTime: 1 });
    performance.mark("b", { startTime: 9 });
    performance.mark("a", { startTime: 3 });
    performance.measure("a", { start: 4, duration: 2, detail: "d" });
    performance.measure("c", { end: "b", duration: 1 });
    const seen = [
      performance.getEntries(),
      performance.getEntriesByName("a"),
      performance.getEntriesByName("a", "mark"),
    ];
    seen.push([performance.measure("d", "a", "b"), performance.measure("e", undefined, "b")]);
    performance.clearMarks("a");
    seen.push(performance.getEntriesByType("measure"));
    performance.clearMeasures();
    seen.push(performance.getEntries());
    performance.clearMarks();
    return [seen.map(list), await outcomeOf(() => performance.measure("f", "b"))];
  });

  test("marks are a node's own and in virtual time, and the loop has no delay", async () => {
    await onNode(() => void performance.mark("other"));
    const measure = async () => {
      const delay = perf.monitorEventLoopDelay();
      await sleep(3);
      performance.mark("a");
      await sleep(7);
      const [since, all] = [performance.measure("b", "a"), performance.measure("c")];
      const { length } = performance.getEntries();
      return [since.duration, all.duration - performance.now(), length, delay.enable(), delay.disable()];
    };
    expect(await onNode(measure)).toEqual([expect.closeTo(7), 0, 3, true, true]);
  });
});

describe("cryptography", () => {
  test("every source of randomness follows the seed and the node", async () => {
    const draw = async () => [
      ...[Math.random(), crypto.randomUUID(), crypto.webcrypto.randomUUID(), crypto.randomInt(2 ** 40)],
      ...[
        crypto.pseudoRandomBytes(8),
        crypto.randomFillSync(Buffer.alloc(8)),
        crypto.randomBytes(8),
        await promisify(crypto.randomFill)(Buffer.alloc(8)),
        crypto.getRandomValues(new Uint32Array(2)),
      ],
      ...["ed25519", "x25519"].map((type) => crypto.generateKeyPairSync(type).privateKey.export({ format: "jwk" })),
    ];
    const sim = clusterWith();
    const first = await sim.run(1, draw);
    expect(await clusterWith().run(1, draw)).toEqual(first);
    for (const other of [await sim.run(1, draw), await sim.run(2, draw), await clusterWith({}, {}, 2).run(1, draw)])
      for (const [index, value] of first.entries()) expect(other[index]).not.toEqual(value);
    expect(first[1]).toMatch(/^\w{8}-\w{4}-4\w{3}-[89ab]\w{3}-\w{12}$/);
  });

  asInNode("which elements are filled, and the range of integers", async () => {
    const filled = (target, ...range) =>
      Array.from(new BigUint64Array(crypto.randomFillSync(target, ...range).buffer ?? target), Boolean);
    const values = (...range) => new Set(Array.from({ length: 99 }, () => crypto.randomInt(...range)));
    return [
      [[], [1], [1, 2]].map((range) => filled(new BigUint64Array(6).subarray(1, 5), ...range)),
      [filled(new ArrayBuffer(24), 8, 8), filled(new DataView(new ArrayBuffer(24)), 8)],
      [values(2), values(5, 8), await outcomeOf(() => values(3, 3)), await promisify(crypto.randomInt)(4, 5)],
    ];
  });

  asInNode("keys, signatures and derivations", async () => {
    const { publicKey, privateKey } = await promisify(crypto.generateKeyPair)("ed25519");
    const [data, der] = [Buffer.of(1), (type) => ({ type, format: "der" })];
    const encoded = crypto.generateKeyPairSync("x25519", {
      publicKeyEncoding: der("spki"),
      privateKeyEncoding: der("pkcs8"),
    });
    return [
      crypto.verify(null, data, publicKey, await promisify(crypto.sign)(null, data, privateKey)),
      Object.values(encoded).map((key) => key.subarray(0, -32)),
      crypto.generateKeyPairSync("ec", { namedCurve: "P-256" }).publicKey.asymmetricKeyType,
      await promisify(crypto.pbkdf2)("a", "b", 1, 8, "sha1"),
      Buffer.from(await crypto.subtle.digest("SHA-256", data)),
      await outcomeOf(() => crypto.subtle.digest("none", data)),
    ];
  });

  asInNode("WebAssembly and compression", async () => {
    const bytes = Buffer.from("0061736d01000000", "hex");
    const instance = await WebAssembly.instantiate(await WebAssembly.compile(bytes));
    const zipped = [await promisify(zlib.gzip)(bytes), await outcomeOf(() => promisify(zlib.gunzip)(bytes))];
    return [String(instance), Object.keys(await WebAssembly.instantiate(bytes)).sort(), zipped];
  });
});

describe("files", () => {
  const pathsOn =
    (host, folder = host?.dataDir ?? folderWith()) =>
    (name: string) =>
      `${folder}/${name}`;

  asInNode("callbacks and descriptors", async (host) => {
    const path = pathsOn(host)("a");
    const call = (name, ...values) =>
      new Promise((done) => fs[name](...values, (error, ...rest) => done(error?.code ?? rest)));
    const [fd] = await call("open", path, "w+");
    const seen = [await call("write", fd, "hello", 0), await call("writev", fd, [Buffer.from("!")], 5)];
    seen.push(
      await call("read", fd, { buffer: Buffer.alloc(4), offset: 1, position: 2 }),
      await call("read", fd, Buffer.alloc(3), null),
    );
    seen.push((await call("read", fd))[0], await call("readFile", path, "utf8"), await call("stat", `${path}b`));
    fs.closeSync(fd);
    return [seen, await new Promise((done) => fs.exists(path, done)), await promisify(fs.realpath.native)(".")];
  });

  asInNode("streams, iterables and handles", async (host) => {
    const [path, lines] = [pathsOn(host)("a"), []];
    await fs.promises.writeFile(path, ["61", "0a"], "hex");
    await fs.promises.appendFile(path, ["62"], { encoding: "hex" });
    const [writer, reader, unused] = await Promise.all([..."arr"].map((flag) => fs.promises.open(path, flag)));
    for (const data of [Buffer.from("c"), "d"]) await writer.appendFile(data);
    await pipeline(["e"], writer.createWriteStream());
    for await (const line of reader.readLines({ start: 1 })) lines.push(line);
    await unused[Symbol.asyncDispose]();
    const blob = await fs.openAsBlob(path, { type: "a/b" });
    const handles = [writer.fd, unused.fd, await unused.close()];
    return [lines, handles, await text(fs.createReadStream(path)), blob.size, blob.type];
  });

  asInNode("copying and listing folders", async (host) => {
    const [at, seen] = [pathsOn(host), []];
    const source = await fs.promises.mkdtemp(at("t"));
    for (const name of ["a.x", "b.y"]) fs.copyFileSync(import.meta.filename, `${source}/${name}`);
    fs.cpSync(source, at("all"), { recursive: true });
    await fs.promises.cp(source, at("some"), { recursive: true, filter: (path) => !path.endsWith(".y") });
    for await (const { name } of await fs.promises.opendir(at("some"))) seen.push(name);
    const folder = fs.opendirSync(at("some"));
    seen.push(await new Promise((done) => folder.read((_, { name }) => done(name))), await folder.close());
    return [seen, source.length - at("t").length, fs.readdirSync(at("all"))];
  });

  test.each(
    Object.entries({
      rm: (outside) => fs.promises.rm(outside),
      writeFile: (outside) => fs.writeFileSync(outside, "a"),
      appendFile: (outside) => fs.promises.appendFile(outside, "a"),
      truncate: (outside) => fs.truncateSync(outside),
      unlink: (outside) => promisify(fs.unlink)(outside),
      utimes: (outside) => fs.utimesSync(outside, 1, 1),
      mkdir: (outside) => fs.mkdirSync(`${outside}b`),
      mkdtemp: (outside) => fs.mkdtempSync(outside),
      "open with a": (outside) => fs.promises.open(outside, "a"),
      "open with w": (outside) => fs.openSync(outside, "w"),
      "open with O_WRONLY": (outside) => fs.openSync(outside, fs.constants.O_WRONLY),
      "open with O_CREAT": (outside) => fs.openSync(outside, fs.constants.O_CREAT),
      "open with O_TRUNC": (outside) => fs.openSync(outside, fs.constants.O_TRUNC),
      "open with r+": (outside) => fs.openSync(outside, "r+"),
      "open with O_RDWR": (outside) => fs.openSync(outside, fs.constants.O_RDWR),
      "readFile with w+": (outside) => fs.readFileSync(outside, { flag: "w+" }),
      fchmod: (outside) => fs.fchmodSync(fs.openSync(outside), 0o600),
      "rename from": (outside, own) => fs.renameSync(outside, own),
      "rename to": (outside, own) => fs.renameSync(own, outside),
      link: (outside, own) => fs.linkSync(outside, own),
      copyFile: (outside, own) => fs.copyFileSync(own, outside),
      cp: (outside, own) => fs.cpSync(own, outside),
    }),
  )("outside the disk, %s is refused", (_, use) => {
    const folder = folderWith({ a: "" });
    return expectRefusal(({ dataDir }) => use(`${folder}/a`, `${dataDir}/a`), "outside host.dataDir");
  });

  test("a descriptor that is not the process's own is a bad one", async () => {
    const fd = fs.openSync(`${folderWith()}/a`, "w");
    const use = () => Promise.all([outcomeOf(() => fs.writeSync(fd, "")), outcomeOf(() => fs.closeSync(fd))]);
    expect(await onNode(use)).toEqual(["EBADF", "EBADF"]);
    fs.closeSync(fd);
  });

  test("no symbolic link gets onto a disk", async () => {
    const folder = folderWith({ a: "" });
    fs.symlinkSync("a", `${folder}/b`);
    await expectRefusal(({ dataDir }) => fs.symlinkSync("a", `${dataDir}/b`), "fs.symlinkSync cannot");
    await expectRefusal(({ dataDir }) => fs.cpSync(folder, dataDir, { recursive: true }), "copying a symbolic link");
  });

  test("a disk is one node's in one run, and survives a crash, which closes its files", async () => {
    const [sim, list] = [clusterWith(), ({ dataDir }) => fs.readdirSync(dataDir)];
    const fd = await sim.run(1, ({ dataDir }) => fs.openSync(`${dataDir}/a`, "w"));
    const { ino } = fs.fstatSync(fd);
    await sim.restart(1);
    expect(await outcomeOf(() => fs.fstatSync(fd).ino)).not.toBe(ino);
    expect([await sim.run(1, list), await sim.run(2, list), await clusterWith().run(1, list)]).toEqual([["a"], [], []]);
  });
});

describe("shared state", () => {
  const ownGlobal = () => globalObjectOf(lifeInTurn());

  test("global variables are a node's own, by property and by bare name", async () => {
    const key = Symbol("pool");
    const read = (own = ownGlobal()) => [
      own[key],
      globalThis.extra,
      "extra" in own,
      Reflect.ownKeys(own).includes("extra"),
      btoa("a"),
      own.atob("YQ=="),
    ];
    const write = () => {
      Object.assign(ownGlobal(), { btoa: () => "own", [key]: 1 });
      Object.defineProperties(ownGlobal().global, { extra: { value: 1, writable: true }, atob: { enumerable: false } });
      globalThis.extra++;
      return read();
    };
    expect(await onNode(write)).toEqual([1, 2, true, true, "own", "a"]);
    expect(await onNode(() => read())).toEqual([undefined, undefined, false, false, "YQ==", "a"]);
    expect(btoa("a")).toBe("YQ==");
  });

  test("the global object describes permanent and absent properties", async () => {
    const describeAll = () => {
      const own = Object.defineProperty(ownGlobal(), "fixed", { value: 1 });
      const descriptors = ["Infinity", "fixed", "absent"].map((name) => Object.getOwnPropertyDescriptor(own, name));
      return [String(own), descriptors];
    };
    const expected = [{ value: Infinity }, { configurable: false }, undefined];
    expect(await onNode(describeAll)).toMatchObject(["[object global]", expected]);
  });

  test("a diagnostics channel reaches the subscribers of the publishing node", async () => {
    const [sim, channel, heard] = [clusterWith(), diagnostics.channel(Symbol("test")), []];
    const subscriber = (value) => heard.push(value);
    for (const id of [1, 2]) await sim.run(id, () => channel.subscribe(subscriber));
    await sim.run(1, () => [channel.publish("a"), channel.unsubscribe(subscriber), channel.publish("b")]);
    await sim.run(2, () => channel.publish("c"));
    expect(heard).toEqual(["a", "c"]);
    expect(await onNode(() => outcomeOf(() => channel.subscribe(1)))).toBe("ERR_INVALID_ARG_TYPE");
  });

  asInNode("a broadcast channel, and a weak reference", async () => {
    const [a, b] = [new BroadcastChannel("a").unref(), new threads.BroadcastChannel("a").ref()];
    a.postMessage([1]);
    const [{ data }] = await once(b, "message");
    for (const channel of [a, b]) channel.close();
    return [new WeakRef(data).deref(), await outcomeOf(() => a.postMessage(1))];
  });

  // Without arguments, the real functions would do nothing but throw.
  test.each(
    Object.entries({
      "a child process (child_process.spawn)": () => children.spawn(),
      "a child process (child_process.execSync)": () => children.execSync(),
      "a child process (child_process.fork)": () => children.fork(),
      "Atomics.waitAsync": () => Atomics.waitAsync(),
      "fs.watchFile": () => fs.watchFile(),
      "a worker thread": () => new threads.Worker(),
      "a MessageChannel": () => new MessageChannel().port2.postMessage(),
      "a native add-on (process.dlopen)": () => process.dlopen(),
      "process.chdir": () => process.chdir(),
      "Atomics.wait": () => Atomics.wait(),
      "fs.watch": () => fs.watch(),
      "a signal to another process (process.kill)": () => process.kill(),
    }),
  )("%s is refused", (what, use) => expectRefusal(use, `${what} cannot be simulated (seed`));
});
