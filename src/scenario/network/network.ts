import type { Context } from "../context.ts";
import { defaults } from "../defaults.ts";
import type { ReadFileAt } from "../named-file.ts";
import type { Problems } from "../problems.ts";
import type { ProtocolChoice } from "../protocol/rules.ts";
import type { Sites } from "../sites/settings.ts";
import { show } from "../written.ts";
import { resolveJitter } from "./jitter.ts";
import { parseLatencyChanges } from "./latency-changes.ts";
import { amongZones, type DescribedLink, resolveLinks } from "./links.ts";
import { type Linked, linkEndNames, withLinkLatencies } from "./regions.ts";
import type { DeclaredNetwork } from "./schema.ts";
import type { LinkLimit, NetworkSettings, TransportSettings } from "./settings.ts";

/** The sites are resolved earlier, because nodes need them. */
export function resolveNetwork(
  declared: DeclaredNetwork,
  resolved: {
    readonly sites: Sites;
    readonly readFileAt: ReadFileAt;
    readonly context: Context;
    readonly timers: ProtocolChoice["timers"];
  },
): NetworkSettings {
  const { sites, readFileAt, context, timers: usual } = resolved;
  const { problems, written, duration } = context;
  const { heartbeat = usual.heartbeat, silence } = declared.keepalive;
  const path = ["network", "keepalive", "silence"];
  if (silence < heartbeat) {
    const found = written(path) === "nothing" ? show(defaults.silence) : written(path);
    problems.add(path, `expected at least the interval of the heartbeat, found ${found}`);
  }
  const {
    links: _,
    zones,
    buffer = "unlimited",
    latencyChanges,
    connectTimeout = usual.connectTimeout,
    writeQuota,
    slowStartAfterIdle,
    ...rest
  } = declared;
  const { regions } = sites;
  const stated = { sites: sites.names, ...(regions && { regions }), latency: sites.latency, links: sites.links };
  const described = resolveLinks(declared.links, { network: stated, readFileAt, problems });
  if (typeof declared.pricePerGB === "object" && zones === undefined)
    problems.add(["network", "pricePerGB"], 'expected one number: two prices go with "network.zones"');
  if (declared.reroute !== undefined && sites.links === null)
    problems.add(["network", "reroute"], "goes with sites that are a graph: others have one link for each pair");
  if (buffer !== "unlimited" && declared.congestionWindow === "none")
    problems.add(
      ["network", "buffer"],
      "does not go with `congestionWindow: none`, which imitates Shadow: TCP could not slow down for a full buffer",
    );
  const readChanges = () =>
    parseLatencyChanges(readFileAt(["network", "latencyChanges"]), { network: stated, duration });
  const changed = latencyChanges === undefined ? null : problems.attempt(readChanges, null);
  return {
    ...rest,
    ...(buffer !== "unlimited" && { buffer }),
    ...(!slowStartAfterIdle && { slowStartAfterIdle }),
    keepalive: { heartbeat, silence },
    connectTimeout,
    writeQuota,
    ...stated,
    ...withLatencies(stated, described),
    ...(sites.positions === undefined ? {} : { positions: sites.positions }),
    remarks: [...sites.remarks, ...(changed?.remarks ?? [])],
    ...siteHosts(sites, context),
    limits: withFileLimits(
      described,
      (sites.limits ?? []).flatMap((limit) => amongZones(stated, limit)),
    ),
    ...(changed === null ? {} : { latencyChanges: changed.changes }),
    jitter: problems.attempt(() => resolveJitter(declared.jitter, ["network", "jitter"], { readFileAt, problems }), {
      kind: "none",
    }),
    transport: resolveTransport(declared.transport, problems),
  };
}

/** What the sites' file says of hosts holds where the scenario says nothing of them. */
function siteHosts({ hosts = [] }: Sites, { written }: Context): Pick<NetworkSettings, "siteHosts"> {
  const isSaid = (direction: "up" | "down") => written(["network", "host", direction]) !== "nothing";
  const left = hosts.flatMap(({ site, up, down }) => {
    const own = {
      ...(up === undefined || isSaid("up") ? {} : { up }),
      ...(down === undefined || isSaid("down") ? {} : { down }),
    };
    return Object.keys(own).length === 0 ? [] : [{ site, ...own }];
  });
  return left.length === 0 ? {} : { siteHosts: left };
}

/**
 * What the scenario says of a link's latency takes precedence over the sites' file; paths then are the shortest over
 * these links.
 */
function withLatencies(network: Linked, described: readonly DescribedLink[]): Pick<Linked, "latency" | "links"> {
  const count = linkEndNames(network).length;
  const stated = new Map(
    described.flatMap(({ from, to, latency }) => (latency === null ? [] : [[from * count + to, latency] as const])),
  );
  if (stated.size === 0) return network;
  return withLinkLatencies(network, (from, to, latency) => stated.get(from * count + to) ?? latency);
}

/** What the sites' file says of a link holds where the scenario says nothing of it. */
function withFileLimits(described: readonly DescribedLink[], ofFile: readonly LinkLimit[]): LinkLimit[] {
  const merged = new Map(ofFile.map((limit) => [`${limit.from} ${limit.to}`, limit]));
  for (const { latency, ...limit } of described) {
    const { rate, loss, jitter } = limit;
    if (rate === null && loss === null && jitter === undefined) continue;
    const key = `${limit.from} ${limit.to}`;
    merged.set(key, {
      ...limit,
      rate: rate ?? merged.get(key)?.rate ?? null,
      loss: loss ?? merged.get(key)?.loss ?? null,
    });
  }
  return [...merged.values()];
}

function resolveTransport(declared: DeclaredNetwork["transport"], problems: Problems): TransportSettings {
  const { compression, counted } = defaults;
  const all = { compression, headers: counted, acknowledgements: counted, handshakes: counted, heartbeats: counted };
  if (typeof declared === "string") return { kind: declared, ...all };
  if (declared.kind === "none" && declared.compression !== "none") {
    problems.add(
      ["network", "transport", "compression"],
      "expected none: without a transport there is nothing to compress",
    );
  }
  return declared;
}
