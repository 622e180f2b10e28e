import { expect, test } from "vitest";
import { closeTexts } from "../../../src/gossip/peers/close-reason.ts";
import type { Contact } from "../../../src/node/grpc/handshake.ts";
import { isLocalFailure } from "../../../src/node/grpc/local-failure.ts";
import { Reachability } from "../../../src/node/process/reachability.ts";
import { Rig } from "./rig.ts";

function setUp(isLinked: boolean) {
  const rig = new Rig();
  const reachability = new Reachability(rig.platform, rig.extension.links);
  if (isLinked) rig.link(2);
  /** Fails a dial every second, if there is a `contact`. Returns the seconds with a warning. */
  const pass = (seconds: number, contact?: Contact, reason = "why") => {
    const warned: number[] = [];
    for (let second = 0; second < seconds; second++) {
      rig.platform.advise = () => warned.push(second);
      if (contact !== undefined) reachability.failed("a:1", reason, contact);
      reachability.tick();
      rig.wait(1);
    }
    return warned;
  };
  return { rig, reachability, pass };
}

test("a node without links warns after the failure timeout, and then ever more rarely", () => {
  const { reachability, pass } = setUp(false);
  expect(pass(7400, "none")).toEqual([0, 1, 3, 7, 15, 31, 63, 123].map((minutes) => 12 + 60 * minutes));
  expect(reachability.problem).toBe("the node cannot reach any peer: a:1: why");
});

test("a linked node reports a repeated refusal, once a minute if it comes and goes, and then forgets it", () => {
  const { reachability, pass } = setUp(true);
  expect(pass(2, "replied")).toEqual([1]);
  expect(reachability.problem).toBe("the node cannot connect to a:1: why");
  reachability.served("a:1");
  expect(reachability.problem).toBeNull();
  expect(pass(70, "replied")).toEqual([59]);
  pass(100);
  expect(reachability.problem).toBeNull();
});

test.each([
  ["a dead member", "none", "ECONNREFUSED"],
  ["a duplicate link", "replied", closeTexts.duplicate],
  ["another cluster at a former member's address", "replied", closeTexts.foreignCluster],
] as const)("%s is no problem for a linked node", (_, contact, reason) => {
  expect(setUp(true).pass(30, contact, reason)).toEqual([]);
});

test.each(["none", "replied"] as const)("a seed whose peers have all left is content (contact: %s)", (contact) => {
  const { rig, reachability, pass } = setUp(false);
  Object.assign(rig.platform, { founds: true });
  reachability.saidGoodbye("a:1", true);
  expect(pass(30, contact)).toEqual([]);
  reachability.joined("a:1");
  expect(pass(30, contact)).toHaveLength(1);
});

test.each([
  ["a:1", [12]],
  ["balancer:1", []],
])("any other last node warns if its join address fails (join: %s)", (address, warned) => {
  const { rig, reachability, pass } = setUp(false);
  Object.assign(rig.platform, { founds: false, join: [address] });
  reachability.saidGoodbye("a:1", true);
  expect(pass(30, "none")).toEqual(warned);
});

test("a brief refusal is soon forgotten once the node has stopped dialling", () => {
  const { reachability, pass } = setUp(true);
  expect(pass(3, "replied")).toEqual([1]);
  pass(13);
  expect([reachability.problem, pass(100)]).toEqual([null, []]);
});

test("a lasting refusal is reported without a gap while the redials back off", () => {
  const { reachability, pass } = setUp(true);
  pass(2, "replied");
  for (const pause of [10, 20, 40, 60, 60]) {
    pass(pause);
    expect(reachability.problem).toBe("the node cannot connect to a:1: why");
    pass(1, "replied");
  }
});

test.for([
  [{ code: "EMFILE" }, true],
  [{ code: "EADDRNOTAVAIL", address: "127.0.0.1" }, true],
  [{ code: "ECONNREFUSED", address: "::1" }, false],
  [{}, false],
])("a dial that fails with %j, alone or beside a refusal, is this machine's failure: %s", ([error, isLocal]) => {
  const errors = [error, new AggregateError([{ code: "ECONNREFUSED" }, error])];
  expect(errors.map(isLocalFailure)).toEqual([isLocal, isLocal]);
});
