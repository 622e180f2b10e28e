import { type Release, releaseNames } from "../../../gossip/releases/versions.ts";
import type { Tier } from "../../../gossip/wire/descriptors.ts";
import { parseLocality } from "../../../gossip/wire/locality.ts";
import { UserError } from "../../../kernel/user-error.ts";
import { formatAddress, type HostPort, isAnyHost, isLoopback } from "../../../node/grpc/address.ts";
import { isWholeOption, type TunedOptions, tuningOf } from "../../../node/process/protocol-options.ts";
import { nearestName } from "../../../scenario/nearest-name.ts";
import type { Arguments, Command } from "../../command.ts";
import { readAddress } from "../../option-values.ts";
import type { NodeRequest } from "./node-request.ts";

const defaultRelease: Release = "cockroach-2.1";

/** `node`: a real process that gossips over the network. */
export const node: Command = {
  usage: "node",
  summary: "Run a real node that gossips over the network, also with CockroachDB nodes",
  positional: null,
  options: {
    listen: { type: "string", describe: 'Address to listen on (default "127.0.0.1:26257"; port 0: any)' },
    join: { type: "array", string: true, describe: "Node of the cluster to join, HOST:PORT; may be repeated" },
    advertise: { type: "string", describe: "Address to advertise to other nodes (default: the listen address)" },
    id: {
      type: "string",
      describe: "Id of the node (default: the first free one; among real nodes, one above a million)",
    },
    preset: { type: "string", describe: `Release whose protocol it speaks (default "${defaultRelease}")` },
    policy: { type: "string", describe: 'Peer selection and batching policy: "shipped" (the default) or "regional"' },
    set: {
      type: "array",
      string: true,
      describe: "Set a protocol option, such as protocol.rootDelay=20ms; may be repeated",
    },
    locality: { type: "string", describe: "The node's locality, such as region=eu,zone=a" },
    imitate: {
      type: "boolean",
      describe: "Publish a made-up store and liveness record among real nodes too: this overwrites theirs",
    },
    http: { type: "string", describe: "Serve /_status/gossip/local and /metrics over HTTP at this address" },
    "certs-dir": { type: "string", describe: "Use TLS, with the folder that `cockroach cert` has written" },
    insecure: { type: "boolean", describe: "Accept other machines without TLS: they can read and change all gossip" },
    seed: { type: "string", describe: "Seed of the node's random choices (default: a random one)" },
  },
  examples: [
    ["node", "a new cluster of one node"],
    ["node --listen 127.0.0.1:26258 --join 127.0.0.1:26257", "a second node"],
    ["node --http 127.0.0.1:8080", "also answers http://127.0.0.1:8080/_status/gossip/local"],
  ],
  prepare: (given) => {
    const request = readRequest(given);
    return async (io) => {
      const { runNode } = await import("./run-node.ts");
      return runNode(request, io);
    };
  },
};

function readRequest(given: Arguments): NodeRequest {
  const certificates = given.text("certs-dir") ?? null;
  const listen = readAddress("--listen", given.text("listen") ?? "127.0.0.1:26257");
  const http = optional(given, "http");
  const advertise = optional(given, "advertise");
  if (certificates === null && !given.flag("insecure")) mustBeLoopback("--listen", listen, "--certs-dir or --insecure");
  if (http !== null && !given.flag("insecure")) mustBeLoopback("--http", http, "--insecure");
  if (isAnyHost(listen) && advertise === null) {
    throw new UserError(
      `--listen ${formatAddress(listen)}: say where other nodes find this one with --advertise HOST:PORT`,
    );
  }
  const policy = readPolicy(given.text("policy") ?? "shipped");
  return {
    listen,
    advertise,
    join: given.list("join").map((text) => formatAddress(readAddress("--join", text))),
    nodeId: readId(given.text("id")),
    release: readRelease(given.text("preset") ?? defaultRelease),
    policy,
    tuning: readTuning(given.list("set"), policy),
    locality: readLocality(given.text("locality") ?? ""),
    imitates: given.flag("imitate"),
    http,
    certificates,
    seed: given.text("seed") ?? null,
  };
}

function optional(given: Arguments, name: string): HostPort | null {
  const text = given.text(name);
  return text === undefined ? null : readAddress(`--${name}`, text);
}

/** Accepting connections from other machines without TLS has to be requested explicitly. */
function mustBeLoopback(option: string, address: HostPort, permission: string): void {
  if (isLoopback(address.host)) return;
  throw new UserError(`${option} ${formatAddress(address)}: other machines could connect; allow it with ${permission}`);
}

function readId(text: string | undefined): number | null {
  if (text === undefined) return null;
  const id = /^\d{1,5}$/.test(text) ? Number(text) : 0;
  if (id >= 1) return id;
  throw new UserError(`--id: expected a number from 1 to 99999, found ${JSON.stringify(text)}`);
}

function readRelease(text: string): Release {
  const release = releaseNames.find((name) => name === text);
  if (release !== undefined) return release;
  const near = nearestName(text, releaseNames);
  const hint = near === undefined ? `known: ${releaseNames.join(", ")}` : `did you mean ${near}?`;
  throw new UserError(`--preset: no release is called ${JSON.stringify(text)}; ${hint}`);
}

function readPolicy(text: string): NodeRequest["policy"] {
  if (text === "shipped" || text === "regional") return text;
  throw new UserError(`--policy: expected shipped or regional, found ${JSON.stringify(text)}`);
}

function readLocality(text: string): Tier[] {
  const tiers = parseLocality(text);
  if (tiers !== null) return tiers;
  throw new UserError(`--locality: expected tiers such as region=eu,zone=a, found ${JSON.stringify(text)}`);
}

/** The values of `--set`, as `tune` prints them. Throws `UserError`. */
function readTuning(assignments: readonly string[], policy: string): TunedOptions {
  const entries = assignments.map((text) => {
    const [, name, value = ""] = /^protocol\.([^=]+)=(.*)$/.exec(text) ?? [];
    if (name === undefined) throw new UserError(`--set: expected protocol.NAME=VALUE, found ${JSON.stringify(text)}`);
    return [name, isWholeOption(name) && /^\d+$/.test(value) ? Number(value) : value];
  });
  try {
    return tuningOf(Object.fromEntries(entries), policy);
  } catch (error) {
    throw new UserError(`--set ${(error as Error).message}`);
  }
}
