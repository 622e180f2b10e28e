// Runs before each test file, so that a run with invariants also notices a record that is used after it was freed.

import { recordChecks } from "../src/gossip/store/records/checked-arena.ts";

recordChecks.withInvariants = true;
