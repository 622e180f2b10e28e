import { Random } from "../../src/kernel/random.ts";
import { Links, type Route } from "../../src/network/fabric/links.ts";
import { Routes } from "../../src/network/fabric/routes.ts";
import type { NetworkObserver } from "../../src/network/observer.ts";
import { across, between, incidentTo } from "../../src/network/rules/link-selector.ts";
import { type End, millisecond, NetworkWorld, second, type WorldOptions } from "./support.ts";

const unlimited = Number.POSITIVE_INFINITY;
const jitter = (random: Random) => 1 + random.uniform() / 4;
const oneSite: WorldOptions = { sites: [0, 0, 0, 0, 0], transport: "grpc" };

interface BusyNetwork extends WorldOptions {
  /** Of a message. */
  readonly maxBytes: number;
  /** Another way that packets may take. */
  readonly detour?: Route;
  readonly seesPackets?: boolean;
}

/** Five hosts each. */
export const busyNetworks: Record<string, () => BusyNetwork> = {
  "one-site": () => ({ ...oneSite, maxBytes: 3000, seesPackets: true }),
  "limited-hosts": () => ({
    ...oneSite,
    transport: "grpc-tls",
    up: 4e6,
    down: 3e6,
    writeQuota: 20_000,
    jitter,
    maxBytes: 30_000,
    seesPackets: true,
  }),
  links: () => ({ ...threeSites(false), up: 8e6, down: 8e6, jitter, maxBytes: 6000, seesPackets: true }),
  changes: () => ({ ...threeSites(true), jitter, maxBytes: 6000 }),
  uncounted: () => ({
    ...threeSites(false),
    counted: { handshakes: false },
    down: 2e6,
    maxBytes: 6000,
    seesPackets: true,
  }),
  "no-transport": () => ({ ...threeSites(false), transport: "none", up: 8e6, jitter, maxBytes: 6000 }),
  windows: () => ({ ...threeSites(true), congestionFrom: 15 * millisecond, maxBytes: 60_000 }),
};

/** Three sites in a row, over links of limited rates, of which some lose segments. A detour leads from the first site to the last. */
function threeSites(mayChange: boolean): WorldOptions & { readonly detour: Route } {
  const links = [
    { from: 0, to: 1, latency: 10 * millisecond, rate: 2e6, loss: null },
    { from: 1, to: 0, latency: 10 * millisecond, rate: 1e6, loss: null },
    { from: 1, to: 2, latency: 30 * millisecond, rate: unlimited, loss: 0.05 },
    { from: 2, to: 1, latency: 30 * millisecond, rate: 4e6, loss: 0.02 },
    { from: 0, to: 2, latency: 90 * millisecond, rate: 3e6, loss: null, jitter: null },
  ];
  const latency = [1, 10, 40, 10, 1, 30, 40, 30, 1].map((ms) => ms * millisecond);
  const routes = new Routes({ siteCount: 3, latency, links });
  const route: Route = (from, to) => (from === to ? [] : routes.links(from, to));
  return {
    sites: [0, 0, 1, 1, 2],
    transport: "grpc",
    latency,
    links: new Links({ links, route, loss: 0, hasChangingLatencies: mayChange, hasChangingRoutes: mayChange }),
    detour: (from, to) => (from === 0 && to === 2 ? [4] : route(from, to)),
  };
}

/** Lets hosts talk, and things happen to them, at random; returns all that the observer and the hosts see, a line for each event. */
export function recordingOf(
  { maxBytes, detour, seesPackets = false, ...options }: BusyNetwork,
  { label, steps }: { readonly label: string; readonly steps: number },
): string {
  const random = new Random(label);
  const lines: string[] = [];
  const streams: object[] = [];
  const log = (time: number, text: string) => lines.push(`${(time / millisecond).toFixed(3).padStart(9)}  ${text}`);
  const observer: NetworkObserver = {
    messageSent: (time, from, { messageBytes, compression, framing, tls, headers }) =>
      log(time, `${from} sends ${[messageBytes, compression, framing, tls, headers].join(" + ")}`),
    transportSent: (time, from, component, bytes) => log(time, `${from} ${component} ${bytes}`),
    messageReached: (time, message, waypoint) => log(time, `${message} ${waypoint}`),
    packets: seesPackets
      ? {
          packetSent: (time, { from, to }, content, bytes) => {
            if (content.type === "message" && !streams.includes(content.stream)) streams.push(content.stream);
            const what =
              content.type === "message" ? `message of stream ${streams.indexOf(content.stream)}` : content.type;
            log(time, `${from.id} to ${to.id}: ${what}, ${bytes}`);
          },
          packetReceived: ({ from, to }, bytes) => log(world.scheduler.now, `${to.id} has ${bytes} from ${from.id}`),
        }
      : null,
  };
  const world = new NetworkWorld({ ...options, observer });
  const { network, hosts } = world;
  const dialled: End[] = [];
  const ends = () => [...dialled, ...world.accepted];
  const any = <Item>(items: readonly Item[]): Item => items[random.below(items.length)]!;

  const rules = [
    network.rules.add(
      across([
        [1, 2],
        [3, 4, 5],
      ]),
      { drop: true },
    ),
    network.rules.add(between([1], [3], false), { delay: 2, duplication: 0.1 }),
    network.rules.add(incidentTo([4]), { loss: 0.3, rate: 1e6 }),
  ];
  const dial = () => {
    const end = world.dial(any(hosts).id, any(hosts).id);
    dialled.push(end);
    return end;
  };
  const events = [
    dial,
    dial,
    () => dial().stream.close(),
    () => any(ends()).stream.close(),
    () => any(rules)[any(["begin", "end"] as const)](),
    () => any(hosts)[any(["pause", "resume"] as const)](),
    () => {
      const host = any(hosts);
      host[any(["crash", "close"] as const)]();
      world.at(world.scheduler.now + second, () => world.listen(host.id));
    },
    ...(options.links?.hasChangingRoutes && detour
      ? [
          () => options.links!.setRoute(detour),
          () => options.links!.setLatency(0, 1, (5 + random.below(20)) * millisecond),
        ]
      : []),
  ];
  let sent = 0;
  for (let step = 0; step < steps; step++) {
    if (step < 5) dial();
    else if (random.below(4) === 0) any(events)();
    for (let count = random.below(3); count > 0; count--) {
      const { stream } = any(ends());
      if (stream.writable) stream.send(`m${++sent}`, 1 + random.below(maxBytes));
    }
    world.pass(random.below(4) === 0 ? second : random.below(20 * millisecond));
  }
  for (const rule of rules) rule.end();
  for (const host of hosts) host.resume();
  world.pass(20 * second);
  network.settle();

  const { messages } = network;
  const heard = ends().map((end, index) => {
    const events = end.heard.map(({ time, what }) => `\n    ${what} at ${(time / millisecond).toFixed(6)} ms`);
    return `stream ${index}${events.join("")}`;
  });
  const counts = [`${messages.sent} sent`, `${messages.delivered} delivered`, `${messages.dropped} dropped`];
  return `${[...lines, ...heard, counts.join(", ")].join("\n")}\n`;
}
