import { expect, test } from "vitest";
import { closeCodeOf, isForward, isRejection } from "../../src/gossip/peers/close-reason.ts";
import { record } from "../simulation/support.ts";

// As 0.3.0 writes them.
test.each([
  ["duplicate connection from node at a:1", "duplicate", "rejection"],
  ["node at a:1 is not admitted", "notAdmitted", "rejection"],
  ["forwarded to node 7", "forwarded", "forward"],
  ["forwarded to a peer it has already", "forwardedToPeer", "forward"],
  ["forwarded to an address that cannot be resolved", "forwardedNowhere", "forward"],
  ["keepalive timed out: no answer to pings for 5 s", "keepaliveTimeout", "neither"],
  ["cluster id 0a1b is not that of this cluster", "foreignCluster", "neither"],
  ["getaddrinfo ENOTFOUND keepalive.internal", "other", "neither"],
  [null, "other", "neither"],
])("the reason %j has the code %s", (reason, expected, kind) => {
  const code = closeCodeOf(reason);
  expect([code, isRejection(code), isForward(code)]).toEqual([expected, kind === "rejection", kind === "forward"]);
});

test.each([
  ["crash", ["reset"]],
  ["powerOff", ["keepaliveTimeout", "connectTimeout"]],
])("the simulated network's failures after a %s have codes", (fault, codes) => {
  const ends = record({ nodes: 2, duration: "30 s", faults: [`{ at: 2 s, ${fault}: 1 }`] }).events("hung-up");
  expect(ends.map(({ event }) => event.code)).toEqual(expect.arrayContaining(codes));
});
