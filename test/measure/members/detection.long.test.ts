import { expect, it } from "vitest";
import type { ConnectionEvent } from "../../../src/gossip/environment.ts";
import type { Info } from "../../../src/gossip/info.ts";
import { second } from "../../../src/kernel/time.ts";
import { run } from "../../running.ts";
import { measured, smallWorld } from "../support.ts";

it("a dead node is detected when its last peer has lost the connection, and when its liveness record is out of date", () => {
  const scenario = { ...smallWorld(), faults: smallWorld().faults.map((fault) => ({ ...fault, restart: null })) };
  const died = 8 * second;
  const { detection } = measured(scenario).measurements;
  const ends: Record<number, number> = { 5: died, 6: died };
  const renewed: Record<number, number> = {};
  const events: { time: number; node: number; event: ConnectionEvent }[] = [];
  run(scenario, {
    seed: 1,
    probes: [
      {
        connection: (time, node, event) => events.push({ time, node, event }),
        stored: (time, _, info: Info) => {
          const [, node] = /^liveness:(\d+)$/.exec(info.key) ?? [];
          if (info.peerId === 0 && node !== undefined) renewed[Number(node)] = time;
        },
      },
    ],
  });
  for (const { time, event } of events) {
    if (event.type !== "left" && event.type !== "hung-up") continue;
    if (time > died && event.peerId in ends) ends[event.peerId] = time;
  }
  expect(detection.connections).toMatchObject({ count: 2, max: Math.max(ends[5]!, ends[6]!) - died });
  expect(detection.liveness.max).toBe(Math.max(renewed[5]!, renewed[6]!) + 9 * second - died);
  expect(detection.undetected).toBe(0);
});

it("a node that returns before its liveness record is out of date was not detected", () => {
  const { detection } = measured(smallWorld()).measurements;
  expect(detection.liveness.count).toBe(0);
  expect(detection.undetected).toBe(2);
  expect(detection.returned.count).toBe(2);
});
