import { expect, test } from "vitest";
import { Components } from "../../../src/measure/impact/components.ts";
import fc from "../../property.ts";

const nodes = [1, 2, 3, 4, 5, 6, 7];

function sizesOf(edges: readonly (readonly [number, number])[]): number[] {
  let parts = nodes.map((node) => [node]);
  for (const edge of edges) {
    const joined = parts.filter((part) => edge.some((node) => part.includes(node)));
    parts = [...parts.filter((part) => !joined.includes(part)), joined.flat()];
  }
  return parts.map(({ length }) => length);
}

test("components follow any sequence of added and removed edges", async () => {
  const node = fc.constantFrom(...nodes);
  const change = fc.oneof(
    fc.tuple(node, node).filter(([a, b]) => a !== b),
    fc.nat(),
  );
  const property = fc.property(fc.array(change, { minLength: 20, maxLength: 60 }), (changes) => {
    const components = new Components();
    const edges: [number, number][] = [];
    for (const one of nodes) components.add(one);
    for (const next of changes) {
      if (typeof next !== "number") {
        edges.push(next);
        components.connect(...next);
      } else for (const edge of edges.splice(next % (edges.length || 1), 1)) components.disconnect(...edge);
      const sizes = sizesOf(edges);
      expect([components.count, components.outside]).toEqual([sizes.length, nodes.length - Math.max(...sizes)]);
    }
  });
  await fc.assert(property, { numRuns: 30 });
});

test("the largest component follows added and removed nodes, and is the earlier of two equal ones", () => {
  const components = new Components();
  expect(components.outside).toBe(0);
  for (const node of [5, 4, 3, 2, 1]) components.add(node);
  expect(components.outerParts().flat().sort()).toEqual([1, 2, 3, 4]);
  components.remove(5);
  expect(components.outerParts().flat().sort()).toEqual([1, 2, 3]);
  components.connect(1, 2);
  components.connect(3, 4);
  expect(components.outerParts().flat().sort()).toEqual([3, 4]);
});

test.for([
  [{}, [2, 3, 5]],
  [{ 3: 1 }, [1, 4, 5]],
  [{ 1: 3, 2: 2, 3: 2 }, [1, 4, 5]],
  [{ 4: 1, 2: 1, 5: 9 }, [2, 3, 5]],
])("with the weights %j, a tie between equal components leaves %j outside", ([weights, outsiders]) => {
  const components = new Components();
  for (const node of [5, 3, 2, 4, 1]) components.add(node);
  components.connect(2, 3);
  components.connect(1, 4);
  components.breakTie((node) => weights[node] ?? 0);
  expect(components.outerParts().flat().sort()).toEqual(outsiders);
});
