import type * as z from "zod";
import { oneKind } from "../fields.ts";
import { faultFields } from "./fault-fields.ts";
import { linkFaultFields } from "./link-faults.ts";

/** The faults of a scenario. Each kind has a key of its own. */
export const faultSchema = oneKind(
  { ...faultFields(), ...linkFaultFields() },
  new Map([
    ...["kill", "fail", "shutdown", "down", "terminate"].map(
      (word) => [word, '"crash", "stop" or "powerOff"'] as const,
    ),
    ...["restart", "reboot", "start"].map(
      (word) => [word, "what takes the node down, as in { at: 5 s, crash: 1, restart: 10 s }"] as const,
    ),
    ...["loss", "latency", "delay", "bandwidth", "rate", "packetloss", "slowlink"].map(
      (word) =>
        [word, "what happens to which links, as in { at: 5 s, degrade: { between: [1, 2], loss: 5 % } }"] as const,
    ),
    ...["split", "cut", "isolate", "disconnect"].map((word) => [word, '"partition" or "linkDown"'] as const),
    ...["outages", "file", "csv", "trace"].map((word) => [word, "{ replay: outages.csv }"] as const),
    ...["freeze", "suspend", "hang"].map((word) => [word, '"pause"'] as const),
  ]),
);

export type DeclaredFault = z.output<typeof faultSchema>;
