// The types that docs/compatibility.md calls loose: what would break if they were tightened, and how to use them.
import { join } from "node:path";
import type { Program, ProgramHost, Scenario } from "gossipsim";
import type { FullGossip } from "gossipsim/gossip";

export const double = (host: Omit<ProgramHost, "dataDir" | "gauge">): ProgramHost => host;

export const monitor = (node: FullGossip) => node.metrics();
export const program: Program = (host) => ({ file: join(host.dataDir as string, "state") });
export const isOwn = (scenario: Scenario) => String(scenario.protocol.preset) === "gossipsim";
