// Runs before each test file, so that the core's tests and runs with invariants notice a record that is used after it was freed.

import { recordChecks } from "../src/gossip/store/records/records.ts";
import { CheckedArena } from "./gossip/checked-arena.ts";

recordChecks.arena = CheckedArena;
