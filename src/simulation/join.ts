import { assertDefined } from "../kernel/assert.ts";
import type { Random } from "../kernel/random.ts";
import type { Join } from "../scenario/cluster/settings.ts";
import { sampleOthers } from "./sample-others.ts";

/** The ids of the nodes whose addresses node `id` is given at its start. */
export function joinList(join: Join, id: number, count: number, random: Random): readonly number[] {
  switch (join.kind) {
    case "nodes":
      return join.nodes;
    case "ring":
      return [id === 1 ? count : id - 1];
    case "line":
      return id === 1 ? [] : [id - 1];
    case "random":
      return sampleOthers(random, { id, count, wanted: join.count });
    case "lists":
      return assertDefined(join.lists[id - 1]);
    default:
      return join satisfies never;
  }
}
