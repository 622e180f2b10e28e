// Timers and datagrams are pooled, shared and prefetched. A host that does none of that must see the same run.
import seedrandom from "seedrandom";
import { expect, test } from "vitest";
import { simulate } from "../../src/index.ts";
import type { Cancellable, Host } from "../../src/protocols/protocol.ts";
import fc, { cases } from "../property.ts";
import { scenarioOf } from "./support.ts";

const nodes = 4;
const latency = 20e6;
const loopback = 10e6;
const duration = 5e9;

type SmallHost = Pick<Host, "id" | "now" | "random" | "after" | "send">;
type Start = (host: SmallHost) => { publish(): void; receive(from: number, payload: unknown): void };

/** Delays are multiples of the latencies, so that many events tie. */
const step = fc.oneof(
  fc.record({ after: fc.constantFrom(0, loopback, latency, 2 * latency, 1.2e9), reusesAction: fc.boolean() }),
  fc.record({
    to: fc.integer({ min: 1, max: nodes }),
    payload: fc.constantFrom<unknown>(0, -0, null),
    bytes: fc.constantFrom(10, 20),
  }),
  fc.record({ cancel: fc.nat(5) }),
);
const scripts = fc.array(fc.array(step, { minLength: 2, maxLength: 6 }), {
  minLength: 20,
  maxLength: 200,
  size: "max",
});
type Script = typeof scripts extends fc.Arbitrary<infer Value> ? Value : never;

/** Each call of any node is logged, and takes the next steps of the script. Handles outlive their timers. */
function logOf(script: Script, run: (start: Start) => readonly number[]) {
  const calls: unknown[] = [];
  const bytesReceived = run((host) => {
    const handles: Cancellable[] = [];
    const tick = () => act("tick");
    function act(...cause: unknown[]): void {
      const steps = script[calls.length] ?? [];
      calls.push([host.now(), host.id, host.random(), ...cause]);
      for (const one of steps) {
        const number = handles.length;
        if ("after" in one) handles.push(host.after(one.after, one.reusesAction ? tick : () => act("timer", number)));
        else if ("to" in one) host.send(one.to, one.payload, one.bytes);
        else handles.at(-1 - one.cancel)?.cancel();
      }
    }
    act("start");
    return { publish() {}, receive: act };
  });
  return { calls, bytesReceived };
}

/** A list that is sorted for each event. Datagrams leave when the call that sent them has returned. */
function reference(start: Start): number[] {
  const events: { time: number; poster: number; fire(): void }[] = [];
  const outbox: typeof events = [];
  const bytesReceived = new Array(nodes).fill(0);
  let now = 0;
  const hostOf = (id: number): SmallHost => ({
    id,
    now: () => now,
    random: seedrandom.alea(`seed 1/node ${id}/life 1`),
    after(delay, fire) {
      const event = { time: now + delay, poster: id, fire };
      events.push(event);
      return { cancel: () => Object.assign(event, { fire() {} }) };
    },
    send(to, payload, bytes) {
      const fire = () => {
        bytesReceived[to - 1] += bytes;
        started[to - 1]!.receive(id, payload);
      };
      outbox.push({ time: now + (to === id ? loopback : latency), poster: id, fire });
    },
  });
  const started = Array.from({ length: nodes }, (_, index) => start(hostOf(index + 1)));
  for (;;) {
    events.push(...outbox.splice(0));
    const event = events.sort((a, b) => a.time - b.time || a.poster - b.poster).shift();
    if (event === undefined || event.time > duration) return bytesReceived;
    now = event.time;
    event.fire();
  }
}

const scenario = scenarioOf(`name: reference
duration: ${duration} ns
protocol: { module: push.mjs }
cluster: { nodes: ${nodes}, start: { within: 0 } }
network: { sites: { latency: ${latency} ns }, loopback: ${loopback} ns }
host: { processing: { message: 0 us, info: 0 us } }`);

test.each([
  { idleTimers: 0, numRuns: cases(1000, 30) },
  // Enough for the queue to prefetch.
  { idleTimers: 6000, numRuns: cases(30, 3) },
])("calls equal those of a plain host, beside $idleTimers idle timers a node", { tags: "slow" }, async (options) => {
  const simulated = (start: Start) => {
    const protocol = {
      name: "scripted",
      start(host: Host) {
        for (let timer = 0; timer < options.idleTimers; timer++) host.after(0.9e9 + 1000 * timer, () => {});
        return start(host);
      },
    };
    return simulate(scenario, { protocol, seed: 1 }).measurements.bytes.receivedPerNode;
  };
  await fc.assert(
    fc.property(scripts, (script) => {
      expect(logOf(script, simulated)).toEqual(logOf(script, reference));
    }),
    { numRuns: options.numRuns },
  );
});
