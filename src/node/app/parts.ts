import type { Extension } from "../../gossip/extension/extension.ts";
import type { Roster } from "./membership/roster.ts";
import type { Platform } from "./platform.ts";
import type { Replica } from "./store/replica.ts";
import type { NodeTimers } from "./timers.ts";

/** What the parts of one node share. */
export interface NodeParts {
  readonly platform: Platform;
  readonly extension: Extension;
  readonly replica: Replica;
  readonly roster: Roster;
  readonly timers: NodeTimers;
}
