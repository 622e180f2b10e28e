// The gossipsub module over simulated TCP. `npm run bench -- gossipsub` compares it with js-libp2p.
import { fileURLToPath } from "node:url";
import { expect, test } from "vitest";
import gossipsub from "../../../examples/protocols/gossipsub.mjs";
import { loadScenario, simulate } from "../../../src/index.ts";
import { folderWith, gossipsim } from "../../cli/support.ts";
import { isRelease } from "../../tier.ts";
import { scenarioOf } from "../support.ts";

/** Node 1 publishes one message at 40 s. Returns each node's last life. */
function run({ cluster = "nodes: 16", options = "", faults = "" }) {
  const routers = new Map<number, { mesh: Set<number>; peers: Set<number> }>();
  const start = (host: { id: number }, given: object) =>
    routers.set(host.id, gossipsub.start(host, given)).get(host.id);
  const scenario = scenarioOf(`name: gossipsub
duration: 50 s
protocol: { module: gossipsub.mjs, options: { ${options} } }
cluster: { ${cluster} }
network: { sites: { latency: 10 ms } }
workload: [{ key: news, size: 2 kB, from: 1, at: 40 s }]
faults: [${faults}]
expect: { invariants: hold }`);
  const { metrics, measurements } = simulate(scenario, { protocol: { ...gossipsub, start } });
  expect(measurements.invariants?.text).toBeUndefined();
  return { metrics, routers };
}

test.each([
  "",
  "{ crash: 2-8, at: 5 s, restart: 3 s }",
  "{ powerOff: 2-8, at: 5 s, restart: 3 s }",
  "{ stop: 1-16, at: 5 s, restart: 1 s }",
  "{ pause: 2-8, at: 0.1 s, for: 10 s }",
  "{ partition: [[1, 2, 3], rest], at: 0 s, for: 10 s }",
  "{ partition: [[1, 2, 3], rest], at: 39 s, for: 4 s }",
])("all are connected, in a mutual mesh, and get the message, with faults: [%s]", (faults) => {
  // Without an overlay, every pair dials from both ends.
  for (const cluster of ["nodes: 16", "nodes: 16, overlay: full-mesh"]) {
    const { metrics, routers } = run({ cluster, faults, options: "dials: 15, FloodPublish: false" });
    expect(metrics["dissemination.deliveries"]).toBe(15);
    for (const [id, { mesh, peers }] of routers) {
      expect(peers.size).toBe(15);
      expect(mesh.size).toSatisfy((degree: number) => degree >= 4 && degree <= 12);
      for (const peer of mesh) expect(routers.get(peer)?.mesh).toContain(id);
    }
  }
});

test("on a line, each hop takes the latency and the validation, and one copy", () => {
  const { metrics } = run({ cluster: "nodes: 5, overlay: line", options: "validation_delay: 30 ms" });
  expect(metrics["dissemination.t100.max"]! / 1e6).toBeCloseTo(4 * (10 + 30), -1);
  expect(metrics["protocol.messages.publish"]).toBe(4);
});

test("gossip alone delivers without a mesh", () => {
  const options = "D: 0, D_low: 0, D_high: 0, D_lazy: 2, FloodPublish: false";
  const { metrics } = run({ cluster: "nodes: 5, overlay: line", options });
  expect(metrics).toMatchObject({ "dissemination.deliveries": 4, "protocol.messages.iwant": 4 });
});

test.each([1, 2])("a cluster of %i needs no more peers than it has", (nodes) => {
  expect(run({ cluster: `nodes: ${nodes}` }).metrics["protocol.messages.publish"]).toBe(nodes - 1);
});

test("explore finds no error in the template", async () => {
  const folder = folderWith();
  await gossipsim(folder, ["init", "--template", "gossipsub"]);
  const size = ["--set", "cluster.nodes=14", "--runs", isRelease ? "200" : "10"];
  const result = await gossipsim(folder, ["explore", "scenario.yaml", "--faults", "--allow-code", ...size]);
  expect(result).toMatchObject({ code: 0, out: expect.stringContaining("no failure") });
});

function builtIn(name: string, set: string[]) {
  const file = fileURLToPath(new URL(`../../../scenarios/${name}.yaml`, import.meta.url));
  return simulate(loadScenario(file, { set }), { allowCode: true }).metrics;
}

test("IDONTWANT and a smaller mesh both save bytes, and only the mesh costs time", () => {
  const [plain, told, small] = [
    "idontwant: false",
    "idontwant: true",
    "idontwant: false, D: 3, D_low: 2, D_high: 6",
  ].map((options) => builtIn("gossipsub-mesh", [`protocol.options={ ${options} }`]));
  const ratio = (other: typeof plain, metric: string) => other![metric]! / plain![metric]!;
  for (const other of [told, small]) expect(ratio(other, "bytes.wire")).toBeLessThan(0.8);
  expect(ratio(told, "dissemination.arrival.mean")).toBeCloseTo(1, 1);
  expect(ratio(small, "dissemination.arrival.mean")).toBeGreaterThan(1.05);
});

const secondNetwork = [
  "network.sites.latency=150ms",
  "network.host={ up: 100 Mbit/s, down: 100 Mbit/s }",
  "protocol.options.publish_delay=276ms",
  "protocol.options.validation_delay=4.5ms",
];

test.runIf(isRelease).each([
  [10, 508, []],
  [100, 829, []],
  [500, 1769, []],
  [25, 756, secondNetwork],
  [100, 900, secondNetwork],
  [500, 1358, secondNetwork],
])("%i kB arrive within a tenth of Waku's %i ms", (size, published, network) => {
  const metrics = builtIn("gossipsub-delays", [`workload.0.size=${size}kB`, ...network]);
  expect(Math.abs(metrics["dissemination.arrival.mean"]! / 1e6 / published - 1)).toBeLessThan(0.1);
});

test("publishing to every peer delays a block by the time that all copies need on the uplink", () => {
  const set = ["cluster={ nodes: 50, overlay: full-mesh }", "duration=9s"];
  const delay = (floods: boolean) =>
    builtIn("gossipsub-mesh", [...set, `protocol.options.FloodPublish=${floods}`])["dissemination.arrival.mean"];
  const allCopies = ((49 * 128 * 1024 * 8) / 50e6) * 1e9;
  expect(delay(true)).toBeGreaterThan(allCopies);
  expect(delay(false)).toBeLessThan(allCopies);
});
