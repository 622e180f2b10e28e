import { expect, it } from "vitest";
import { csvLines, nameWithUnit } from "../../../src/report/tables/table.ts";
import { metrics } from "../../../src/scenario/metrics/catalog.ts";
import { runsTable } from "../../../src/studies/sweep/report/runs-table.ts";
import { madeSweeps } from "./made-sweeps.ts";
import { makeSweep, names, numbers, together } from "./support.ts";

const sweepCsv = (...parameters: Parameters<typeof runsTable>) => csvLines(runsTable(...parameters));

const nodes = numbers("cluster.nodes", [65, 130]);

it("has a column for each swept field, those of labels, the seed, every metric and the fingerprint", () => {
  const version = together("version", ["protocol.preset", "protocol.highWaterStamps"], {
    "v2.1, full": ["cockroach-2.1", "full"],
    'the "new"': ["cockroach-2.1", "delta"],
  });
  const sweep = makeSweep({ axes: [nodes, version], seeds: [7] }, ([level]) => ({
    "membership.time": level === 0 ? null : 1_250_000_000,
    "membership.share": 0.125,
    "bound.overhead": Number.POSITIVE_INFINITY,
  }));
  const rows = [...sweepCsv(sweep)].map((line) => line.slice(0, -1));
  const all = metrics.map(({ name, unit }) => nameWithUnit(name, unit)).join(",");
  const first = "cluster.nodes,protocol.preset,protocol.highWaterStamps,version,seed";
  expect(rows[0]).toBe(`${first},${all},fingerprint,censored`);
  expect(rows[1]).toMatch(/^65,cockroach-2\.1,full,"v2\.1, full",7,,0\.125,0,.*,,00000007,$/);
  expect(rows[4]).toMatch(/^130,cockroach-2\.1,delta,"the ""new""",7,1250000000,0\.125,0,.*,,00000bbf,$/);
  expect(rows).toHaveLength(5);
});

it("has a separate column for labels that differ from the values", () => {
  const head = (...axes: Parameters<typeof makeSweep>[0]["axes"]) =>
    [...sweepCsv(makeSweep({ axes }, () => ({})))][0]!.replace(/,seed,.*\n/, "");
  const { levels } = nodes;
  expect(head(nodes, names("transport", ["tcp", "grpc"]))).toBe("cluster.nodes,transport");
  expect(head({ ...nodes, levels: levels.map((level) => ({ ...level, label: `${level.label} nodes` })) })).toBe(
    "cluster.nodes,cluster.nodes label",
  );
  expect(head(together("two, three", ["two", "three"], { x: ["a", "b"] }))).toBe('two,three,"two, three"');
});

it("has numbers for quantities, and words beside them", () => {
  const axes = [
    names("network.loss", ["0", "2 %"]),
    names("network.bandwidth", ["unlimited", "1 Mbit/s"]),
    names("network.sites.latency", ["500 µs", "10 ms"]),
    names("cluster.join", ["line", "3"]),
  ];
  const points = [0, 1].map((level) => axes.map(() => level));
  const rows = [...sweepCsv(makeSweep({ axes, seeds: [1], points }, () => ({})))];
  expect(rows[0]).toMatch(
    /^network\.loss_share,network\.bandwidth,network\.bandwidth_bits_per_second,network\.sites\.latency_ns,cluster\.join,seed,/,
  );
  expect(rows[1]).toMatch(/^0,unlimited,,500000,line,1,/);
  expect(rows[2]).toMatch(/^0\.02,,1000000,10000000,3,1,/);
});

it("has no rows for unfinished runs", () => {
  const rows = [...sweepCsv(madeSweeps.incomplete!())];
  expect(rows).toHaveLength(1 + 21);
  expect(rows.filter((row) => row.startsWith("195,full,"))).toEqual([]);
});

it("reads each point once, when its rows are needed", () => {
  const asked: number[] = [];
  const sweep = makeSweep({ axes: [nodes], seeds: [1, 2] }, () => ({}));
  const lines = sweepCsv({
    ...sweep,
    runsOf: (point) => {
      asked.push(point);
      return sweep.runsOf(point);
    },
  });
  lines.next();
  expect(asked).toEqual([]);
  lines.next();
  lines.next();
  expect(asked).toEqual([0]);
  expect([...lines]).toHaveLength(2);
  expect(asked).toEqual([0, 1]);
});
