import type * as z from "zod";
import { defaults } from "../defaults.ts";
import {
  boolean,
  duration,
  enumOf,
  filePath,
  isMapping,
  mapping,
  oneOf,
  positiveDuration,
  rate,
  real,
  share,
  size,
} from "../fields.ts";
import { sitesSchema } from "../sites/schema.ts";
import { jitterSchema } from "./jitter.ts";
import { linksSchema } from "./links.ts";

const transportKind = () => enumOf("grpc", "grpc-tls", "none");

const transportSchema = oneOf(
  {
    word: transportKind(),
    parts: mapping({
      kind: transportKind().prefault(defaults.transport).describe("gRPC over TCP, over TLS 1.3, or nothing at all."),
      compression: enumOf("none", "snappy")
        .prefault(defaults.compression)
        .describe("How messages are compressed; CockroachDB uses `snappy`."),
      headers: boolean()
        .prefault(defaults.counted)
        .describe("Whether TCP/IP headers are counted, including packets without payload."),
      acknowledgements: boolean()
        .prefault(defaults.counted)
        .describe("Whether packets that only acknowledge are counted."),
      handshakes: boolean()
        .prefault(defaults.counted)
        .describe("Whether opening and closing connections and streams is counted."),
      heartbeats: boolean()
        .prefault(defaults.counted)
        .describe("Whether heartbeats are counted; they are sent either way."),
    }),
  },
  (value) => {
    if (typeof value === "string") return "word";
    return isMapping(value) ? "parts" : { expected: "grpc, grpc-tls, none or { kind: grpc, compression: snappy }" };
  },
);

/** Bytes. */
const maxWriteQuota = 64 * 1024 * 1024;

export const networkSchema = mapping({
  sites: sitesSchema.describe(
    "The sites of hosts, and the latencies between them: `{ latency: 0.5 ms }`, `{ names: [a, b], latency: 40 ms, within: 0.5 ms }`, `{ rtt: matrix.csv }`, `{ graphml: network.graphml }` or `{ generate: ring, count: 9, latency: 5 ms }`.",
  ),
  loopback: duration().prefault(defaults.loopback).describe("One-way latency of a host to itself."),
  jitter: jitterSchema
    .prefault(defaults.networkJitter)
    .describe(
      "Random factor on each one-way latency, with mean 1: `none`, `{ kind: uniform, spread: 20 % }`, `{ kind: normal, deviation: 10 % }`, `{ kind: lognormal, sigma: 0.1 }`, `{ kind: exponential, share: 20 % }`, `{ kind: pareto, shape: 3 }` or `{ kind: empirical, file: latencies.csv }`. Packets of one connection do not overtake each other.",
    ),
  loss: share()
    .prefault(defaults.loss)
    .describe(
      "Share of segments lost between any two hosts. TCP sends them again, so loss shows as delay and as bytes (`wire.retransmitted`).",
    ),
  links: linksSchema
    .prefault([])
    .describe(
      "Settings of individual links between sites: `{ between: [west, east], latency: 80 ms, jitter: { kind: lognormal, sigma: 0.3 }, rate: 10 Mbit/s, loss: 1 % }`, or `from` and `to` for one direction. A link is one queue each way, shared by all connections over it.",
    ),
  latencyChanges: filePath("a CSV file")
    .exactOptional()
    .describe(
      "CSV file, relative to this one, with the header `time,from,to,latency`: from that time of the run on, this is the one-way latency from site to site. Times are in seconds, from the start of the run or since 1970 (the first row then is the start), and latencies in milliseconds, or with units. With a column `rtt` instead of `latency`, each direction takes half of it. Where the sites are a graph, these are latencies of links, and paths do not change.",
    ),
  reroute: duration()
    .exactOptional()
    .describe(
      "Where the sites are a graph: how long it takes after a link has gone down (`linkDown`) or come back until all paths lead around it, or over it again. Without it, paths never change.",
    ),
  pricePerGB: real(0, 1_000_000)
    .exactOptional()
    .describe(
      "Price of one GB (10⁹ bytes) sent between sites, in any currency: `0.02`. Add both ends' charges. Summaries then show the monthly cost.",
    ),
  host: mapping({
    up: rate().prefault(defaults.bandwidth).describe("What a host can send, over all its connections, or `unlimited`."),
    down: rate()
      .prefault(defaults.bandwidth)
      .describe("What a host can receive, over all its connections, or `unlimited`."),
  })
    .prefault({})
    .describe("Capacity of each host's access link."),
  transport: transportSchema
    .prefault(defaults.transport)
    .describe(
      "Whose framing, headers, handshakes and heartbeats cost bytes and round trips: `grpc`, `grpc-tls`, `none` for payload bytes only, or `{ kind: grpc, compression: snappy, heartbeats: false }`.",
    ),
  congestionWindow: enumOf("distant", "all", "none")
    .prefault(defaults.congestionWindow)
    .describe(
      "Which connections have TCP's congestion window, by which a message of more than ten segments (14 KB) takes several round trips: `distant` where a round trip takes at least 10 ms, `all` or `none`.",
    ),
  keepalive: mapping({
    heartbeat: positiveDuration()
      .exactOptional()
      .describe(
        "How often the side that dialled sends a heartbeat; by default as `protocol.preset` does: 3 s, and 1 s from 23.1 on.",
      ),
    silence: positiveDuration()
      .prefault(defaults.silence)
      .describe("After this long without a packet, a side considers the connection dead."),
  })
    .prefault({})
    .describe("How a dead connection is noticed."),
  connectTimeout: positiveDuration()
    .exactOptional()
    .describe("A dial that takes longer fails; by default as with `protocol.preset`: 6 s, and 4 s from 23.1 on."),
  writeQuota: size(1, maxWriteQuota)
    .prefault(defaults.writeQuota)
    .describe("How many bytes of one stream may wait to be sent."),
});

export type DeclaredNetwork = z.output<typeof networkSchema>;
