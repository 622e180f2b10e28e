// What only some versions of Node.js have, against stand-ins. services.mjs tests the real thing on each version.

import http2 from "node:http2";
import tls from "node:tls";
import { describe, expect, onTestFinished, test } from "vitest";
import { dataDirOf } from "../../../src/tools/programs/builtins/disk.ts";
import { separateModuleState } from "../../../src/tools/programs/builtins/install.ts";
import { confineSqlite } from "../../../src/tools/programs/builtins/sqlite.ts";
import { liftResetLimit, withDate } from "../../../src/tools/programs/native/http2.ts";
import { folderWith } from "../../cli/support.ts";
import { saveBuiltins } from "./patched-thread.ts";
import { loneLife } from "./rig.ts";

/** The code's result, or the message with which its process has failed. */
function inTurn(code: (life) => unknown, disks?: string): unknown {
  const { life, log } = loneLife(disks);
  life.turn(() => log.push(code(life)));
  return log.at(-1);
}

function sqlite() {
  class DatabaseSync {
    exec(): string {
      return "done";
    }
    loadExtension(): void {}
    createTagStore(): object {
      return { run: () => "done" };
    }
  }
  const module = { DatabaseSync, backup() {}, constants: 1 };
  confineSqlite(module);
  return { ...module, open: (...values) => new module.DatabaseSync(...values) };
}

describe.each([
  ["done", ["", ":memory:", "file::memory:", "file:a?mode=ro", "file:a?mode=memory", "DISK/a", "file:DISK/a"]],
  ["outside host.dataDir", ["a", "a:memory:", ":memory:a", "file:a?mode=ro&mode=rw", "file:DISK/../a"]],
  ["a shared SQLite database", ["file:DISK/a?cache=shared"]],
])("opening a database: %s", (expected, names) => {
  test.each(names)("%j", (name) => {
    const open = (life) => sqlite().open(name.replace("DISK", dataDirOf(life)));
    expect(inTurn((life) => open(life).exec(""), folderWith())).toContain(expected);
  });
});

test.each([
  ["done", ({ open }) => open("a", { readOnly: true }).exec("attach ':memory:' as a")],
  ["outside host.dataDir", ({ open }) => open("").exec("vacuum into 'a'")],
  ["a computed path", ({ open }) => open("").createTagStore().run`attach ${"a"} as a`],
  ["add-on (SQLite's loadExtension)", ({ open }) => open("").loadExtension()],
  ["use VACUUM INTO", ({ backup }) => backup()],
])("using a database: %s", (expected, use) => expect(inTurn(() => use(sqlite()), folderWith())).toContain(expected));

test("a process's end closes its databases, which may be closed already", () => {
  const release = (code) => (life) => {
    sqlite().open("").close = () => {
      throw Object.assign(new Error(code), { code });
    };
    return [...life.resources].map((close) => close()).length;
  };
  expect([inTurn(release("ERR_INVALID_STATE")), inTurn(release("OTHER"))]).toEqual([1, "OTHER"]);
});

test("default CAs are a process's own, and yield to an explicit one", () => {
  onTestFinished(saveBuiltins());
  Object.assign(tls, {
    setDefaultCACertificates() {},
    getCACertificates: (type) => type,
    createSecureContext: (options) => options,
  });
  separateModuleState();
  const read = () => [
    tls.getCACertificates(),
    tls.getCACertificates("system"),
    ...[undefined, { key: 1 }, { ca: "b" }].map((one) => tls.createSecureContext(one)),
  ];
  expect(inTurn(() => tls.setDefaultCACertificates(["a"]) ?? read())).toEqual([
    ["a"],
    "system",
    { ca: ["a"] },
    { key: 1, ca: ["a"] },
    { ca: "b" },
  ]);
  expect(inTurn(read)).toEqual(["default", "system", undefined, { key: 1 }, { ca: "b" }]);
});

test("HTTP/2's limit on resets is lifted, with or without options", () => {
  onTestFinished(saveBuiltins());
  http2.createServer = (...values) => values;
  liftResetLimit();
  const [listener, lifted] = [() => {}, { streamResetBurst: 1e9 }];
  expect(inTurn(() => [http2.createServer(listener), http2.createServer({ a: 1 }, listener)])).toMatchObject([
    [lifted, listener],
    [{ ...lifted, a: 1 }, listener],
  ]);
});

test("a list of raw headers gets a date unless one of its names is that", () => {
  expect([withDate(["a", "date"], "now"), withDate(["a", "1", "Date", "own"], "now")]).toEqual([
    ["a", "date", "date", "now"],
    ["a", "1", "Date", "own"],
  ]);
});
