import { test } from "vitest";
import fc from "../../property.ts";
import { isRelease } from "../../tier.ts";
import { checkDeployment, deploymentHistories } from "./deployments.ts";

test("behind a balancer and after churn, clusters merge in time and keep the last writes", {
  timeout: 3_600_000,
}, async () => {
  const numRuns = Number(process.env.HISTORIES ?? (isRelease ? 150 : 8));
  await fc.assert(fc.asyncProperty(deploymentHistories, checkDeployment), { numRuns, endOnFailure: true });
});
