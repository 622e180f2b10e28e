import { AsyncLocalStorage } from "node:async_hooks";
import { generateKeyPairSync, sign } from "node:crypto";
import { once } from "node:events";
import net from "node:net";
import { expect, test } from "vitest";
import { realImmediate, SharedLoop } from "../../../src/tools/programs/native/event-loop.ts";
import { makeNative } from "../../../src/tools/programs/native/stream.ts";
import { PaddingFilter, padSignatures, SessionCache, ticketSurplus } from "../../../src/tools/programs/native/tls.ts";
import { StreamHandle } from "../../../src/tools/programs/node-internals.ts";
import { errno } from "../../../src/tools/programs/sockets/ports.ts";

test("one process has the loop until its immediates are done, and other turns keep their order", async () => {
  const [loop, log] = [new SharedLoop(), []];
  const [a, b] = [0, 1].map(() => ({ continueTurn: (work) => work }));
  realImmediate(() => realImmediate(() => log.push("immediate")));
  loop.claim(a);
  expect([loop.mustWait(a), loop.mustWait(b)]).toEqual([false, true]);
  for (const name of ["b", "a"]) loop.whenFree(() => log.push(name));
  expect(loop.mustWait(a)).toBe(true);
  for (const _ of loop.finish()) await new Promise((resolve) => setTimeout(resolve));
  expect([log, loop.isPending()]).toEqual([["immediate", "b", "a"], false]);
});

class BlockedHandle extends StreamHandle {
  write(request, data) {
    Object.assign(this, { request, data });
    return "pending";
  }
  close(done) {
    done();
  }
}

test("a blocked write without a request returns one, and a read has the handle's context", () => {
  const [storage, stores] = [new AsyncLocalStorage(), []];
  const handle = storage.run("own", () => new BlockedHandle());
  expect([handle.writeUtf8String({}, "a"), handle.writeUtf8String(null, "a")]).toEqual([0, handle.request]);
  handle.consumer = () => stores.push(storage.getStore());
  handle.emitRead(errno.EOF);
  storage.disable();
  expect(stores).toEqual(["own"]);
});

test("a native stream passes on writes, reads and errors", async () => {
  const handle = new BlockedHandle();
  const socket = new net.Socket({ handle, manualStart: true });
  expect(makeNative(socket).isStreamBase).toBe(true);
  socket.write("out");
  handle.request.oncomplete(0);
  handle.emitRead(Buffer.from("in"));
  expect(`${handle.data} ${socket.read()} ${socket.writableLength}`).toBe("out in 0");
  handle.emitRead(errno.ECONNRESET);
  expect(await once(socket, "error")).toMatchObject([{ code: "ECONNRESET" }]);
});

test.each(["P-256", "P-384", "P-521"])("signatures on %s get one length, and arrive unchanged", (namedCurve) => {
  const { privateKey } = generateKeyPairSync("ec", { namedCurve });
  const record = (type, ...body) => [type, 3, 3, 0, body.length, ...body];
  const lengths = Array.from({ length: 8 }, () => {
    const signed = (zeros) => [...Buffer.alloc(zeros), ...sign("sha256", Buffer.of(), privateKey)];
    const flight = Buffer.of(
      ...record(22, 12, ...signed(11)),
      ...record(22, 15, ...signed(7)),
      ...record(23, ...signed(25)),
    );
    const [padded, padding] = [padSignatures(flight), new PaddingFilter()];
    expect(Buffer.concat([...padded].map((byte) => padding.filter(Buffer.of(byte))))).toEqual(flight);
    return padded.length;
  });
  expect(new Set(lengths).size).toBe(1);
});

test("a session is found by its id, and its ticket's length ignores the random age", () => {
  const id = Buffer.alloc(32, 7);
  const field = (tag, ...body) => [tag, body.length, ...body];
  const fixed = [
    ...field(2, 1),
    ...field(2, 3, 4),
    ...field(4, 0x13, 1),
    ...field(4, ...id),
    ...field(4, ...Buffer.alloc(7)),
  ];
  const [session, shorter] = [5, 1].map((bytes) =>
    Buffer.from(field(0x30, ...fixed, ...field(0xae, ...field(2, ...Buffer.alloc(bytes, 1))))),
  );
  expect(ticketSurplus(shorter)).toEqual(ticketSurplus(session));
  const cache = new SessionCache();
  cache.add({ session });
  const offered = (before, after) =>
    cache.offeredIn(Buffer.concat([Buffer.alloc(before), id, Buffer.alloc(after)]))?.session;
  expect([offered(44, 99), offered(99, 39), offered(99, 55)]).toEqual([session, session, session]);
  expect(offered(99, 99)).toBeUndefined();
});

test("only a record that may hold a signature up to 7 bytes short is padded", () => {
  const record = (type, length, ...start) => [type, 3, 3, 0, length, ...start, ...Buffer.alloc(length - start.length)];
  const added = (...records) => padSignatures(Buffer.from(records.flat())).length - records.flat().length;
  expect([64, 65, 71, 72, 73].map((signature) => added(record(23, 25 + signature)))).toEqual([0, 7, 1, 0, 0]);
  const [verify, exchange] = [record(22, 8 + 70, 15), record(22, 12 + 32 + 69, 12, 0, 0, 0, 3, 0, 29, 32)];
  expect([added(verify), added(exchange), added(record(22, 80, 11), record(22, 78, 11))]).toEqual([2, 3, 0]);
  expect(added(record(20, 1), verify, exchange)).toBe(0);
  expect([added(verify.slice(0, -1)), added(verify, [22, 3])]).toEqual([0, 2]);
});

test("a ticket is 64 bytes and the padded session, in place of an id of 32; TLS 1.3 issues two", () => {
  // 4 + 3 + 4 + 260 = 271 bytes, which CBC pads to 272.
  const session = (minor) => Buffer.of(0x30, 0x82, 1, 11, 2, 1, 1, 2, 2, 3, minor, 4, 0x82, 1, 0, ...Buffer.alloc(256));
  expect([3, 4].map(session).map(ticketSurplus)).toEqual([
    { issued: 304, offered: 304 },
    { issued: 608, offered: 304 - 79 },
  ]);
});

test.each([
  ["no id", []],
  ["an empty id", [4, 0]],
])("a session with %s is not cached", (_, id) => {
  const cache = new SessionCache();
  cache.add({ session: Buffer.of(0x30, 4 + id.length, 4, 2, 0x13, 1, ...id) });
  expect(cache.offeredIn(Buffer.alloc(44))).toBeUndefined();
});
