import { expect, test } from "vitest";
import { isLoopback } from "../../../src/node/grpc/address.ts";
import { JoinList } from "../../../src/node/process/join-list.ts";

// A list of IP addresses looks nothing up, and dials nothing.
test.each([
  ["127.0.0.1:7000", "127.0.0.1", true],
  ["127.0.0.1:7001", "127.0.0.1", false],
  ["127.0.0.2:7000", "127.0.0.1", false],
  ["[::ffff:127.0.0.1]:7000", "127.0.0.1", true],
  ["[0:0:0:0:0:0:0:1]:7000", "::1", true],
  ["127.0.1.1:7000", "0.0.0.0", true],
  ["127.0.1.1:7001", "0.0.0.0", false],
  ["127.0.0.9:9000", "127.0.0.1", true],
  ["127.0.0.9:7000", "127.0.0.1", false],
])("%s is the node that listens on port 7000 of %s and advertises 127.0.0.9:9000: %s", (entry, host, isSelf) => {
  const list = new JoinList([entry], { address: "127.0.0.9:9000", boundTo: { host, port: 7000 } }, () => 0);
  expect([list.hasSelf, list.addresses]).toEqual([isSelf, isSelf ? [] : [entry]]);
});

test.each([
  ["LocalHost", true],
  ["0:0:0:0:0:0:0:1", true],
  ["::ffff:127.0.0.1", true],
  ["127.255.255.255", true],
  ["128.0.0.0", false],
  ["127.example", false],
  ["::", false],
])("%s is a loopback host: %s", (host, expected) => expect(isLoopback(host)).toBe(expected));
