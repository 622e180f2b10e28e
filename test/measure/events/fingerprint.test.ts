import { expect, test } from "vitest";
import { fingerprint } from "../../../src/measure/events/fingerprint.ts";
import type { FaultEffect } from "../../../src/simulation/faults/fault-effect.ts";
import { dialled, hungUp, message, pairsOf, relayed, version } from "../rig.ts";

function of(name: string, ...event: unknown[]) {
  const probe = fingerprint();
  probe[name](...event);
  return probe.digest();
}

const digestOf = (effect: FaultEffect, active = true) => of("fault", 1, effect, active);

test("covers every field of a fault, including fractions and infinity", () => {
  const reach = { kind: "nodes", nodes: [1] } as const;
  const unlimited = Number.POSITIVE_INFINITY;
  const degrade = { kind: "degrade", reach, latency: 2, loss: 0.01, duplicate: 0, rate: unlimited } as const;
  const digests = [
    digestOf(degrade),
    digestOf(degrade, false),
    digestOf({ ...degrade, loss: 0.02 }),
    digestOf({ ...degrade, rate: 1e6 }),
    digestOf({ ...degrade, reach: { ...reach, nodes: [2] } }),
    digestOf({ ...degrade, reach: { ...reach, nodes: [1, 2] } }),
    digestOf({ kind: "linkDown", reach }),
  ];
  expect(new Set(digests).size).toBe(digests.length);
});

test("does not depend on the order in which fields were written", () => {
  expect(digestOf({ kind: "slow", nodes: [1], factor: 1.5 })).toBe(digestOf({ factor: 1.5, nodes: [1], kind: "slow" }));
});

test("tells apart events that differ in one field, in both halves of the digest", () => {
  const parts = { messageBytes: 9, compression: 0, framing: 0, tls: 0, headers: 0 };
  const events = {
    nodeUp: [[]],
    nodeDown: [[]],
    stored: [[version("k", 1, 0)], [version("k", 2, 0)], [version("k", 1, 1)], [relayed(version("k", 1, 0))]],
    messageSent: [[message(1)], [message(2)], [message(1, [], { stampCount: 1 })]],
    messageReceived: [[message(1)], [message(2)]],
    connection: [[dialled(1)], [hungUp(1)]],
    wireMessage: [[parts], [{ ...parts, messageBytes: 8 }]],
    wireControl: [
      ["tls", 2],
      ...["tls", "headers", "acknowledgements", "handshake", "heartbeat", "retransmitted"].map((part) => [part, 1]),
    ],
    viewChanged: [
      [1, "dead"],
      [2, "dead"],
      [1, "left"],
    ],
    gauged: [
      ["a", 0],
      ["b", 0],
      ["a", Number.NaN],
    ],
  };
  const timesAndNodes = pairsOf(`0-1 0-2 1-1 ${2 ** 32}-1`);
  const digests = Object.entries(events).flatMap(([name, all]) =>
    all.flatMap((rest) => timesAndNodes.map((at) => of(name, ...at, ...rest))),
  );
  expect(new Set(digests.flatMap((digest) => digest.match(/.{8}/g))).size).toBe(2 * digests.length);
  // Of a wire message only the total counts.
  expect(
    new Set(Object.keys(parts).map((part) => of("wireMessage", 0, 1, { ...parts, [part]: parts[part] + 1 }))).size,
  ).toBe(1);
});

test("gives the digest and the trail that release 0.3.0 gave, since baselines store them", () => {
  const probe = fingerprint();
  expect(probe.trail()).toEqual({ events: 0, marks: "" });
  probe.nodeUp(5e9, 3);
  probe.viewChanged(6e9, 3, 2, "dead");
  probe.fault(7e9, { kind: "slow", nodes: [3], factor: 1.5 }, true);
  probe.ended(8e9);
  expect([probe.digest(), probe.trail()]).toEqual(["afd6aca2686dcbfc", { events: 4, marks: "D4Mr0dZetiyq" }]);
});
