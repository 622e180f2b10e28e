// The virtual handles alone. No socket of Node.js is involved, so addresses here are only text.

import { expect, test } from "vitest";
import { ipOfNode, nodeInText } from "../../../src/tools/programs/addresses.ts";
import { errno, PortTable, routeTo, sourceFor } from "../../../src/tools/programs/sockets/ports.ts";
import { ReadBuffer } from "../../../src/tools/programs/sockets/read-buffer.ts";
import { TcpHandle } from "../../../src/tools/programs/sockets/tcp-handle.ts";
import { UdpHandle, udpPortsOf } from "../../../src/tools/programs/sockets/udp-handle.ts";
import { loneLife } from "./rig.ts";

const [own, peer, nobody] = ["127.1.0.1", "127.1.0.2", "127.1.0.3"];
const at = (address: string, port = 1) => ({ address, port });

test.each([
  [1, own],
  [255, "127.1.0.255"],
  [2560, "127.1.10.0"],
  [655_875, "127.11.2.3"],
])("node %d has %s", (id, ip) => {
  expect(ipOfNode(id)).toBe(ip);
  expect([nodeInText(`/ip4/${ip}/tcp`, id), nodeInText(`node-${id}:1`, id)]).toEqual([id, id]);
  expect(nodeInText(ip, id - 1)).toBeUndefined();
});

test("local and wildcard addresses lead to the node itself", () => {
  const { life } = loneLife();
  expect(["127.0.0.9", "::1", "::", "0.0.0.0"].map((ip) => routeTo(life, ip))).toEqual([1, 1, 1, 1]);
  expect([peer, "127.1.0.0", ""].map((ip) => routeTo(life, ip))).toEqual([2, undefined, undefined]);
  expect([sourceFor(life, "::1"), sourceFor(life, peer)]).toEqual(["::1", own]);
});

test.each([
  [own, own, "EADDRINUSE"],
  [own, "0.0.0.0", "EADDRINUSE"],
  ["0.0.0.0", own, "EADDRINUSE"],
  ["::", "::1", "EADDRINUSE"],
  [own, peer, "EADDRNOTAVAIL"],
  [own, "127.0.0.1", "a port"],
  ["0.0.0.0", "::1", "a port"],
])("after %s, binding %s gives %s", (first, second, code) => {
  const ports = new PortTable(loneLife().life);
  ports.bind("a", at(first));
  expect(ports.bind("b", at(second))).toEqual(errno[code] ?? at(second));
});

test("the exact address wins over a wildcard, and only a port's owner can free it", () => {
  const ports = new PortTable(loneLife().life);
  for (const [name, ip] of Object.entries({ any: "::", old: own, exact: own })) ports.bind(name, at(ip), true);
  expect(ports.bind("other", at(own))).toBe(errno.EADDRINUSE);
  const after = (name, port = 1) => ports.unbind(name, at(own, port)) ?? ports.find(at(own));
  expect([after("old"), after("exact", 2), after("exact")]).toEqual(["exact", "exact", "any"]);
});

test("ephemeral ports are Linux's 32768 to 60999, and can run out", () => {
  const ports = new PortTable(loneLife().life);
  const next = () => ports.bind("a", at(own, 0));
  ports.bind("a", at(own, 32769));
  const given = Array.from({ length: 60999 - 32768 }, () => next().port);
  expect([given[0], given[1], given.at(-1), next()]).toEqual([32768, 32770, 60999, errno.EADDRINUSE]);
  ports.unbind("a", at(own, 40000));
  expect(next().port).toBe(40000);
});

test.each([
  ["the first boundary", () => 0, false, 9999, [1448, 1448, 104]],
  ["the last boundary", (n) => n - 1, false, 9999, [2896, 104]],
  ["the reader's limit, if they have piled up", () => 0, true, 2000, [2000, 1000]],
])("3,000 bytes are cut at %s", (_, below, hasPiledUp, limit, lengths) => {
  const [unread, data] = [new ReadBuffer(), Buffer.alloc(3000, "abcdefg")];
  for (const start of [0, 1000, 2000]) unread.push(data.subarray(start, start + 1000), hasPiledUp);
  const reads = lengths.map(() => unread.take(limit, { below }));
  expect(reads.map(({ length }) => length)).toEqual(lengths);
  expect([Buffer.concat(reads).equals(data), unread.length]).toEqual([true, 0]);
});

test("a TCP handle gives libuv's error in each state", () => {
  const [handle, statuses] = [new TcpHandle(loneLife().life), []];
  const request = { oncomplete: (status) => statuses.push(status) };
  const tryToSend = () => [handle.write(request, Buffer.of()), handle.shutdown(request)];
  const dial = (ip) => handle.connect(request, ip, 1);
  expect(handle.getpeername({})).toBe(errno.ENOTCONN);
  expect([handle.bind(peer), handle.bind(own)]).toEqual([errno.EADDRNOTAVAIL, 0]);
  expect([dial(nobody), dial(peer), dial(peer)]).toEqual([errno.ENETUNREACH, 0, errno.EALREADY]);
  expect(tryToSend()).toEqual([errno.EPIPE, errno.ENOTCONN]);
  handle.onOpen();
  expect([statuses, dial(peer), ...tryToSend()]).toEqual([[0], errno.EISCONN, 0, 0]);
  expect([statuses, ...tryToSend()]).toEqual([[0], errno.EPIPE, errno.ENOTCONN]);
});

test.each([
  ["EOF", 0],
  ["ECONNRESET", errno.EPIPE],
])("%s is read once, and then a write gives %d", (code, result) => {
  const [handle, reads] = [new TcpHandle(loneLife().life), []];
  handle.consumer = (read) => reads.push(read);
  handle.connect({ oncomplete() {} }, peer, 1);
  handle.onOpen();
  handle.readStart();
  for (const _ of [1, 2]) handle.onEnd(errno[code]);
  expect([reads, handle.write({}, Buffer.of())]).toEqual([[errno[code]], result]);
});

test("a handle that is closed while it connects hears no more", () => {
  const [handle, statuses] = [new TcpHandle(loneLife().life), []];
  handle.connect({ oncomplete: (status) => statuses.push(status) }, peer, 1);
  handle.close();
  handle.onOpen();
  handle.onEnd(errno.ECONNREFUSED);
  expect(statuses).toEqual([]);
});

test("a datagram holds 65,507 bytes, and goes to one node", () => {
  const { life, log } = loneLife();
  const handle = new UdpHandle(life);
  const send = (ip, length = 0) => handle.send({}, [Buffer.alloc(length)], 1, 9, ip);
  Object.assign(life.host, { nodes: 255, send: (node, { from }, size) => log.push([node, from, size]) });
  handle.bind("0.0.0.0", "7", 0);
  life.turn(() => log.push(send("127.1.0.255", 65507), send(peer, 65508), send("127.224.255.1")));
  expect(log).toEqual([65508, errno.EMSGSIZE, errno.ENETUNREACH, [255, at(own, 7), { kind: "udp", bytes: 65507 }]]);
  for (const ip of ["224.0.0.1", "239.0.0.1", "FF02::1", "127.1.255.255"])
    expect(() => send(ip)).toThrow("multicast or broadcast");
});

test("a connected UDP handle hears only its peer, and a closed one frees its port", () => {
  const [{ life }, heard, name] = [loneLife(), [], {}];
  const handle = Object.assign(new UdpHandle(life), { onmessage: (_, __, [index]) => heard.push(index) });
  const receiveAll = () =>
    [at("::1"), at("::1", 2), at(own)].map((from, index) => handle.receive({ from, data: Buffer.of(index) }));
  handle.bind(own, 1, 0);
  expect([handle.connect(nobody, 1), handle.connect("::1", 1)]).toEqual([errno.ENETUNREACH, 0]);
  expect([handle.getpeername(name), name.family]).toEqual([0, "IPv6"]);
  receiveAll();
  handle.disconnect();
  receiveAll();
  handle.close();
  expect([heard, udpPortsOf(life).find(at(own))]).toEqual([[0, 0, 1, 2], undefined]);
  expect([handle.getSendQueueSize(), handle.bufferSize()]).toEqual([0, 208 * 1024]);
});
