import { expect, test } from "vitest";
import { withGatedCosts } from "../../../src/measure/costs/gated-costs.ts";
import { entriesByKind, KeyForms } from "../../../src/measure/costs/key-forms.ts";

const cost = (pattern: string, bytes: number, more = {}) => ({ pattern, bytes, count: 2, size: bytes / 10, ...more });

function runWith(forms: object[] | undefined, compression = 0) {
  return {
    metrics: { "bytes.wirePerUpdate.a:*": 500, "wire.compression": compression },
    measurements: { bytes: { costs: { byKind: [cost("a:*", 500, { forms })] } } },
  };
}

const gated = (...runs: ReturnType<typeof runWith>[]) => {
  const { "wire.compression": _, ...metrics } = withGatedCosts(runs)[0].metrics;
  return metrics;
};

const [x, y] = [cost("a:x", 100), cost("a:y", 900)];

test("forms that every run has replace their kind, and have sizes with compression", () => {
  const costs = {
    "bytes.wirePerUpdate.a:x": 100,
    "bytes.wirePerUpdate.a:y": 900,
    "updates.costed.a:x": 2,
    "updates.costed.a:y": 2,
  };
  expect(gated(runWith([x, y]), runWith([x, y]))).toEqual(costs);
  expect(gated(runWith([x, y], -50))).toEqual({ ...costs, "infos.size.a:x": 10, "infos.size.a:y": 90 });
  expect(gated(runWith(undefined, -50))).toEqual({
    "bytes.wirePerUpdate.a:*": 500,
    "infos.size.a:*": 50,
    "updates.costed.a:*": 2,
  });
});

test("a kind stays for the forms that only some runs have", () => {
  expect(gated(runWith([x, y]), runWith([x, cost("a:z", 900)]))).toEqual({
    "bytes.wirePerUpdate.a:*": 500,
    "bytes.wirePerUpdate.a:x": 100,
    // No byte counts twice: the kind's 1,000 B are the form's 200 B and these.
    "updates.costed.a:*": 1.6,
    "updates.costed.a:x": 2,
  });
});

test("a form keeps the marks of a lower bound and of the start-up", () => {
  const [{ metrics, censored }] = withGatedCosts([runWith([cost("a:x", 1, { censored: true }), { ...y, early: 2 }])]);
  expect([censored, metrics["warmup.updates.a:y"]]).toEqual([["bytes.wirePerUpdate.a:x"], 2]);
});

test("a form keeps its pace", () => {
  expect(gated(runWith([{ ...x, paced: 3.5 }, y]))["updates.paced.a:x"]).toBe(3.5);
});

test("entries that differ only in size are different forms, and keep their names when they grow", () => {
  const formsOf = (...sizes: number[]) => {
    const scenario = {
      cluster: { nodes: [{}, {}] },
      workload: sizes.map((size) => ({ infos: [{ key: "k", size }], from: [1], every: 1e9 })),
    };
    const forms = new KeyForms(scenario, "k", entriesByKind(scenario).get("k"));
    return sizes.map((size) => forms.of({ key: "k", origin: 1, length: size + 30 }));
  };
  expect(new Set(formsOf(100, 10_000)).size).toBe(2);
  expect(formsOf(10_000, 100)).toEqual(formsOf(100, 10_000).reverse());
  expect(formsOf(200, 10_000)).toEqual(formsOf(100, 10_000));
});

test("the form of a key from code lacks its numbers, and any part that takes many names", () => {
  const forms = new KeyForms({}, "app/*");
  const users = [..."abcdefghijklmnopq"].map((name) => `app/v1/user/${name}/seen`);
  const first = ["app/v1/load/12", "app/v1/routes", ...users].map((key) => forms.of({ key }));
  expect([...new Set(first.map((form) => forms.final(form)))]).toEqual([
    "app/v*/load/*",
    "app/v*/routes",
    "app/v*/user/*/seen",
  ]);
});
