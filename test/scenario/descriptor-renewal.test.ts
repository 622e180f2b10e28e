import { expect, test } from "vitest";
import { outlivesDescriptors } from "../../src/scenario/cockroach/descriptor-traffic.ts";
import { base, parse } from "./support.ts";

// The descriptors of version 2.1 last two hours.
test.each([
  [["duration=7199 s"], false],
  [["duration=7200 s"], true],
  [["duration=7200 s", "workload=[{ use: cockroach-2.1 }]"], false],
])("with %j, the cluster has to renew descriptors: %s", (overrides, renews) => {
  expect(outlivesDescriptors(parse(`${base}workload: []`, { overrides }))).toBe(renews);
});
