import { expect, test } from "vitest";
import { convergence, stranded } from "../../../src/cockroach/invariants/convergence.ts";
import { second } from "../../../src/kernel/time.ts";
import { addressOf } from "../../../src/simulation/address.ts";
import { Bench } from "./bench.ts";

const end = 10 * second;

/** The violation of a run that ends as {1 2} and {3 4}. `holders` publish the sentinel in turn. */
function verdict({ holders = [1, 3], oldExpiry = end, described = [], resolvers = [], isFixedOverlay = false }) {
  const bench = new Bench();
  const { ledger, time } = bench;
  for (const [index, holder] of holders.entries())
    bench.publish(holder, "sentinel", { ttlStamp: index < holders.length - 1 ? oldExpiry : 2 * end });
  for (const id of described) ledger.nodes.get(2)!.described.add(id);
  bench.node(2).resolvers = resolvers.map(addressOf);
  for (const one of [...bench.stream(1, 2), ...bench.stream(3, 4)]) ledger.streamOf(time, one);
  return () => convergence(ledger, { from: 0, wayBack: second }, isFixedOverlay).ended!(end);
}

const split = "no streams connect {1 2} and {3 4}";

test.for([
  ["the old sentinel has just expired", {}],
  ["the cut-off nodes know only each other", { described: [1], resolvers: [1] }],
])("a split is excused if the lease has moved and %s", ([, run]) => {
  expect(verdict(run)).toThrow(`${split}; ${stranded}`);
});

test.for([
  ["one cut-off node still holds a sentinel", { oldExpiry: end + 1 }],
  ["one of them has held the descriptor of the holder's peer", { described: [4] }],
  ["one of them has that peer in its join list", { resolvers: [4] }],
  ["the lease has never moved", { holders: [1, 1] }],
  ["the overlay is fixed", { isFixedOverlay: true }],
])("a split is not excused if %s", ([, run]) => {
  expect(verdict(run)).toThrow(split);
  expect(verdict(run)).not.toThrow(stranded);
});
