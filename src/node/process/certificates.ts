import { existsSync, readdirSync, statSync } from "node:fs";
import { join, resolve } from "node:path";
import { createSecureContext } from "node:tls";
import { SystemError, UserError } from "../../kernel/user-error.ts";
import { readTextFile } from "../files/read-file.ts";
import type { Credentials, TlsIdentity } from "../grpc/credentials.ts";

/**
 * Reads a node's certificates from a folder that `cockroach cert` has written: `ca.crt` and `node.crt`, and where
 * clients have a CA of their own, `ca-client.crt` and `client.node.crt`. Throws `UserError`, which never has any of the
 * content in it.
 */
export function readNodeCredentials(folder: string, cwd: string): Credentials {
  return {
    server: readIdentity(folder, cwd, { ca: ["ca-client", "ca"], own: ["node"] }),
    client: readIdentity(folder, cwd, { ca: ["ca"], own: ["client.node", "node"] }),
    users: ["node", "root"],
  };
}

/** Reads a client's identity: the certificate of `user`, or by default that of root or else of node. */
export function readClientIdentity(folder: string, user: string | null, cwd: string): TlsIdentity {
  const [ofNode, own] = [["client.node", "node"], `client.${user ?? "root"}`];
  const names = user === null ? [own, ...ofNode, own] : user === "node" ? ofNode : [own];
  return readIdentity(folder, cwd, { ca: ["ca"], own: names });
}

/** Returns why TLS cannot use these texts; null if it can. */
export function identityProblem(identity: TlsIdentity): string | null {
  if (!identity.ca.includes("-----BEGIN ")) return "the CA's certificate is not in PEM format";
  try {
    createSecureContext(identity);
    return null;
  } catch (error) {
    return `the certificates cannot be used (${(error as NodeJS.ErrnoException).code})`;
  }
}

/**
 * Returns a check, to be called every second, that hands over a folder's certificates when its files have changed.
 * They are replaced one by one, so it throws only when they stay unusable, and then once.
 */
export function credentialsWatch(folder: string, use: (credentials: Credentials) => void): () => void {
  let inUse = "";
  let failures = 0;
  return () => {
    try {
      const files = readdirSync(folder).filter((name) => /\.(?:crt|key)$/.test(name));
      const state = `:${files.map((name) => statSync(join(folder, name), { throwIfNoEntry: false })?.ctimeMs)}`;
      if (state !== inUse) use(readNodeCredentials(folder, folder));
      [inUse, failures] = [state, 0];
    } catch (cause) {
      if (++failures === 3)
        throw new Error(`certsDir: ${(cause as Error).message}; the previous certificates stay in use`, { cause });
    }
  };
}

/** Of each list of certificates, reads the first that is there; the last if none is. */
function readIdentity(folder: string, cwd: string, choices: Record<"ca" | "own", readonly string[]>): TlsIdentity {
  const first = (names: readonly string[]): string =>
    names.find((name) => existsSync(resolve(cwd, folder, `${name}.crt`))) ?? String(names.at(-1));
  const read = (name: string): string => {
    try {
      return readTextFile(resolve(cwd, folder, name), maxCertificate);
    } catch (error) {
      const message = `${join(folder, name)}: ${(error as Error).message}`;
      throw error instanceof SystemError ? new SystemError(message) : new UserError(message);
    }
  };
  const [ca, own] = [first(choices.ca), first(choices.own)];
  const identity = { ca: read(`${ca}.crt`), cert: read(`${own}.crt`), key: read(`${own}.key`) };
  const problem = identityProblem(identity);
  if (problem !== null) throw new UserError(`${folder}: ${problem}`);
  return identity;
}

/** Bytes. */
const maxCertificate = 1024 * 1024;
