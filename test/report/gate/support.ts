import { compareToBaseline } from "../../../src/report/check/baseline-comparison.ts";
import { makeRecord, makeRun } from "../make-records.ts";

export const [bytes, time, delivered] = ["bytes.wire", "dissemination.t99.p50", "dissemination.delivered"];

export const gateOn = (...metrics) => ({ threshold: 0.05, metrics, hasFixedSeeds: false });

/** `count` values, of which the first ones are special. */
export const seeds = (count, usual, ...first) => [...first, ...Array(count - first.length).fill(usual)];

/** Columns in which each of `count` seeds has these values. */
export const alike = (count, values) =>
  Object.fromEntries(Object.entries(values).map(([name, value]) => [name, seeds(count, value)]));

/** Runs from a column of values for each metric. `">5"` is censored. Other values mean other events. */
export function runsOf(columns) {
  return Object.values(columns)[0].map((_, index) => {
    const row = Object.entries(columns).map(([name, values]) => [name, values[index]]);
    const metrics = row.map(([name, value]) => [name, typeof value === "string" ? Number(value.slice(1)) : value]);
    const censored = row.filter(([, value]) => typeof value === "string").map(([name]) => name);
    return { ...makeRun(index + 1, Object.fromEntries(metrics), row.join()), ...(censored.length > 0 && { censored }) };
  });
}

export const recordOf = (columns, fields = {}) => ({ ...makeRecord(...runsOf(columns)), ...fields });

export const gated = (before, after, gate = gateOn(...Object.keys(before))) =>
  compareToBaseline(recordOf(before), recordOf(after), { tolerances: [], gate });

export const exact = (before, after, tolerances = []) =>
  compareToBaseline(recordOf(before), recordOf(after), { tolerances });

/** A gate on wire bytes, whose twenty seeds were recorded with 100 each. */
export const fromHundred = (usual, ...first) =>
  gated({ [bytes]: seeds(20, 100) }, { [bytes]: seeds(20, usual, ...first) });

export function checkedWith(comparison, fields = {}) {
  return {
    ...{ name: "a", file: "a.yaml", expectations: [], divergence: null, failed: [], comparison },
    seeds: comparison?.after.runs.map(({ seed }) => seed) ?? [1],
    current: comparison?.after ?? null,
    commands: { replay: (seed) => `REPLAY ${seed}`, record: "RECORD" },
    ...fields,
  };
}

export const payload = (after, ...tolerances) =>
  exact({ "bytes.total": [100] }, { "bytes.total": [after] }, tolerances);
export const noisy = gated({ [bytes]: [100, 100, 100] }, { [bytes]: [100, 120, 110] });
export const checks = {
  same: checkedWith(fromHundred(100)),
  within: checkedWith(fromHundred(101)),
  better: checkedWith(fromHundred(80)),
  worse: checkedWith(fromHundred(120, 119, 121)),
  undecided: checkedWith(noisy),
  strict: checkedWith(noisy, { isStrict: true }),
  violated: checkedWith(fromHundred(120), { expectations: [{ label: "x", met: false, words: "y" }] }),
  failed: checkedWith(null, { failed: [{ seed: 1, reason: "z" }] }),
  unrecorded: checkedWith(null),
  tolerated: checkedWith(payload(101, { metrics: "bytes.*", tolerance: 0.5 })),
  "more seeds": checkedWith(payload(100), { seeds: [1, 2] }),
  redefined: checkedWith({ ...payload(100), redefined: [time] }),
};
