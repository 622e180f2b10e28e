import { expect, test } from "vitest";
import { openConnections } from "../../src/measure/members/open-connections.ts";
import { fanOut, type Probe } from "../../src/simulation/trace.ts";
import { measure, recorder, run } from "../running.ts";
import { smallWorld } from "./support.ts";

function runWith(others: readonly Probe[]) {
  const scenario = smallWorld();
  const measured = measure(scenario);
  const recorded = recorder(scenario, 1);
  const probes = [...measured.probes, recorded, ...others];
  run(scenario, { seed: 1, probes });
  const results = [measured.fingerprint(), measured.measurements(), recorded.recording(measured.ages())];
  return { copies: fanOut(probes).keepsMessages, results };
}

test("an ordinary run copies no message, and measures the same as one that does", { tags: "slow" }, () => {
  const [viewed, copied] = [runWith([]), runWith([{ messageReceived() {} }])];
  expect([viewed.copies, copied.copies]).toEqual([false, true]);
  expect(viewed.results).toEqual(copied.results);
});

test("no built-in probe asks for copies of messages", () => {
  const scenario = smallWorld();
  expect(fanOut([...measure(scenario).probes, recorder(scenario, 1), openConnections()]).keepsMessages).toBe(false);
});
