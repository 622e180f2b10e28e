import { invariantsProbe } from "../../../src/cockroach/invariants/invariants-probe.ts";
import { defineScenario } from "../../../src/library/scenarios.ts";
import type { App, AppHost, GossipNode } from "../../../src/node/app/interface.ts";
import { unixTimeOf } from "../../../src/node/app/time.ts";
import { driverOf } from "../../../src/runner/drivers.ts";
import { begin } from "../../../src/simulation/run.ts";
import fc from "../../property.ts";
import { shortenRetention } from "../app/older-records.ts";
import { Model, read } from "./model.ts";

// Times are in tenths of a second at the default failure timeout. The variants "hours" and "day" stretch them.
const time = fc.integer({ min: 0, max: 300 });
const span = fc.oneof(fc.integer({ min: 1, max: 30 }), fc.integer({ min: 30, max: 250 }));
const node = fc.integer({ min: 0, max: 6 });
const keys = ["a", "b", "c", "d", "e"];

const write = fc.record({
  at: time,
  node,
  key: fc.constantFrom(...keys),
  ttl: fc.constantFrom(null, null, null, 0, 1, 10, 100, 100_000),
  size: fc.oneof(
    { arbitrary: fc.constant(0), weight: 60 },
    { arbitrary: fc.constantFrom(10_000, 10_000, 140_000), weight: 4 },
  ),
});

const fault = fc.record({
  kind: fc.constantFrom("partition", "partition", "pause", "crash", "powerOff", "stop", "clock", "gone"),
  at: time,
  span,
  node,
  /** A bit for each node that is on the same side of a partition. */
  side: fc.integer({ min: 0, max: 127 }),
  offset: fc.constantFrom(-3600, -30, -1, 1, 30, 3600),
});

export const histories = fc.record({
  nodes: fc.integer({ min: 3, max: 7 }),
  seed: fc.integer({ min: 1, max: 1000 }),
  // Outages of up to 22 hours outlast tombstones in "hours", where a test shortens their retention, but not in "day".
  variant: fc.constantFrom("shipped", "shipped", "shipped", "regional", "hours", "day"),
  seeds: fc.integer({ min: 1, max: 3 }),
  lateStart: time,
  // Without slack a server takes three callers and forwards the rest, so even these few nodes form a deep tree.
  incomingSlack: fc.constantFrom(16, 4, 0),
  endsWithRollingRestart: fc.boolean(),
  writes: fc.array(write, { maxLength: 25, size: "max" }),
  faults: fc.array(fault, { maxLength: 7, size: "max" }),
});

export type History = typeof histories extends fc.Arbitrary<infer Value> ? Value : never;

/** Chance alone seldom keeps a node away from before a removal until its tombstone has gone. */
export const longAbsences = histories.map(
  (history): History => ({
    ...history,
    variant: "hours",
    writes: [...history.writes, ...[30, 60].map((at) => ({ at, node: 0, key: "f", ttl: at < 50 ? null : 0, size: 0 }))],
    faults: [...history.faults, { kind: "partition", at: 50, span: 250, node: 1, side: 0, offset: 1 }],
  }),
);

/** Most writes are ephemeral, and each process registers itself as it starts. */
export const ephemeralHistories = fc
  .tuple(histories, fc.nat(3), fc.constantFrom(1, 2))
  .map(([history, lasting, stretch]) => ({
    ...history,
    registers: true,
    writes: history.writes.map((write, index) => ({ ...write, ephemeral: index % 4 !== lasting })),
    // Long enough for the values of a node that is cut off to be collected.
    faults: history.faults.map((fault) => ({ ...fault, span: stretch * fault.span })),
  }));

const settling = 400;

/** Milliseconds for each unit of time. */
const unitOf = ({ variant }: History) => (variant === "hours" || variant === "day" ? 100_000 : 100);

function scenarioOf(history: History, more: object = {}) {
  const { nodes, variant, seeds } = history;
  const ms = (units: number) => `${units * unitOf(history)} ms`;
  const ids = Array.from({ length: nodes }, (_, index) => index + 1);
  const downUntil = new Map<number, number>();
  const faults = history.faults
    .toSorted((a, b) => a.at - b.at)
    .flatMap(({ kind, node, side, offset, ...times }): object[] => {
      const [id, at, span] = [1 + (node % nodes), ms(times.at), ms(times.span)];
      const part = ids.filter((other) => other === id || side & (1 << (other - 1)));
      const rest = ids.filter((other) => !part.includes(other));
      if (kind === "partition") return rest.length === 0 ? [] : [{ at, for: span, partition: [part, rest] }];
      if (kind === "clock") return [{ at, for: span, clock: { node: id, offset: `${offset} s` } }];
      if (times.at <= (downUntil.get(id) ?? -1)) return [];
      if (kind !== "pause") downUntil.set(id, kind === "gone" ? Number.POSITIVE_INFINITY : times.at + times.span + 2);
      if (kind === "pause") return [{ at, for: span, pause: id }];
      // Without any seed, a new node could not find the cluster.
      if (kind === "gone") return id === 1 ? [] : [{ at, powerOff: id }];
      return [{ at, [kind]: id, restart: span, ...(kind === "stop" ? { drain: ms(2) } : {}) }];
    });
  const groups = [
    { name: "early", nodes: nodes - 1, site: "west" },
    { name: "late", nodes: 1, site: "east", startDelay: ms(history.lateStart) },
  ];
  return defineScenario({
    name: "history",
    seed: history.seed,
    duration: ms(2000),
    cluster: { groups, join: { first: seeds } },
    // Large values are padding, which compression would remove.
    network: {
      sites: { names: ["west", "east"], latency: "30 ms", within: "2 ms" },
      transport: { compression: "none" },
    },
    // The seeds have no join list, so they need an address file to find the cluster during a rolling restart.
    host: { persistAddresses: true },
    protocol: {
      policy: variant === "regional" ? variant : "shipped",
      stallInterval: ms(10),
      bootstrapInterval: ms(10),
      cullInterval: ms(600),
      incomingSlack: history.incomingSlack ?? 16,
    },
    workload: [{ appKeys: ["*"], failureTimeout: ms(120) }],
    faults,
    ...more,
  } as never);
}

/** Runs a history in the simulator, and returns how it breaks the contract. */
export function problemsOf(history: History & { registers?: boolean }, withInvariants = false): string[] {
  using _ = history.variant === "hours" ? shortenRetention() : null;
  const scenario = scenarioOf(history, withInvariants ? { expect: { invariants: "converge" } } : {});
  const unit = unitOf(history);
  const clockSteps = history.faults.some(({ kind }) => kind === "clock");
  const model = new Model({ clockSteps, longOutages: history.variant === "hours" });
  const running = new Map<number, { node: GossipNode; host: AppHost; isReady: boolean }>();
  const app: App = (node, host) => {
    const own = { node, host, isReady: false };
    running.set(node.id, own);
    model.watch(node);
    if (history.registers) model.register(node);
    node.ready().then(() => (own.isReady = true));
  };
  const { probes, broken } = invariantsProbe(scenario);
  const wire = withInvariants ? "encoded" : "counted";
  const { world, scheduler, finish } = begin(driverOf(scenario, { app }), { seed: history.seed, probes, wire });
  const runTo = (units: number) => scheduler.run(units * unit * 1e6);
  const live = () =>
    [...running.values()].filter(({ node }) => !Reflect.get(node, "hasStopped")).sort((a, b) => a.node.id - b.node.id);
  for (const { at, node, ttl, ...rest } of history.writes.toSorted((a, b) => a.at - b.at)) {
    runTo(at);
    const writer = live().find((own) => own.node.id === 1 + (node % history.nodes));
    if (writer !== undefined && world.machine(writer.node.id).silentSince === null)
      model.write(writer.node, writer.host.now(), {
        ...rest,
        ttl: ttl && ttl * unit,
        lead: writer.host.now() - unixTimeOf(scheduler.now),
      });
  }
  // Half a unit away from any expiry.
  runTo(Math.max(300, ...history.faults.map(({ at, span }) => at + span)) + settling + 0.5);
  const check = () =>
    model.problems(
      live().map(({ node }) => node),
      live()[0]!.host.now(),
    );
  const problems = check();
  if (withInvariants) {
    finish();
    return [...problems, ...(broken() === null ? [] : [broken()!.text])];
  }
  if (problems.length > 0 || !history.endsWithRollingRestart || live().length < 2) return problems;
  const before = live()[0]!.node;
  for (const { node } of live()) {
    world.machine(node.id).hold("down");
    running.delete(node.id);
    scheduler.run(scheduler.now + 1e8);
    world.machine(node.id).release("down");
    for (let left = 1000; left > 0 && !running.get(node.id)?.isReady; left--) scheduler.run(scheduler.now + unit * 1e6);
  }
  scheduler.run(scheduler.now + 200 * unit * 1e6);
  const lost = keys.filter((key) => live().some(({ node }) => read(node, key) !== model.lasting(read(before, key))));
  return [...check(), ...lost.map((key) => `the rolling restart changed ${key}`)];
}
