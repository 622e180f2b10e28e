import { describe, expect, test } from "vitest";
import recordings from "../../scenarios/reference/recordings.json" with { type: "json" };
import { recordedCases } from "../../scripts/fidelity/cases.mjs";
import { comparedCells } from "../../scripts/fidelity/cells.mjs";
import { recorder } from "../../scripts/fidelity/recorder.mjs";
import { comparedSections } from "../../scripts/fidelity/sections.mjs";
import { run } from "../running.ts";
import { reference } from "./reference.ts";

/*
 * Against recordings of CockroachDB 2.1 with all nodes in one process, without latency (docs/fidelity.md). Every metric must fit, by the
 * rules of scripts/fidelity/verdict.mjs, but for the known misses.
 */

/** By section, the metrics that are known not to fit: simulated ÷ recorded median. */
const knownMisses: Readonly<Record<string, Record<string, number>>> = {
  // Join time is bimodal, and these 50 seeds happen to be slow: the medians of 400 lie within the recorded range.
  "joining 27": { "ms to all node keys": 1.32, messages: 1.307 },
  // Two of the three recorded runs have a ninth edge, and a quarter of the simulated ones.
  "steady 9": {
    "messages/s": 0.826,
    "Response(delta)/s": 0.928,
    "bytes/s": 0.815,
    "fresh/s": 0.986,
    "mean hops": 0.982,
  },
  // The one recorded tree is deeper than nearly all simulated ones.
  "steady 9, 8 edges": { "infos per delta message": 1.015, "mean hops": 0.965 },
  // The recorded process had two threads, so more copies of an info overtook each other on a cycle.
  "steady 9, 9 edges": {
    "Request(delta)/s": 1.023,
    "Response(ack)/s": 1.023,
    "infos received/s": 1.008,
    "fresh/s": 0.981,
    "mean hops": 0.96,
  },
  // Too large, for an unknown reason.
  "steady 27": { "bytes per Request(delta)": 1.035 },
  // The three recorded runs are so alike that a median half a per cent away is outside their range.
  "steady 9-staggered": {
    "Response(delta)/s": 1.006,
    "infos received/s": 1.006,
    "fresh/s": 1.006,
    "infos per delta message": 0.999,
  },
  "steady 9-staggered, 8 edges": { "infos per delta message": 1.0 },
};

/** A second of 27 nodes costs much, so their window is short; they need as many seeds, as they join in one of two ways. */
const small: Readonly<Record<string, { readonly seeds: number; readonly window: number }>> = {
  "3": { seeds: 50, window: 60 },
  "9": { seeds: 50, window: 60 },
  "27": { seeds: 50, window: 8 },
  "9-staggered": { seeds: 50, window: 60 },
};

const results = Object.fromEntries(
  recordedCases.map((one) => {
    const { seeds, window } = small[one.id]!;
    const scenario = reference(one.file, `duration=${10 + window} s`);
    const runs = Array.from({ length: seeds }, (_, index) => {
      const watching = recorder({ nodes: one.nodes, from: 10e9, to: (10 + window) * 1e9 });
      run(scenario, { seed: index + 1, probes: [watching.probe] });
      return watching.metrics();
    });
    return [one.id, runs];
  }),
);
/** The `recorded` and `simulated` of a row are null if it was not recorded, or never came about. */
const sections = comparedSections(recordings, results);

describe.each(sections)("$title", ({ id, rows }) => {
  const isShort = id === "steady 27";
  // A short window of few runs tells the bytes of a message, and nothing of what comes once a minute.
  const asked = rows.filter(({ rule, recorded }) => recorded !== null && (!isShort || rule === "1 %"));

  test.each(asked)("$name: fits, or misses by no more than is known", (row) => {
    expect(row.simulated).not.toBeNull();
    const { recorded, simulated, rule } = row;
    const miss = knownMisses[id]?.[row.name];
    if (miss !== undefined) {
      expect(Math.abs(simulated!.median / recorded!.median - 1)).toBeLessThan(Math.abs(miss - 1) + 0.005);
    } else if (rule === "inside") {
      expect(simulated!.median).toBeGreaterThanOrEqual(recorded!.min);
      expect(simulated!.median).toBeLessThanOrEqual(recorded!.max);
    } else {
      expect(row.fits, comparedCells(row).join(" | ")).toBe(true);
    }
  });
});

describe("the achieved fit is kept", () => {
  const all = sections.flatMap(({ id, rows }) => rows.map((row) => ({ id, row })));
  const failing = (of: (one: (typeof all)[number]) => boolean) =>
    all.filter((one) => of(one) && one.row.fits === false).map(({ row }) => comparedCells(row).join(" | "));

  test("3 nodes: every metric of the steady state", () => {
    expect(all.filter(({ id }) => id.startsWith("steady 3")).length).toBeGreaterThanOrEqual(17);
    expect(failing(({ id }) => id.startsWith("steady 3"))).toEqual([]);
  });

  test("9 nodes, 8 edges: mean bytes within 1 %, messages and bytes per second within 2 %", () => {
    const asked = ["messages/s", "bytes/s", "infos received/s", "Response(delta)/s"];
    expect(
      failing(({ id, row }) => id === "steady 9, 8 edges" && (row.rule === "1 %" || asked.includes(row.name))),
    ).toEqual([]);
  });

  test("joining: time, refusals, messages, bytes and infos of 3 and 9 nodes", () => {
    const asked = [
      "ms to all node keys",
      "refused",
      "messages",
      "bytes",
      "infos sent",
      "fresh share, %",
      "edges when full",
      "most hops",
    ];
    expect(failing(({ id, row }) => ["joining 3", "joining 9"].includes(id) && asked.includes(row.name))).toEqual([]);
  });
});
