import { expect, test } from "vitest";
import { WatchGraph } from "../../../../src/node/app/membership/watch-graph.ts";

function graphOf(parents: Record<number, number | null>) {
  const graph = new WatchGraph();
  for (const [id, parent] of Object.entries(parents)) graph.set(Number(id), parent);
  return graph;
}

const tree = { 9: 0, 2: 9, 3: 9, 5: 9, 1: 5, 4: 5 };

test("a leaf's departure leaves it connected, and an inner node's once all children have moved", () => {
  const graph = graphOf(tree);
  const steps = [() => graph.delete(2), () => graph.delete(5), () => graph.set(1, 9), () => graph.set(4, 1)];
  expect(steps.map((step) => step() ?? graph.isConnected)).toEqual([true, false, false, true]);
});

test("a restarted member does not watch its former children", () => {
  const graph = graphOf(tree);
  graph.delete(5);
  graph.set(5, 9);
  expect([graph.hasPath(2, 5), graph.hasPath(2, 1)]).toEqual([true, false]);
});

test("members that name only each other are not watched", () => {
  expect(graphOf({ 1: 0, 2: 3, 3: 2 }).isConnected).toBe(false);
});

test("the succession goes by depth, degree and id", () => {
  expect(graphOf(tree).succession(9)).toEqual([9, 5, 2, 3, 1, 4]);
});

test("with a member that names no parent, nothing counts as watched, and the succession goes by id", () => {
  const graph = graphOf({ ...tree, 9: null });
  expect([graph.isConnected, graph.succession(9)]).toEqual([false, [9, 1, 2, 3, 4, 5]]);
});

test("deleting a leaf leaves the rest connected, and equals succeed by id in any order of arrival", () => {
  const graph = new WatchGraph();
  for (const id of [1, 5, 4, 3, 2]) graph.set(id, id === 1 ? 0 : 1);
  graph.delete(4);
  expect([graph.isConnected, graph.childCount(1), graph.succession(1)]).toEqual([true, 3, [1, 2, 3, 5]]);
  expect([graph.hasEdge(1, 2), graph.hasEdge(2, 1), graph.hasEdge(2, 3)]).toEqual([true, true, false]);
});

test("a departed member's edges, up and down, are all needed to connect the rest", () => {
  const graph = graphOf(tree);
  const edges = graph.edgesOf(5);
  graph.delete(5);
  expect(edges.map(String).sort()).toEqual(["1,5", "4,5", "5,9"]);
  expect(graph.isConnectedWith(edges)).toBe(true);
  expect(edges.map((_, index) => graph.isConnectedWith(edges.toSpliced(index, 1)))).toEqual([false, false, false]);
});

test("the root has no edge upwards", () => {
  expect(graphOf({ 1: 0, 2: 1 }).edgesOf(1)).toEqual([[2, 1]]);
});
