import { expect, test } from "vitest";
import { admitWhenFull, Forwards } from "../../../src/gossip/extension/forwarding.ts";

/** Where a server with a limit of 3 sends callers, given its peers' response times in milliseconds. */
function targets(times: number[]) {
  const peers = times.map((time, index) => ({ peerId: index + 1, address: "", responseTime: time * 1e6 }));
  const answers = [0, 0.3, 0.6, 0.99].map((uniform) =>
    admitWhenFull({ peers, limit: 3, links: peers as never, now: 0 }, uniform),
  );
  return [...new Set(answers.map((answer) => (typeof answer === "string" ? answer : answer.forwardTo.peerId)))];
}

test.each([
  { dialMs: 3, waitedMs: 20, callers: 15 },
  { dialMs: 3, waitedMs: 1, callers: 6 },
  { dialMs: 240, waitedMs: 20, callers: 6 },
])("$dialMs ms from its parent, a server takes $callers callers that are silent for $waitedMs ms", (given) => {
  const accepts = (length: number) => {
    const caller = { address: "", dialled: null, since: 0, responseTime: Infinity };
    const peers = Array.from({ length }, (_, index) => ({ ...caller, peerId: index + 1 }));
    const links = [...peers, { dialled: "parent", dialTime: given.dialMs * 1e6 }] as never;
    return admitWhenFull({ peers, limit: 3, links, now: given.waitedMs * 1e6 }, 0) === "accept";
  };
  expect([given.callers - 1, given.callers].map(accepts)).toEqual([true, false]);
});

test.each([
  [2, 5, 1e9, true],
  [2, 6, 1e9, false],
  [2, 5, 1e8, false],
  [1, 5, 1e9, false],
])(
  "a forward has failed if one of the last 1,000 callers returns late, with the same stamp (%#)",
  (id, stamp, now, hasFailed) => {
    const forwards = new Forwards();
    for (let caller = 1; caller <= 1001; caller++) forwards.add(caller, 5, 0);
    expect(forwards.hasFailed(id, stamp, now)).toBe(hasFailed);
  },
);

test("a forward fails 400 ms after the first one with that stamp, however often the caller returns", () => {
  const forwards = new Forwards();
  for (const now of [5e9, 5.3e9]) forwards.add(2, 5, now);
  expect([5.399e9, 5.4e9].map((now) => forwards.hasFailed(2, 5, now))).toEqual([false, true]);
});

test.each([
  ["callers go to the three nearest peers", [5, 6, 7, 12], [1, 2, 3]],
  ["or to the only local one", [40, 5, 40], [2]],
  ["without a local peer, the server takes them", [40, 40, 40], ["accept"]],
  ["up to twice its limit", [40, 40, 40, 90, 90, 90], [1, 2, 3]],
  ["a peer at 10 ms is local", [10, 90, 90], [1]],
  ["a slightly slower one is not", [10.001, 90, 90], ["accept"]],
  ["times below 5 ms count as 5 ms, and four times that is near", [1, 20, 20.001], [1, 2]],
  ["half as slow again as the third is near", [6, 6, 8, 12, 12.001], [1, 2, 3, 4]],
])("%s", (_, times, expected) => {
  expect(targets(times)).toEqual(expected);
});

test.each([
  [30, { since: 0 }, 10.001, true],
  [30.001, { since: 0 }, 20, false],
  [30, { since: 0 }, 10, false],
  [30, { since: -1 }, 20, false],
  [30, { since: 0, dialled: "other" }, 20, false],
])(
  "%d ms from its parent, with the link %j at %d ms, a server takes a seventh caller: %s",
  (dial, link, now, takes) => {
    const peers = Array.from({ length: 6 }, (_, index) => ({ peerId: index + 1, address: "" }));
    const links = [
      { dialled: "parent", dialTime: dial * 1e6 },
      { dialled: null, ...link },
    ] as never;
    expect(admitWhenFull({ peers, limit: 3, links, now: now * 1e6 }, 0) === "accept").toBe(takes);
  },
);
