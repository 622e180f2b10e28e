import { expect, test } from "vitest";
import { collectGarbage } from "../garbage.ts";
import { NetworkWorld, second } from "./support.ts";

test("a connection that lives on forgets the streams that have ended", { tags: "slow" }, async () => {
  const world = new NetworkWorld({ transport: "grpc" });
  const ended = [1, 2, 3].map(() => {
    const [near] = world.connected(1, 2);
    near.stream.close();
    world.pass(second);
    return new WeakRef(near.stream);
  });
  // What was sent last may still be remembered.
  const [last] = world.connected(1, 2);
  world.accepted.length = 0;
  // A reference that was just made keeps its object until the end of the task.
  await new Promise((resolve) => setTimeout(resolve));
  collectGarbage();
  expect(ended.map((stream) => stream.deref() === undefined)).toEqual([true, true, true]);
  expect(last.stream.isOpen).toBe(true);
});
