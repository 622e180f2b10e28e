import type { Log } from "../../../node/grpc/log.ts";

/** Writes a log of one JSON object a line: `{"time":"2026-12-19T00:00:00.000Z","level":"info","event":"listening","address":"127.0.0.1:26257"}`. */
export function jsonLog(write: (text: string) => void): Log {
  return (level, event, details = {}) => {
    write(`${JSON.stringify({ time: new Date().toISOString(), level, event, ...details })}\n`);
  };
}
