import { readFileSync } from "node:fs";
import { basename } from "node:path";
import type { Info } from "../../src/gossip/info.ts";
import type { Request, Response } from "../../src/gossip/wire/messages.ts";
import { sumBy } from "../../src/kernel/sum.ts";
import { buildReport } from "../../src/report/run/report.ts";
import { parseScenario } from "../../src/scenario/parse.ts";
import type { Scenario } from "../../src/scenario/scenario.ts";
import type { Probe } from "../../src/simulation/trace.ts";
import { measure, measuredRun, run } from "../running.ts";
import { parse } from "../scenario/support.ts";
import { modules } from "./modules.ts";

/** A small world with a crash in it, on which the measurements are checked against what a plain record of all events says. */
export function smallWorld(changes = ""): Scenario {
  return parse(
    `
name: small
duration: 20 s
cluster: { nodes: 7, start: { ids: at-start, dialSelf: true, within: 50 ms } }
network:
  sites: { names: [a, b, c], latency: 40 ms, within: 0.5 ms }
  jitter: { kind: lognormal, sigma: 0.1 }
  host: { up: 100 Mbit/s, down: 100 Mbit/s }
workload:
  - { use: cockroach-2.1 }
  - { key: "load:{node}", from: all, every: 300 ms, jitter: 50 %, size: 40 B, ttl: 5 s }
faults:
  - { at: 8 s, crash: [5, 6], restart: 3 s }
${changes}`,
    { file: "small.yaml" },
  );
}

export interface Recorded {
  readonly stored: { time: number; node: number; info: Info }[];
  /** After the end, while the run went on for its open deliveries. */
  readonly storedLater: Recorded["stored"];
  readonly sent: { time: number; node: number; message: Request | Response }[];
  /** What left for the wire, by the time at which it left. */
  readonly wire: { time: number; node: number; bytes: number }[];
  readonly life: { time: number; node: number; up: boolean }[];
}

/** Runs it and keeps everything. */
export function measured(scenario: Scenario, options: { seed?: number; wire?: "counted" | "encoded" } = {}) {
  const measurement = measure(scenario);
  const recorded: Recorded = { stored: [], storedLater: [], sent: [], wire: [], life: [] };
  const recorder: Probe = {
    stored: (time, node, info) => recorded.stored.push({ time, node, info }),
    messageSent: (time, node, message) => recorded.sent.push({ time, node, message }),
    wireMessage: (time, node, { messageBytes, compression, framing, tls, headers }) =>
      recorded.wire.push({ time, node, bytes: messageBytes + compression + framing + tls + headers }),
    wireControl: (time, node, _component, bytes) => recorded.wire.push({ time, node, bytes }),
    nodeUp: (time, node) => recorded.life.push({ time, node, up: true }),
    nodeDown: (time, node) => recorded.life.push({ time, node, up: false }),
  };
  const later: Probe = {
    stored: (time, node, info) => time > scenario.duration && recorded.storedLater.push({ time, node, info }),
    isWaiting: () => false,
  };
  const seed = options.seed ?? 1;
  run(scenario, { seed, probes: [...measurement.probes, recorder, later], wire: options.wire ?? "counted" });
  return { recorded, measurements: measurement.measurements(), fingerprint: measurement.fingerprint() };
}

/** A scenario of these fields; JSON is YAML. A module is one of `files`, of `modules`, or of the example protocols. */
export function scenarioOf(fields: object, files: Record<string, string> = {}): Scenario {
  return parseScenario({
    file: "test.yaml",
    text: JSON.stringify({ name: "test", network: { sites: { latency: "1 ms" } }, ...fields }),
    read: (path) =>
      files[basename(path)] ??
      modules[basename(path)] ??
      (path.endsWith(".mjs")
        ? readFileSync(new URL(`../../examples/protocols/${basename(path)}`, import.meta.url), "utf8")
        : ""),
  });
}

/** The report of a scenario, over all its seeds. */
export function reportOf(fields: object, files: Record<string, string> = {}) {
  const scenario = scenarioOf(fields, files);
  const runs = scenario.seeds.map((seed) => measuredRun(scenario, seed));
  const report = buildReport(scenario, runs);
  return { ...report, ...report.runs[0]! };
}

/** The report of a scenario of version 2. */
export const latestReportOf = (fields: object, files = {}) => reportOf({ version: 2, ...fields }, files);

/** Returns the `cluster` fields of a fixed overlay, given its number of nodes. */
const shaped = (overlay: string) => (nodes: number) => ({ nodes, overlay });
export const [line, ring, star, tree] = ["line", "ring", "star", "tree"].map(shaped);

/** The overlay of two cliques with one link between them. */
export function barbellOf(nodes: number) {
  const half = nodes >> 1;
  const cliques = [`1-${half}`, `${half + 1}-${nodes}`].map((side) => [side, side]);
  return { edges: [...cliques, [half, half + 1]] };
}

/** Nodes 2 and 3 dial node 1, 100 ms away, and nothing is published but a sentinel and this workload. */
export const quietStar = (workload: object[]) => ({
  duration: "20 s",
  cluster: { nodes: 3, descriptors: false, join: "first", start: { ids: "at-start", within: "0 s", listen: "early" } },
  network: { sites: { latency: "100 ms" } },
  protocol: { preset: "cockroach-2.1", clientsInterval: "off" },
  workload: [{ key: "sentinel", from: 1, at: "1 s", size: "1 B" }, ...workload],
});

/** The payload bytes of these recorded messages. */
export const payloadOf = (sent: Recorded["sent"]) => sumBy(sent, ({ message }) => message.length);
