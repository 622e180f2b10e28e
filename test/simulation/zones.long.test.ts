import { expect, test } from "vitest";
import { defineScenario, simulate } from "../../src/index.ts";

const ms = 1e6;

/** Each publisher sends its item to one node, in a datagram of 1,250 B, which takes 10 ms at 1 Mbit/s. */
function arrivals(pairs: Record<number, number>, network: object, faults: object[] = []): number[] {
  const times: number[] = [];
  const protocol = {
    name: "pairs",
    start: (host) => ({
      publish: () => host.send(pairs[host.id], host.now(), 1250 - 28),
      receive: (_from, sentAt) => times.push(host.now() - sentAt),
    }),
  };
  const workload = [{ key: "k:{node}", from: Object.keys(pairs).map(Number), at: "5 s", size: "1 B" }];
  const written = { version: 2, name: "zones", duration: "8 s", nodes: 9, workload, faults };
  simulate(defineScenario({ ...written, network: { zones: { count: 3, latency: "1 ms" }, ...network } }), { protocol });
  return times.map((time) => Math.round(time / ms));
}

const rate = "1 Mbit/s";
const mesh = { names: ["eu", "us", "asia"], latency: "40 ms" };
const ring = { generate: "ring", count: 3, latency: "40 ms" };
const cut = [{ linkDown: { between: ["site-1", "site-2"] }, at: "1 s" }];
const zoneByZone = { 1: 4, 2: 5, 3: 6 };

// Nodes 1 to 3 are in the zones of the first region, 4 to 6 in those of the second.
test.each([
  [
    "share their regions' link",
    zoneByZone,
    { sites: mesh, links: [{ between: ["eu", "us"], rate }] },
    [],
    [50, 60, 70],
  ],
  ["share each link of a graph", { 1: 7, 2: 8 }, { sites: { ...ring, generate: "line", rate } }, [], [100, 110]],
  ["do not use it among themselves", { 1: 2, 2: 3 }, { sites: { ...ring, rate } }, [], [1, 1]],
  [
    "may have their own",
    { 4: 5, 5: 6 },
    { sites: ring, links: [{ from: "site-2-a", to: "site-2-b", rate }] },
    [],
    [1, 11],
  ],
  ["lose it together", { ...zoneByZone, 4: 9 }, { sites: ring }, cut, [40]],
  ["are led around it", { 2: 6, 3: 1 }, { sites: ring, reroute: "1 s" }, cut, [1, 80]],
])("zones %s", (_, pairs, network, faults, expected) => expect(arrivals(pairs, network, faults)).toEqual(expected));

test("the regional policy sends an update into each other region once, whatever its zones", () => {
  const crossing = (zones: number) =>
    simulate(
      defineScenario({
        version: 2,
        name: "regional",
        nodes: 27,
        protocol: { policy: "regional" },
        network: { sites: mesh, zones },
        workload: [{ key: "k", size: "100 KiB" }],
      }),
    ).metrics["bytes.crossRegionWirePerUpdate"];
  for (const zones of [1, 3]) expect(Math.round(crossing(zones) / (100 * 1024))).toBe(2);
});
