import { UserError } from "../../kernel/user-error.ts";

/** Address and credentials of the server of a queue. */
export interface QueueAddress {
  readonly host: string;
  readonly port: number;
  readonly username: string | null;
  readonly password: string | null;
  /** Number of the database on the server. */
  readonly database: number;
  readonly tls: boolean;
  /** The address without its password, for messages. */
  readonly shown: string;
}

/**
 * The address from `--queue`, or else from the environment, which hides a password from lists of processes. Null when
 * there is none.
 */
export function readQueueAddress(
  option: string | undefined,
  env: Readonly<Record<string, string | undefined>>,
): QueueAddress | null {
  if (option !== undefined) return parseQueueAddress(option, "--queue");
  const text = env[queueVariable];
  return text === undefined || text === "" ? null : parseQueueAddress(text, queueVariable);
}

export const queueVariable = "GOSSIPSIM_QUEUE";

/**
 * Parses `redis://user:password@host:6379/0`, of which only the host is required; `rediss://` means TLS. `source` names
 * the origin in errors.
 */
export function parseQueueAddress(text: string, source: string): QueueAddress {
  const [, protocol, user, word, host, port = "6379", database = "0"] = form.exec(text) ?? [];
  const username = decoded(user);
  const password = decoded(word);
  if (protocol === undefined || host === undefined || username === undefined || password === undefined) {
    throw misread(text, source);
  }
  if (Number(port) < 1 || Number(port) > 65_535) throw misread(text, source);
  const entry = `${user ?? ""}${word === undefined ? "" : ":***"}`;
  return {
    host: host.replace(/^\[|\]$/g, ""),
    port: Number(port),
    username,
    password,
    database: Number(database),
    tls: protocol === "rediss",
    shown: `${protocol}://${entry === "" ? "" : `${entry}@`}${host}:${port}${database === "0" ? "" : `/${database}`}`,
  };
}

/** Special characters of a password are percent-encoded; an IPv6 address is in brackets. */
const form =
  /^(rediss?):\/\/(?:([^:@/\s]*)(?::([^@/\s]*))?@)?([\w.-]+|\[[\da-f:.]+\])(?::(\d{1,5}))?(?:\/(\d{1,4})?)?$/i;

/** Null when missing or empty; undefined when wrongly encoded. */
function decoded(part: string | undefined): string | null | undefined {
  try {
    return part === undefined || part === "" ? null : decodeURIComponent(part);
  } catch {
    return undefined;
  }
}

function misread(text: string, source: string): UserError {
  // Text before an @ may contain a password.
  const found = JSON.stringify(text.replace(/^(\w+:\/\/)?.*@/su, "$1***@"));
  return new UserError(
    `${source}: expected redis://host:6379 (with a password redis://user:password@host:6379, its special characters percent-encoded; with TLS rediss://…), found ${found}`,
  );
}
