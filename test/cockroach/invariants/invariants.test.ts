import { describe, expect, it } from "vitest";
import { agreement } from "../../../src/cockroach/invariants/agreement.ts";
import { convergence } from "../../../src/cockroach/invariants/convergence.ts";
import type { Message } from "../../../src/cockroach/invariants/ledger.ts";
import { OverlayChecks } from "../../../src/cockroach/invariants/overlay-checks.ts";
import { type Invariant, invariantNames } from "../../../src/cockroach/invariants/violation.ts";
import type { Info } from "../../../src/gossip/info.ts";
import type { TracedStreamEnd } from "../../../src/simulation/trace.ts";
import { addressOf, info, second } from "../../gossip/support.ts";
import { Bench } from "./bench.ts";

/** A first Request from one node to another, taken. */
function opened(b: Bench, from = 1, to = 2) {
  const ends = b.stream(from, to);
  b.take(ends[1], b.send(ends[0], "request-first"));
  return ends;
}

/** The same, answered with `delta`; the client has stored it. */
function answered(b: Bench, delta: readonly Info[] = [], from = 1, to = 2) {
  const ends = opened(b, from, to);
  b.take(ends[0], b.send(ends[1], "response-first", { delta }));
  for (const info of delta) b.store(from, info);
  b.send(ends[1], "response-ack");
  return ends;
}

function accept(b: Bench, id: number, ...peerIds: number[]): void {
  for (const peerId of peerIds) {
    b.event(id, { type: "accepted", peerId });
    b.node(id).in.ids.push(peerId);
  }
}

/** A trace, true but for one thing. */
type Lie = (b: Bench) => void;

const lies: Readonly<Record<Invariant, Lie | readonly Lie[]>> = {
  "time never goes back": (b) => {
    b.publish(1, "a");
    b.pass(-1);
    b.publish(1, "b");
  },
  "only live nodes act": (b) => {
    b.probe.nodeDown!(b.time, 1);
    b.publish(1, "a");
  },

  "paused nodes do nothing": (b) => {
    b.probe.paused!(b.time, 1);
    b.publish(1, "a");
  },

  "stamps follow value times": (b) => b.publish(1, "a", { originStamp: 7 }),
  "fresher replaces": (b) => {
    b.publish(1, "a");
    b.publish(1, "a", { value: { bytes: new Uint8Array(5), time: 7 } });
  },
  "origin stamps increase": (b) => {
    b.publish(1, "a", { originStamp: 9 * second });
    b.publish(1, "b");
  },
  "published alive": (b) => b.publish(1, "a", { ttlStamp: 7 }),
  "stored infos come from messages": (b) => b.store(1, b.publish(2, "a")),
  "one more hop per relay": (b) => relayed(b, { hops: 2 }),
  "peer id": (b) => relayed(b, { peerId: 3 }),
  "relayed unchanged": (b) => relayed(b, { ttlStamp: 9 * second }),
  "expires only in transit": (b) => {
    const ends = opened(b);
    const sent = b.publish(2, "a");
    const expired = info({ key: "a", nodeId: 2, value: sent.value, ttlStamp: 7 });
    b.take(ends[0], withDelta(b.send(ends[1], "response-first", { delta: [sent] }), [expired]));
    b.store(1, expired);
  },
  "high-water": (b) => {
    b.node(1).highWater = () => 7;
    b.publish(1, "a");
    b.end();
  },
  prefix: [
    (b) => {
      const [old, young] = [b.publish(2, "a"), b.publish(2, "b")];
      const ends = opened(b);
      b.take(ends[0], withDelta(b.send(ends[1], "response-first", { delta: [old, young] }), [young]));
      b.store(1, young);
      b.end();
    },
    (b) => {
      const [first, ends] = [b.publish(2, "first"), opened(b)];
      b.take(ends[0], b.send(ends[1], "response-first", { delta: [first] }));
      b.store(1, first);
      b.take(ends[0], b.send(ends[1], "response-ack"));
      const [old, young] = [b.publish(2, "a"), b.publish(2, "b")];
      b.take(ends[0], withDelta(b.send(ends[1], "response-delta", { delta: [old, young] }), [young]));
      b.store(1, young);
      b.end();
    },
  ],

  sender: (b) => b.send(b.stream(1, 2)[0], "request-first", { sender: 3 }),
  "received in order": [
    (b) => b.take(b.stream(1, 2)[1], b.send(b.stream(1, 2)[0], "request-first")),
    (b) => {
      const ends = b.stream(1, 2);
      const message = b.send(ends[0], "request-first");
      b.take(ends[1], message);
      b.take(ends[1], message);
    },
  ],
  conservation: [
    (b) => {
      b.send(b.stream(1, 2)[0], "request-first");
      b.end(20);
    },
    (b) => {
      for (const end of opened(b)) end.isOpen = false;
      b.send(b.stream(1, 2)[0], "request-first");
      b.end(20);
    },
  ],
  "first Request": (b) => b.send(b.stream(1, 2)[0], "request-delta", { delta: [b.publish(1, "a")] }),
  "no empty delta": [
    (b) => b.send(b.stream(1, 2)[0], "request-first", { delta: [b.publish(1, "a")] }),
    (b) => b.send(answered(b)[0], "request-delta"),
    (b) => b.send(answered(b)[1], "response-delta"),
  ],
  "no delta": (b) => b.send(opened(b)[1], "response-ack", { delta: [b.publish(2, "a")] }),
  identity: (b) => b.send(b.stream(1, 2)[0], "request-first", { identity: null }),
  "first send waits": (b) => b.send(opened(b)[0], "request-delta", { delta: [b.publish(1, "a")] }),
  "one acknowledgement per Request": [
    (b) => b.send(answered(b)[1], "response-ack"),
    (b) => {
      opened(b);
      b.end(2);
    },
  ],
  "hangs up": [
    (b) => b.send(answered(b, [], 1, 1)[0], "request-delta", { delta: [b.publish(1, "a")] }),
    (b) => {
      const ends = opened(b, 1, 1);
      b.take(ends[0], b.send(ends[1], "response-first"));
      b.pass(2);
      b.take(ends[0], b.send(ends[1], "response-ack"));
    },
    (b) => {
      answered(b, [], 1, 1);
      b.end(2);
    },
    (b) => {
      accept(b, 2, 1);
      b.send(answered(b, [], 2, 1)[0], "request-delta", { delta: [b.publish(2, "a")] });
    },
  ],
  forward: [
    (b) => b.send(opened(b)[1], "response-forward"),
    (b) => b.send(opened(b)[1], "response-first", { alternate: 3 }),
    (b) => {
      b.publish(2, "a");
      b.send(opened(b)[1], "response-forward", { alternate: 3, stamps: [[2, 7]] });
    },
  ],
  "forward elsewhere": [
    (b) => b.send(opened(b)[1], "response-forward", { alternate: 2 }),
    (b) => b.send(opened(b)[1], "response-forward", { alternate: 1 }),
  ],
  "forward to a peer": (b) => b.send(opened(b)[1], "response-forward", { alternate: 3 }),
  "sends what it holds": (b) => b.send(opened(b)[1], "response-first", { delta: [b.publish(3, "a")] }),
  "sends nothing expired": (b) => {
    const info = b.publish(2, "a", { ttlStamp: 1.5 * second });
    b.pass(1);
    b.send(opened(b)[1], "response-first", { delta: [info] });
  },
  ratchet: (b) => {
    const info = b.publish(2, "a");
    b.send(answered(b, [info])[1], "response-delta", { delta: [info] });
  },
  "deltas lack nothing": [
    (b) => {
      b.publish(2, "a");
      b.send(opened(b)[1], "response-first");
    },
    (b) => {
      const marker = b.publish(2, "node:2");
      answered(b, [marker]);
      b.send(opened(b)[1], "response-first");
    },
    (b) => {
      const ends = answered(b, [b.publish(2, "first")]);
      b.publish(2, "a");
      b.send(ends[1], "response-delta", { delta: [b.publish(2, "b")] });
    },
  ],
  "deltas have nothing extra": (b) => {
    answered(b, [b.publish(2, "a")]);
    b.send(answered(b)[0], "request-delta", { delta: [b.ledger.nodes.get(1)!.infos.get("a")!] });
  },
  "sends every info in time": (b) => {
    const ends = opened(b);
    const messages = [b.send(ends[1], "response-first"), b.send(ends[1], "response-ack")];
    for (const message of messages) b.take(ends[0], message);
    b.publish(2, "a");
    b.end(3);
  },
  "stamps never decrease": (b) => {
    const ends = answered(b, [b.publish(2, "a")]);
    b.send(ends[1], "response-delta", { delta: [b.publish(2, "b")], stamps: [[2, 7]] });
  },
  "own stamps": [
    (b) => {
      b.publish(1, "a");
      b.send(b.stream(1, 2)[0], "request-first", { stamps: [] });
    },
    (b) => {
      const ends = answered(b, [b.publish(2, "a")]);
      b.send(ends[1], "response-delta", { delta: [b.publish(2, "b")], stamps: [] });
    },
  ],

  "loopback uncounted": (b) => accept(b, 1, 1),
  "one place per node": (b) => accept(b, 1, 2, 2),
  "admits only with free space": (b) => {
    b.show(1, { in: { maxSize: 1 } });
    accept(b, 1, 2, 3);
  },
  "leaves only after admission": (b) => b.event(1, { type: "left", peerId: 2 }),
  "duplicates are of peers": (b) => b.event(1, { type: "duplicate", peerId: 2 }),
  "refuses only when full": (b) => {
    accept(b, 1, 2);
    b.event(1, { type: "refused", peerId: 3, alternateId: 2 });
  },
  "mutual connections": [
    (b) => {
      accept(b, 1, 2);
      b.event(1, { type: "hung-up", address: addressOf(2), peerId: 2, reason: "redundant" });
    },
    (b) => b.event(2, { type: "hung-up", address: addressOf(1), peerId: 1, reason: "redundant" }),
  ],
  outgoing: [
    (b) => ending(b, { clients: [2] }),
    (b) => ending(b, { clients: [2], out: { ids: [3] } }),
    (b) => ending(b, { out: { more: 1 } }),
  ],
  incoming: [
    (b) => ending(b, { in: { ids: [2] } }),
    (b) => ending(b, { in: { more: 1 } }),
    (b) => {
      b.event(1, { type: "accepted", peerId: 2 });
      b.end();
    },
  ],
  "every place has a stream": [
    (b) => {
      accept(b, 1, 2);
      b.end();
    },
    (b) => {
      accept(b, 1, 2);
      b.event(2, { type: "hung-up", address: addressOf(1), peerId: 1, reason: "culled" });
      b.end(20);
    },
  ],
  limit: [(b) => ending(b, { out: { maxSize: 4 } }), (b) => ending(b, { in: { maxSize: 4 } })],
  "limit kept": (b) => {
    b.show(1, { in: { maxSize: 5 } });
    accept(b, 1, 2, 3, 4, 5);
    ending(b, { in: { maxSize: 3 } });
  },
  "never its own peer": (b) => keepsClient(b, 1),
  "the manage loop keeps running": () => {
    const b = new Bench({ clientsInterval: 2 * second });
    b.publish(1, "gossip-clients:1");
    b.pass(4);
    opened(b, 2, 1);
  },
  "culls only when full": (b) => b.event(1, { type: "culled", peerId: 2 }),
  "culls the least useful peer": (b) => {
    b.show(1, { clients: [2, 3], out: { ids: [2, 3] } });
    answered(b, [b.publish(2, "a")]);
    b.show(1, { out: { maxSize: 2 } });
    b.event(1, { type: "culled", peerId: 2 });
  },
  "bootstraps only when needed": (b) => {
    b.publish(1, "sentinel");
    b.show(1, { clients: [2, 3], out: { ids: [2, 3] } });
    b.event(1, { type: "dialled", address: addressOf(3), cause: "bootstrap" });
  },
  "follows forwards": [
    (b) => b.event(1, { type: "dialled", address: addressOf(3), cause: "forward" }),
    (b) => {
      accept(b, 1, 3);
      accept(b, 2, 3);
      const ends = opened(b);
      b.take(ends[0], b.send(ends[1], "response-forward", { alternate: 3 }));
      b.event(1, { type: "dialled", address: addressOf(3), cause: "forward" });
    },
  ],
  "forgets ended clients": (b) => keepsClient(b, 4),
  "tightens only with free space": (b) => {
    b.show(1, { out: { ids: [2, 3, 4, 5] } });
    b.event(1, { type: "dialled", address: addressOf(5), cause: "tighten" });
  },
  "tightens only to distant nodes": (b) => b.event(1, { type: "dialled", address: addressOf(3), cause: "tighten" }),

  "announces its policy": [
    (b) => b.send(b.stream(1, 2)[0], "request-first", { stamps: [[0, 7]] }),
    (b) => {
      b.node(1).policyName = "regional";
      opened(b);
    },
  ],
  "keeps to the overlay": [
    () => onALine().event(2, { type: "dialled", address: addressOf(4), cause: "policy" }),
    () => accept(onALine(), 1, 3),
  ],
  redials: () => {
    const b = onALine();
    b.event(2, { type: "hung-up", address: addressOf(1), peerId: 1, reason: "closed" });
    b.end(20);
  },

  convergence: [
    (b) => converged(described(b), []),
    (b) => converged(described(b), halves(b)),
    (b) => converged(described(b), halves(b), { from: 1, to: 2 }),
    (b) => converged(b, connected(b)),
    (b) => {
      described(b);
      b.publish(1, "a");
      b.pass(2);
      converged(b, connected(b));
    },
  ],
};

/** Four nodes in a fixed overlay, where each dials the one before it. */
function onALine(): Bench {
  const connections = [2, 3, 4].map((id) => [id, id - 1] as const);
  return new Bench({}, new OverlayChecks({ shape: { kind: "line" }, connections }, 4));
}

/** Node 1 takes an info of node 2 and stores it so. */
function relayed(b: Bench, fields: Parameters<Bench["store"]>[2]): void {
  const info = b.publish(2, "a");
  const ends = opened(b);
  b.take(ends[0], b.send(ends[1], "response-first", { delta: [info] }));
  b.store(1, info, fields);
}

/** The message as it would be with another delta. */
function withDelta(message: Message, delta: readonly Info[]): Message {
  return { ...message, delta };
}

/** Node 1 is seen with a client to that node, and again two seconds later. */
function keepsClient(b: Bench, peerId: number): void {
  b.show(1, { clients: [peerId], out: { ids: [peerId] } });
  opened(b, 2, 1);
  b.pass(2);
  opened(b, 3, 1);
}

/** Node 1 seen so when the run ends. */
function ending(b: Bench, seen: Parameters<Bench["show"]>[1]): void {
  b.show(1, seen);
  b.end();
}

/** Makes every node know every other. */
function described(b: Bench): Bench {
  for (const node of b.ledger.nodes.values()) {
    for (const origin of b.ledger.nodes.keys())
      node.infos.set(`node:${origin}`, b.publish(origin, `private:${origin}-${node.id}`));
  }
  b.ledger.versions.clear();
  return b;
}

/** One open stream from each node to the next. */
const connected = (b: Bench) => [b.stream(1, 2), b.stream(2, 3), b.stream(3, 4)].flat();

/** Open streams within {1 2} and {3 4}. */
const halves = (b: Bench) => [b.stream(1, 2), b.stream(3, 4)].flat();

function converged(
  { ledger, time }: Bench,
  ends: readonly TracedStreamEnd[],
  cull?: { from: number; to: number },
): void {
  const probe = convergence(ledger, { from: 0, wayBack: 10 * second });
  for (const end of ends) ledger.streamOf(time, end);
  if (cull !== undefined) probe.connection!(time, cull.from, { type: "culled", peerId: cull.to });
  probe.ended!(time + 5 * second);
}

const all = Object.entries(lies).flatMap(([invariant, each]) =>
  [each].flat().map((lie, index) => ({ invariant, index, lie })),
);

it("every invariant has an invalid trace", () => {
  expect(new Set(all.map(({ invariant }) => invariant))).toEqual(new Set(invariantNames));
});

it.each(all)("$invariant: invalid trace $index is detected", ({ invariant, lie }) => {
  expect(() => lie(new Bench())).toThrow(expect.objectContaining({ name: "Violation", invariant }));
});

it("accepts that a message waits for long behind others that arrive", () => {
  const b = new Bench();
  const ends = opened(b);
  const first = b.send(ends[1], "response-first", { delta: [b.publish(2, "a")] });
  b.send(ends[1], "response-ack");
  b.pass(15);
  b.take(ends[0], first);
  b.store(1, first.delta[0]!);
  expect(() => b.end(0.5)).not.toThrow();
});

describe("a value that nodes still lack long after it was published", () => {
  /** Node 2 publishes it while a message to its client, node 1, is in flight. */
  function published() {
    const b = new Bench();
    const ends = opened(b);
    const earlier = b.send(ends[1], "response-first", { delta: [b.publish(2, "earlier")] });
    const value = b.publish(2, "a");
    b.pass(2);
    const judge = () => {
      const versions = b.ledger.versions.get("a")!;
      described(b);
      b.ledger.versions.set("a", versions);
      converged(b, [b.stream(2, 3), b.stream(3, 4)].flat());
    };
    return { b, ends, earlier, value, judge };
  }

  it("is not missed while it waits behind other messages", () => {
    expect(published().judge).not.toThrow();
  });

  it("is not missed while it is in flight, but is if it arrives without effect", () => {
    const { b, ends, earlier, value, judge } = published();
    const delta = b.send(ends[1], "response-delta", { delta: [value] });
    b.send(ends[1], "response-ack");
    b.take(ends[0], earlier);
    expect(judge).not.toThrow();
    b.take(ends[0], delta);
    expect(judge).toThrow("node 1 lacks a");
  });

  it("is missed if the connection is idle", () => {
    const { b, ends, earlier, judge } = published();
    b.take(ends[0], earlier);
    expect(judge).toThrow("node 1 lacks a");
  });

  it("is missed if the message goes to a node that has the value", () => {
    const { b, value, judge } = published();
    b.ledger.stored(b.time, b.ledger.nodes.get(1)!, value);
    expect(judge).toThrow("node 3 lacks a");
  });
});

it("accepts a valid trace", () => {
  const b = new Bench();
  const ends = opened(b);
  const first = b.send(ends[1], "response-first", { delta: [b.publish(2, "a")] });
  const ack = b.send(ends[1], "response-ack");
  b.take(ends[0], first);
  b.store(1, first.delta[0]!);
  b.take(ends[0], ack);
  accept(b, 2, 1);
  b.show(1, { clients: [2], out: { ids: [2] } });
  b.end();
  converged(described(b), connected(b));
  // A cull has just parted it: it has time to find together again.
  converged(b, halves(b), { from: 2, to: 3 });
});

it("lets a client's policy hold back only those infos from the first delta that arrived after dialling", () => {
  const holdsBack = (arrived: "before" | "after") => {
    const b = new Bench();
    b.node(1).pacesLinks = true;
    const hearOfNode3 = () => answered(b, [b.publish(3, "a")], 1, 3);
    if (arrived === "before") hearOfNode3();
    const [client] = answered(b);
    if (arrived === "after") hearOfNode3();
    b.send(client, "request-delta", { delta: [b.publish(1, "b")] });
  };
  expect(() => holdsBack("after")).not.toThrow();
  expect(() => holdsBack("before")).toThrow("deltas lack nothing: a is missing");
});

it("lets a node follow a forward to a peer that its set forgot when one of two clients ended", () => {
  const follows = (ids: number[]) => {
    const b = new Bench();
    accept(b, 2, 3);
    const [other, ends] = [opened(b, 1, 3), opened(b)];
    const responses = [b.send(other[1], "response-first"), b.send(ends[1], "response-forward", { alternate: 3 })];
    b.show(1, { clients: [3, 0, 0], out: { ids: [3], more: 2 } });
    b.take(other[0], responses[0]!);
    b.show(1, { clients: [3, 0], out: { ids, more: 2 - ids.length } });
    b.take(ends[0], responses[1]!);
    b.event(1, { type: "dialled", address: addressOf(3), cause: "forward" });
  };
  expect(() => follows([])).not.toThrow();
  expect(() => follows([3])).toThrow("follows forwards");
});

it("a node whose processor is behind has longer, by as much as it is behind", () => {
  const forgetsAfter = (seconds: number) => {
    const b = new Bench();
    b.show(1, { clients: [4], out: { ids: [4] } });
    opened(b, 2, 1);
    b.pass(seconds);
    b.node(1).load.currentBacklog = 3 * second;
    opened(b, 3, 1);
  };
  expect(() => forgetsAfter(3.9)).not.toThrow();
  expect(() => forgetsAfter(4.1)).toThrow("forgets ended clients");
});

describe("exceptions from the prefix property", () => {
  /** Node 1 hears of `young` without `old`. */
  const hears = (b: Bench, old: Info, young: Info, from = young.nodeId) => {
    const delta = [...b.ledger.nodes.get(from)!.infos.values()].filter(({ ttlStamp }) => ttlStamp > b.time);
    const ends = opened(b, 1, from);
    const sent = b.send(ends[1], "response-first", { delta });
    const withoutOld = delta.filter((info) => info !== old);
    b.take(ends[0], withDelta(sent, withoutOld));
    b.store(1, young, { peerId: from });
    b.take(ends[0], b.send(ends[1], "response-ack"));
  };

  it("no others", () => {
    const b = new Bench();
    expect(() => hears(b, b.publish(2, "a"), b.publish(2, "b"))).toThrow("prefix");
  });

  it("infos that have expired", () => {
    const b = new Bench();
    const old = b.publish(2, "a", { ttlStamp: 1.5 * second });
    b.pass(1);
    hears(b, old, b.publish(2, "b"));
  });

  it("the node's own infos", () => {
    const b = new Bench();
    b.publish(1, "a");
    b.probe.nodeDown!(b.time, 1);
    b.up(1);
    b.publish(1, "b");
    opened(b, 2, 1);
  });

  it("infos of an earlier life of their origin", () => {
    const b = new Bench();
    const old = b.publish(2, "a");
    b.probe.nodeDown!(b.time, 2);
    b.up(2);
    hears(b, old, b.publish(2, "b"));
  });

  it("infos replaced by an excepted one", () => {
    const b = new Bench();
    const old = b.publish(2, "a");
    b.publish(3, "a", { ttlStamp: 1.5 * second });
    b.pass(1);
    hears(b, old, b.publish(2, "b"));
  });
});

it("a first Request may wait behind what the previous stream left in the connection", () => {
  const b = new Bench();
  const ends = b.stream(1, 2);
  b.send(ends[0], "request-first");
  for (const end of ends) end.isOpen = false;
  b.send(b.stream(1, 2)[0], "request-first");
  expect(() => b.end(20)).not.toThrow();
});

it.each([
  { dialMs: 3, responseMs: 80, callers: 5 },
  { dialMs: 3, responseMs: 1, callers: 2 },
  { dialMs: 240, responseMs: 80, callers: 2 },
])("a library node with one place, $dialMs ms from its parent, may admit $callers at $responseMs ms", (given) => {
  const b = new Bench();
  const links = [{ dialTime: given.dialMs * 1e6 }, { peerId: 10, responseTime: given.responseMs * 1e6 }];
  Object.assign(b.node(1), { extension: { links } });
  b.show(1, { in: { maxSize: 1 } });
  for (let index = 0; index < given.callers; index++) accept(b, 1, 10 + index);
  expect(() => accept(b, 1, 2)).toThrow("admits only with free space");
});

it("nodes disagree while one has long hidden an ephemeral value that another reads", () => {
  const probe = agreement({ versions: new Map(), nodes: new Map(), streams: new Map() }, false);
  probe.ephemeralChanged(1e9, 1, "k", true);
  probe.ephemeralChanged(20e9, 2, "k", false);
  expect(() => probe.ended(21e9)).not.toThrow();
  expect(() => probe.ended(60e9)).toThrow('nodes 1 and 2 disagree on "k"');
  probe.stored(61e9, 1, { key: "k" });
  expect(() => probe.ended(90e9)).not.toThrow();
});
