import { expect, test } from "vitest";
import { Simulation } from "../../src/index.ts";

const ms = 1e6;

test("until asks once an interval, and a last time exactly at its timeout", async () => {
  const sim = await Simulation.start({ cluster: { nodes: 1 }, network: { sites: { latency: "1 ms" } } });
  await sim.advance("7 ms");
  const asked = [];
  const never = () => void asked.push(sim.now / ms);
  await expect(sim.until(never, { timeout: "25 ms", interval: "10 ms" })).rejects.toMatchObject({ time: 32 * ms });
  expect(asked).toEqual([7, 17, 27, 32]);
  expect(await sim.until(() => sim.now >= 35 * ms, { timeout: "3 ms", interval: "2 ms" })).toBe(3 * ms);
  await sim.stop();
});
