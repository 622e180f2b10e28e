import { expect, test } from "vitest";
import { closeTexts } from "../../../src/gossip/peers/close-reason.ts";
import type { Contact } from "../../../src/node/grpc/handshake.ts";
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
  return { reachability, pass };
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

test.each(["none", "replied"] as const)("a node whose peers have all left is content (contact: %s)", (contact) => {
  const { reachability, pass } = setUp(false);
  reachability.saidGoodbye("a:1", true);
  expect(pass(30, contact)).toEqual([]);
  reachability.joined("a:1");
  expect(pass(30, contact)).toHaveLength(1);
});
