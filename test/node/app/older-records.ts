import { onTestFinished, vi } from "vitest";
import { WatchGraph } from "../../../src/node/app/membership/watch-graph.ts";
import { Orphans } from "../../../src/node/app/store/orphans.ts";
import { retention } from "../../../src/node/app/store/tombstones.ts";

/** Tombstones go after an hour, as they do when a day's would exceed the budget. */
export const shortenRetention = () => vi.spyOn(retention, "keys", "get").mockReturnValue([3600e9] as never);

export function withShortRetention(): void {
  const spy = shortenRetention();
  onTestFinished(() => spy.mockRestore());
}

/** For this test, every restart leads to an adoption and every departure to a roll call, as beside version 0.3. */
export function withOlderRecords(): void {
  vi.spyOn(Orphans.prototype, "inherit").mockImplementation(() => {});
  vi.spyOn(WatchGraph.prototype, "isKnown", "get").mockReturnValue(false);
  onTestFinished(() => void vi.restoreAllMocks());
}
