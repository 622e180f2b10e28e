import { test } from "vitest";
import fc from "../../property.ts";
import { isRelease } from "../../tier.ts";
import { checkDeployment, deploymentHistories } from "./deployments.ts";

test("behind a balancer and after churn, clusters merge in time and keep the last writes", {
  timeout: 3_600_000,
}, async () => {
  const numRuns = Number(process.env.HISTORIES ?? (isRelease ? 150 : 8));
  await fc.assert(fc.property(deploymentHistories, checkDeployment), { numRuns, endOnFailure: true });
});

test.each([false, true])("a long partition heals in time after 110 pods have gone (crashed: %s)", (podsCrash) => {
  const cluster = { nodes: 9, seed: 1, hasLocality: false, latency: "1 ms" } as const;
  return checkDeployment({ ...cluster, waves: 11, podsCrash, losesBalancer: true, order: ["partition"], choice: 30 });
});
