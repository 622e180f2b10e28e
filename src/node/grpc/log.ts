/** Writes a log entry: an event with its fields. */
export type Log = (level: "info" | "warning", event: string, details?: LogDetails) => void;

export type LogDetails = Readonly<Record<string, string | number | boolean | null>>;
