import dns from "node:dns";
import { afterEach, expect, test, vi } from "vitest";
import { NameLookup } from "../../../src/node/process/name-lookup.ts";

afterEach(() => {
  vi.useRealTimers();
  vi.restoreAllMocks();
});

test("a lookup's timeout doubles for each unanswered one, however many were answered", async () => {
  vi.useFakeTimers({ now: 0 });
  const resolver = vi.spyOn(dns.promises, "lookup").mockReturnValue(new Promise(() => {}));
  for (let pair = 0; pair < 5; pair++) resolver.mockResolvedValueOnce([]).mockRejectedValueOnce(new Error("refused"));
  const seconds: number[] = [];
  const lookup = new NameLookup("seeds.test", () => {
    seconds.push(Date.now() / 1000);
    return 1000;
  });
  await vi.advanceTimersByTimeAsync(60_000);
  lookup.stop();
  expect(seconds).toEqual([0, 1, 2, 3, 4, 5, 6, 7, 8, 9, 10 + 5, 16 + 10, 27 + 20]);
});
