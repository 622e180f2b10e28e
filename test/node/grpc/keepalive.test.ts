import { afterEach, expect, test, vi } from "vitest";
import { keepAlive } from "../../../src/node/grpc/keepalive.ts";

afterEach(() => void vi.useRealTimers());

test("any byte keeps a connection alive, and it is still watched after a late answer", () => {
  vi.useFakeTimers();
  const [socket, ping, dead] = [{ bytesRead: 0, bytesWritten: 0 }, vi.fn(), vi.fn()];
  keepAlive({ socket, ping, on() {} } as never, 4000, dead);
  for (let round = 0; round < 3; round++) {
    socket.bytesRead++;
    vi.advanceTimersByTime(5000);
  }
  expect([ping.mock.calls.length > 3, dead.mock.calls]).toEqual([true, []]);
  vi.advanceTimersByTime(1000);
  expect(dead).toHaveBeenCalledExactlyOnceWith(expect.stringContaining("keepalive timed out"));
});
