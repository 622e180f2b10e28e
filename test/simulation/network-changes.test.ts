import { describe, expect, test } from "vitest";
import { run } from "../running.ts";
import { parse } from "../scenario/support.ts";
import { millisecond, record, second } from "./support.ts";

interface Parts {
  readonly network: string;
  readonly cluster?: string;
  readonly faults?: string;
  readonly files?: Readonly<Record<string, string>>;
}

const three = "sites: { names: [a, b, c], latency: 10 ms, within: 1 ms }";

/** Runs three nodes, one a site, of which the first publishes every second; returns how long each info took to the second and third node. */
function delays({ network, cluster = "nodes: 3", faults = "[]", files = {} }: Parts) {
  const text = `
name: changes
duration: 60 s
cluster: { ${cluster}, start: { ids: at-start, within: 0 s } }
network: { transport: none, congestionWindow: none, ${network} }
host: { processing: { message: 0 s, info: 0 s } }
protocol: { batchDelay: 0 s }
workload: [{ key: sentinel, from: 1, at: 0 s, size: 10 B }, { key: k, from: 1, at: 10 s, every: 1 s, size: 1000 B }]
faults: ${faults}
`;
  const { infos } = record(parse(text, { files, file: "x.yaml" }));
  const stored = infos.filter(({ info }) => info.key === "k");
  const published = new Map(stored.filter(({ node }) => node === 1).map(({ info, time }) => [info.originStamp, time]));
  return (node: number) =>
    new Map(
      stored
        .filter((one) => one.node === node)
        .map(({ info, time }) => {
          const at = published.get(info.originStamp) ?? Number.NaN;
          return [at / second, (time - at) / millisecond] as const;
        }),
    );
}

describe("latency, jitter and loss of single links", () => {
  test("a link can have its own latency, in one direction or both", () => {
    const to = delays({
      network: `${three}, links: [{ between: [a, b], latency: 80 ms }, { from: a, to: c, latency: 33 ms }]`,
    });
    expect(to(2).get(20)).toBe(80);
    expect(to(3).get(20)).toBe(33);
  });

  test("a link can have its own jitter, and others none", () => {
    const to = delays({
      network: `${three}, links: [{ between: [a, b], jitter: { kind: uniform, spread: 50 % } }]`,
    });
    const times = [...to(2).values()];
    expect(new Set(times).size).toBeGreaterThan(40);
    expect(Math.min(...times)).toBeGreaterThanOrEqual(5);
    expect(Math.max(...times)).toBeLessThanOrEqual(15);
    expect(new Set(to(3).values())).toEqual(new Set([10]));
  });
});

describe("latency changes", () => {
  const changes = (rows: string) => ({ files: { "l.csv": rows } });

  test("apply from their times on", () => {
    const rows = "time,from,to,latency\n30,a,b,50\n15,a,b,20\n20 s,a,c,0.007 s\n";
    const to = delays({ network: `${three}, latencyChanges: l.csv`, ...changes(rows) });
    expect([14, 16, 29, 31].map((time) => to(2).get(time))).toEqual([10, 20, 20, 50]);
    expect([14, 21].map((time) => to(3).get(time))).toEqual([10, 7]);
  });

  test("apply to all paths over a link in a graph", () => {
    const network = "sites: { generate: line, count: 3, latency: 10 ms }, latencyChanges: l.csv";
    const to = delays({ network, ...changes("time;source;destination;rtt (ms)\n20;site-2;site-3;80\n") });
    expect([19, 21].map((time) => to(3).get(time))).toEqual([20, 50]);
  });

  test("that repeat the current latencies change nothing", { tags: "slow" }, () => {
    const same = delays({ network: `${three}, latencyChanges: l.csv`, ...changes("time,from,to,latency\n15,a,b,10") });
    expect([...same(2)]).toEqual([...delays({ network: three })(2)]);
  });
});

describe("rerouting", () => {
  const ring = "sites: { generate: ring, count: 4, latency: 10 ms }";
  const cluster = "nodes: 4";
  const faults = "[{ at: 20 s, for: 20 s, linkDown: { between: [site-1, site-2] } }]";

  test("avoids a failed link after the given delay, and returns to it after the same delay", () => {
    const to = delays({ network: `${ring}, reroute: 2 s`, cluster, faults });
    expect([19, 25, 39, 50].map((time) => to(2).get(time))).toEqual([10, 30, 30, 10]);
    // What is published before paths have changed waits for that.
    expect(to(2).get(20)).toBeGreaterThan(1000);
  });

  test("does not happen unless it is configured", () => {
    const to = delays({ network: ring, cluster, faults });
    expect(to(4).get(25)).toBe(10);
    // It gets there by way of other nodes, which is another path of gossip.
    expect(to(2).get(25) ?? Number.POSITIVE_INFINITY).toBeGreaterThanOrEqual(30);
  });

  test("does not help if no path is left", () => {
    const line = "sites: { generate: line, count: 3, latency: 10 ms }, reroute: 1 s";
    // So short that the retransmission after 4.08 s comes before the keepalive timeout.
    const down = "[{ at: 20 s, for: 3 s, linkDown: { between: [site-2, site-3] } }]";
    const to = delays({ network: line, faults: down });
    expect(to(3).get(20)).toBeGreaterThan(3000);
    expect(to(3).get(50)).toBe(20);
  });
});

describe("hosts of a group", () => {
  const groups = (host: string) =>
    `groups: [{ name: fast, nodes: 2, site: a }, { name: small, nodes: 1, site: b, host: ${host} }]`;

  test("can have their own bandwidth", () => {
    const to = delays({ network: three, cluster: groups("{ down: 1 Mbit/s }") });
    // At 1 Mbit/s the message, a kilobyte and what goes with it, takes 8 to 10 ms.
    expect(to(3).get(20)).toBeGreaterThan(18);
    expect(to(3).get(20)).toBeLessThan(20);
    expect(to(2).get(20)).toBe(1);
  });

  test("can have their own processing time", () => {
    const to = delays({ network: three, cluster: groups("{ processing: { message: 3 ms } }") });
    expect(to(3).get(20)).toBeGreaterThanOrEqual(13);
    expect(to(2).get(20)).toBe(1);
  });
});

test("hosts have the bandwidth from the graph file, unless the scenario overrides it", () => {
  const node = (id: number) =>
    `node [ id ${id} label "s${id}" host_bandwidth_up "1 Mbit" host_bandwidth_down "1 Gbit" ]`;
  const files = { "g.gml": `graph [ ${node(0)} ${node(1)} edge [ source 0 target 1 latency "10 ms" ] ]` };
  const cluster = "nodes: 2";
  const to = (network: string) => delays({ network: `sites: { graphml: g.gml }${network}`, cluster, files })(2).get(20);
  expect(to("")).toBeGreaterThan(18);
  expect(to("")).toBeLessThan(20);
  expect(to(", host: { up: unlimited }")).toBeLessThan(10.1);
});

test("the graph file can set the loss between hosts of one site", () => {
  const loop = (loss: number) => ({
    "g.gml": `graph [ node [ id 0 label "a" ] edge [ source 0 target 0 latency "1 ms" packet_loss ${loss} ] ]`,
  });
  const slowest = (loss: number) =>
    Math.max(...delays({ network: "sites: { graphml: g.gml }", cluster: "nodes: 2", files: loop(loss) })(2).values());
  expect(slowest(0)).toBe(1);
  expect(slowest(0.3)).toBeGreaterThan(2);
});

test.each([1, 2, 3])(
  "messages that wait for room on a slow link with losses arrive in their order, with seed %i",
  (seed) => {
    const text = `
name: slow
duration: 40 s
cluster: { nodes: 3 }
network: { sites: { latency: 40 ms }, writeQuota: 1000 B, loss: 1.8 % }
workload: [{ key: "a:{node}", from: all, size: 1546 B, every: 3 s }]
faults: [{ degrade: { between: [1, 3], rate: 2550 kbit/s }, at: 4 s, for: 10 s }]
`;
    // The network itself checks the order.
    expect(() => run(parse(text), { seed, probes: [] })).not.toThrow();
  },
);
