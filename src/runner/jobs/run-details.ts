import * as z from "zod";
import { maxSlowestUpdates } from "../../measure/spread/slowest-updates.ts";
import { maxCurvePoints } from "../../measure/updates/convergence-curves.ts";

const curve = z
  .array(z.tuple([z.number().min(0), z.number().min(0)]).readonly())
  .max(maxCurvePoints)
  .readonly();

const updateTime = z.object({ publishedAt: z.number(), took: z.number(), censored: z.literal(true).exactOptional() });

const expectedValue = z.union([
  z.object({ value: z.number(), censored: z.literal(true).exactOptional(), count: z.int().min(1).exactOptional() }),
  z.object({ value: z.null(), why: z.enum(["ended", "nothing", "never"]) }),
]);

/** What a summary holds beside its metrics, as it is read from a journal or a queue. */
export const runDetails = {
  censored: z.array(z.string().max(100)).readonly().exactOptional(),
  causes: z.array(z.string()).max(10).readonly().exactOptional(),
  curves: z
    .object({
      membership: curve,
      dissemination: curve,
      bytes: curve,
      wire: curve.exactOptional(),
      tail: curve.exactOptional(),
      detection: curve.exactOptional(),
      countsDisconnections: z.literal(true).exactOptional(),
      observed: z.object({ dissemination: z.number(), detection: z.number() }).exactOptional(),
      updates: z.array(updateTime).max(maxSlowestUpdates).readonly().exactOptional(),
    })
    .exactOptional(),
  expected: z.record(z.string().max(64), expectedValue).exactOptional(),
};
