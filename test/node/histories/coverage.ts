import { coverage, type Repair, repairs } from "../../../src/node/app/repairs.ts";

/** How often all nodes made each repair during `run`. */
export async function repairsDuring(run: () => unknown): Promise<Partial<Record<Repair, number>>> {
  const counts: Partial<Record<Repair, number>> = {};
  coverage.mark = (repair) => (counts[repair] = (counts[repair] ?? 0) + 1);
  try {
    await run();
  } finally {
    coverage.mark = undefined;
  }
  return counts;
}

type Histories = "outages" | "writes" | "interrupted" | "ephemeral";

/** A repair that is not listed has to be reached by the outages. */
const reachedBy: Partial<Record<Repair, Histories>> = {
  adoption: "writes",
  resend: "writes",
  checkpoint: "writes",
  retraction: "writes",
  "anti-entropy": "interrupted",
  collection: "ephemeral",
  restoration: "ephemeral",
};

/** The repairs that these histories are there to test, and never reached. */
export async function unreachedBy(histories: Histories, run: () => unknown): Promise<Repair[]> {
  const counts = await repairsDuring(run);
  return repairs.filter((repair) => (reachedBy[repair] ?? "outages") === histories && !(repair in counts));
}
