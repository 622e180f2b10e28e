import { it } from "vitest";
import { runWorld } from "../explore/run-world.ts";

const count = Number(process.env.WORLDS ?? (process.env.TEST_FULL === "1" ? 2000 : 6));

it.for(Array.from({ length: count }, (_, index) => index + 1))(
  "every invariant holds in random world %i with the regional policy",
  (seed) => runWorld(seed, "regional"),
);
