import { join } from "node:path";
import { describe, expect, test } from "vitest";
import type { Probe } from "../../src/simulation/trace.ts";
import { run } from "../running.ts";
import { parseFile } from "../scenario/support.ts";
import { second } from "./support.ts";

type Row = "protobuf" | "after snappy" | "framed" | "TCP payload" | "IP" | "TCP payload, TLS" | "IP, TLS";

/**
 * What captures of the original's loopback show, in bytes per gossip message over 60 s from 10 s after the start; `framed` is with gRPC's prefix and a
 * DATA header, and from `TCP payload` on the heartbeats of all connections are in it.
 */
const captured: Readonly<Record<3 | 9, Readonly<Record<Row, number>>>> = {
  3: {
    protobuf: 130.9,
    "after snappy": 141.6,
    framed: 155.6,
    "TCP payload": 190.7,
    IP: 288.1,
    "TCP payload, TLS": 217.3,
    "IP, TLS": 317.9,
  },
  9: {
    protobuf: 244.0,
    "after snappy": 204.5,
    framed: 218.5,
    "TCP payload": 239.3,
    IP: 334.4,
    "TCP payload, TLS": 266.0,
    "IP, TLS": 364.2,
  },
};
const rows = Object.keys(captured[3]) as Row[];

describe("the recorded workload at 3 nodes", () => {
  const simulated = bytesPerMessage(3);

  test.each(rows)("%s: within 5 % of the capture", (row) => {
    expect(off(simulated[row], captured[3][row])).toBeLessThan(0.05);
  });
});

describe("the recorded workload at 9 nodes", () => {
  const simulated = bytesPerMessage(9);

  // The captured run's messages are longer than those of any other recorded run, more infos having coalesced into each: 244.0 bytes
  // instead of 217.3, 218.5 and 221.9.
  test("protobuf: within 5 % of what was recorded without a capture", () => {
    expect(off(simulated.protobuf, 218.5)).toBeLessThan(0.05);
  });

  // Longer messages have more to compress; how these would come out in messages as long is not known.
  test("after snappy: within 7 % of the capture, from messages a tenth shorter", () => {
    expect(off(simulated["after snappy"], captured[9]["after snappy"])).toBeLessThan(0.07);
  });

  test.each(rows.slice(2))("%s: around messages as long as the captured ones, within 5 % of the capture", (row) => {
    const added = simulated[row] - simulated["after snappy"];
    expect(off(captured[9]["after snappy"] + added, captured[9][row])).toBeLessThan(0.05);
  });
});

function off(simulated: number, captured: number): number {
  return Math.abs(simulated / captured - 1);
}

/** The median over some seeds, row by row. */
function bytesPerMessage(nodes: 3 | 9): Readonly<Record<Row, number>> {
  const runs = [1, 2, 3, 4, 5].map((seed) => ({
    ...bytesInOneRun(nodes, seed, "grpc"),
    ...bytesInOneRun(nodes, seed, "grpc-tls"),
  }));
  const median = (row: Row) => runs.map((run) => run[row]!).sort((a, b) => a - b)[Math.floor(runs.length / 2)]!;
  return Object.fromEntries(rows.map((row) => [row, median(row)])) as Record<Row, number>;
}

function bytesInOneRun(nodes: number, seed: number, kind: "grpc" | "grpc-tls"): Partial<Record<Row, number>> {
  const file = join(import.meta.dirname, `../../scenarios/reference/in-phase-${nodes}.yaml`);
  const scenario = parseFile(file, [`network.transport={ kind: ${kind}, compression: snappy }`]);
  const isInside = (time: number) => time >= 10 * second && time < 70 * second;
  let messages = 0;
  const sums = { protobuf: 0, compressed: 0, framed: 0, payload: 0, packets: 0 };
  const probe: Probe = {
    wireMessage(time, _node, { messageBytes, compression, framing, tls, headers }) {
      if (!isInside(time)) return;
      messages++;
      const compressed = messageBytes + compression;
      sums.protobuf += messageBytes;
      sums.compressed += compressed;
      sums.framed += compressed + framing;
      sums.payload += compressed + framing + tls;
      sums.packets += compressed + framing + tls + headers;
    },
    wireControl(time, _node, component, bytes) {
      if (!isInside(time)) return;
      if (component !== "headers" && component !== "acknowledgements") sums.payload += bytes;
      sums.packets += bytes;
    },
  };
  run(scenario, { seed, probes: [probe] });
  const { protobuf, compressed, framed, payload, packets } = sums;
  if (kind === "grpc-tls") return { "TCP payload, TLS": payload / messages, "IP, TLS": packets / messages };
  return {
    protobuf: protobuf / messages,
    "after snappy": compressed / messages,
    framed: framed / messages,
    "TCP payload": payload / messages,
    IP: packets / messages,
  };
}
