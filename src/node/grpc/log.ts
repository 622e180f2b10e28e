/** Writes a log entry: an event with its fields. */
export type Log = (level: "info" | "warning", event: string, details?: LogDetails) => void;

export type LogDetails = Readonly<Record<string, string | number | boolean | null>>;

/** Called when a connection is refused or ended because either side has reached a limit. */
export type OnLimit = (limit: string, peer: string) => void;
