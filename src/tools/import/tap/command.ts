import type { Arguments, Command } from "../../../cli/command.ts";
import { readAddress } from "../../../cli/option-values.ts";
import { orNull } from "../../../kernel/or-null.ts";
import { parseDuration } from "../../../kernel/units.ts";
import { UserError } from "../../../kernel/user-error.ts";
import { formatAddress } from "../../../node/grpc/address.ts";
import type { TapRequest } from "./run-tap.ts";

/** `tap`: listens to a running cluster and makes a scenario of it. */
export const tap: Command = {
  usage: "tap [address]",
  summary: "Listen to the gossip of a running cluster without joining it, and write a scenario from it",
  positional: { name: "address", describe: "Any node of the cluster, HOST:PORT" },
  options: {
    for: { type: "string", describe: 'How long to listen (default "60s"); Ctrl-C ends it earlier' },
    out: { type: "string", describe: 'Folder for scenario, trace and summary (default "cluster")' },
    json: { type: "boolean", describe: "Print each info as a line of JSON; files only with --out" },
    force: { type: "boolean", describe: "Overwrite what an earlier tap wrote to the folder" },
    "certs-dir": { type: "string", describe: "Use TLS, with a folder that `cockroach cert` has written" },
    user: { type: "string", describe: "Whose certificate to use, such as node (default: root, or else node)" },
  },
  examples: [
    ["tap 10.0.0.7:26257", "listen for a minute, write cluster/scenario.yaml and more"],
    ["tap 10.0.0.7:26257 --for 10min --out prod", "for longer, into prod/"],
    ["tap 10.0.0.7:26257 --json | head", "see infos as they come"],
  ],
  prepare: (given) => {
    const request = readRequest(given);
    return async (io) => (await import("./run-tap.ts")).runTap(request, io);
  },
};

function readRequest(given: Arguments): TapRequest {
  const [address] = given.list("address");
  if (address === undefined) throw new UserError("tap: expected the address of a node, such as 127.0.0.1:26257");
  const json = given.flag("json");
  const [certificates, user] = [given.text("certs-dir") ?? null, given.text("user") ?? null];
  if (user !== null && certificates === null) throw new UserError("--user: goes with --certs-dir, which is missing");
  return {
    address: formatAddress(readAddress("tap", address)),
    duration: readDuration(given.text("for") ?? "60s"),
    out: given.text("out") ?? (json ? null : "cluster"),
    json,
    force: given.flag("force"),
    certificates,
    user,
  };
}

function readDuration(text: string): number {
  const duration = orNull(() => parseDuration(text)) ?? 0;
  if (duration > 0 && duration <= maxDuration) return duration;
  throw new UserError(`--for: expected a time such as 60s or 10min, up to 24 days, found ${JSON.stringify(text)}`);
}

/** What a timer of Node.js can wait for, in nanoseconds. */
const maxDuration = 24 * 24 * 3600 * 1e9;
