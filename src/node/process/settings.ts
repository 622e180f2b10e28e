import { createHash } from "node:crypto";
import { resolve } from "node:path";
import type { Gossip } from "../../gossip/gossip.ts";
import type { GossipOptions } from "../../gossip/releases/options.ts";
import { type Release, releaseNames, releases } from "../../gossip/releases/versions.ts";
import type { Tier } from "../../gossip/wire/descriptors.ts";
import { parseLocality } from "../../gossip/wire/locality.ts";
import { optionsOf } from "../app/app-node.ts";
import { libraryPreset, nodeProtocolDefaults } from "../app/defaults.ts";
import { quoted } from "../app/keys.ts";
import { mustBeFunction } from "../app/listeners.ts";
import { defaultFailureTimeout, leastFailureTimeout, type Timing, timingOf } from "../app/platform.ts";
import { durationOfSpan } from "../app/time.ts";
import { decodedText } from "../files/read-file.ts";
import { formatAddress, type HostPort, isAnyHost, isLoopback, parseAddress } from "../grpc/address.ts";
import type { Credentials } from "../grpc/credentials.ts";
import type { Log } from "../grpc/log.ts";
import { identityProblem, readNodeCredentials } from "./certificates.ts";
import { type RealPolicy, realPolicyOf } from "./policy.ts";
import { tuningOf } from "./protocol-options.ts";
import type { StartOptions } from "./start-options.ts";

export interface RealNodeSettings {
  readonly listen: HostPort;
  /** Null: the listening address. */
  readonly advertise: HostPort | null;
  readonly join: readonly string[];
  readonly mayFound?: boolean;
  /** As `Platform.isLegacy`. Such a node founds a cluster only if `join` is empty. */
  readonly isLegacy: boolean;
  /** Null: a hash of the address. A function chooses it when the node has its first peer's infos. */
  readonly id: number | null | ((gossip: Gossip, hashed: number) => number);
  /** 16 bytes; all zero: that of the cluster which it joins, if that has one. */
  readonly clusterId: Uint8Array;
  readonly release: Release;
  readonly protocol: GossipOptions;
  readonly policy: RealPolicy;
  readonly timing: Timing;
  readonly locality: readonly Tier[];
  readonly credentials: Credentials | null;
  /** The folder of the credentials, which is read again while the node runs. */
  readonly certsDir?: string | undefined;
  readonly tlsServerName?: string | undefined;
  readonly addressFile: string | null;
  /** Uniform in [0, 1). */
  readonly uniform: () => number;
  readonly log: Log;
}

export const noLog: Log = () => {};

const names = [
  ...["listen", "advertise", "join", "mayFound", "id", "cluster", "addressFile", "failureTimeout", "preset"],
  ...["protocol", "policy", "policyOptions", "locality", "tls", "certsDir", "tlsServerName", "insecure", "log"],
];

/** Checks the options and fills in the defaults. Each error begins with the name of its option. */
export function settingsFrom(given: StartOptions): RealNodeSettings {
  const options = optionsOf("Gossip.start", given, names);
  const { join = [], mayFound = true, failureTimeout, addressFile, log } = options;
  if (!Array.isArray(join)) throw new TypeError(`join: expected a list of addresses, found ${quoted(join)}`);
  if (typeof mayFound !== "boolean") throw new TypeError(`mayFound: expected true or false, found ${quoted(mayFound)}`);
  const release = releaseOf(options.preset ?? libraryPreset);
  const timing = timingOf(
    failureTimeout === undefined
      ? defaultFailureTimeout
      : durationOfSpan("failureTimeout", failureTimeout, leastFailureTimeout),
  );
  const tuning = tuningOf(options.protocol ?? {}, options.policy);
  const credentials = credentialsOf(options);
  return {
    ...placeOf(options, credentials !== null),
    join: [...new Set(join.map((address) => formatAddress(hostPortOf("join", address, 1))))],
    mayFound,
    isLegacy: false,
    id: idOf(options.id),
    clusterId: clusterIdFrom(options.cluster),
    release,
    protocol: { ...releases[release], ...nodeProtocolDefaults(release, timing), ...tuning },
    timing,
    policy: realPolicyOf(options.policy ?? "shipped", tuning, options.policyOptions),
    locality: localityOf(options.locality ?? ""),
    credentials,
    certsDir: options.certsDir && resolve(options.certsDir),
    tlsServerName: serverNameOf(options.tlsServerName, credentials !== null),
    addressFile: addressFile === undefined ? null : textOf("addressFile", addressFile),
    uniform: Math.random,
    log: log === undefined ? noLog : mustBeFunction("log", log),
  };
}

function placeOf(options: StartOptions, hasTls: boolean): Pick<RealNodeSettings, "listen" | "advertise"> {
  const listen = hostPortOf("listen", options.listen ?? "127.0.0.1:0", 0);
  const advertise = options.advertise === undefined ? null : hostPortOf("advertise", options.advertise, 1);
  const at = formatAddress(listen);
  if (!isLoopback(listen.host) && !hasTls && options.insecure !== true) {
    throw new Error(`listen: other machines could connect to ${at}; give tls or certsDir, or insecure: true`);
  }
  if (isAnyHost(advertise ?? listen)) {
    throw new Error(`advertise: expected the address at which other nodes find this one, which listens on ${at}`);
  }
  return { listen, advertise };
}

function hostPortOf(name: string, text: string, leastPort: number): HostPort {
  const address = typeof text === "string" ? parseAddress(text) : null;
  if (address !== null && address.port >= leastPort) return address;
  const example = typeof text === "string" && /:[\da-f]*:/i.test(text) ? "[::1]:7946" : "127.0.0.1:7946";
  throw new TypeError(`${name}: expected HOST:PORT, such as ${example}, found ${quoted(text)}`);
}

function localityOf(text: string): Tier[] {
  const tiers = typeof text === "string" ? parseLocality(text) : null;
  if (tiers !== null) return tiers;
  throw new TypeError(`locality: expected tiers such as region=eu,zone=a, found ${quoted(text)}`);
}

function idOf(id: number | undefined): number | null {
  if (id === undefined || (Number.isInteger(id) && id >= 1 && id <= maxNodeId)) return id ?? null;
  throw new RangeError(`id: expected a whole number from 1 to ${maxNodeId}, found ${quoted(id)}`);
}

/** The largest int32. */
const maxNodeId = 0x7fff_ffff;

/** CockroachDB counts its ids from 1. */
const leastHashedId = 1_000_000;

/**
 * Derives an id from the address, so that a restart reuses it: nodes keep a stamp for every id that they have ever
 * heard of.
 */
export function hashedId(address: string): number {
  return leastHashedId + (sha256(address).readUInt32BE() % (maxNodeId - leastHashedId));
}

function clusterIdFrom(name: string | undefined): Uint8Array {
  return name === undefined ? new Uint8Array(16) : Uint8Array.from(sha256(textOf("cluster", name)).subarray(0, 16));
}

function sha256(text: string): Buffer {
  return createHash("sha256").update(text).digest();
}

function releaseOf(name: string): Release {
  const release = releaseNames.find((known) => known === name);
  if (release !== undefined) return release;
  throw new RangeError(`preset: expected one of ${releaseNames.join(", ")}, found ${quoted(name)}`);
}

function credentialsOf({ tls, certsDir }: StartOptions): Credentials | null {
  if (tls !== undefined && certsDir !== undefined) throw new Error("tls: give either this or certsDir");
  if (certsDir !== undefined) return readNodeCredentials(textOf("certsDir", certsDir), process.cwd());
  return tls === undefined ? null : credentialsFrom(tls);
}

function serverNameOf(name: string | undefined, hasTls: boolean): string | undefined {
  if (name === undefined) return name;
  if (!hasTls) throw new Error("tlsServerName: goes with tls or certsDir");
  if (/^[\w.-]{1,253}$/.test(textOf("tlsServerName", name))) return name;
  throw new TypeError(`tlsServerName: expected a host name, found ${quoted(name)}`);
}

export function credentialsFrom(tls: NonNullable<StartOptions["tls"]>): Credentials {
  const pem = (name: "ca" | "cert" | "key") => {
    const given = optionsOf("tls", tls, ["ca", "cert", "key"])[name];
    return textOf(`tls.${name}`, given instanceof Uint8Array ? decodedText(given) : given);
  };
  const identity = { ca: pem("ca"), cert: pem("cert"), key: pem("key") };
  const problem = identityProblem(identity);
  if (problem !== null) throw new Error(`tls: ${problem}`);
  return { server: identity, client: identity, users: null };
}

function textOf(name: string, text: string): string {
  if (typeof text === "string" && text !== "") return text;
  throw new TypeError(`${name}: expected a string that is not empty, found ${quoted(text)}`);
}
