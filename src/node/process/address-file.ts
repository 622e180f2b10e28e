import { existsSync } from "node:fs";
import { resolve } from "node:path";
import { isRecord, jsonOrNull } from "../../kernel/json.ts";
import { fileProblem } from "../files/file-error.ts";
import { readTextFile } from "../files/read-file.ts";
import { writeWholeFile } from "../files/write-file.ts";
import { parseAddress } from "../grpc/address.ts";
import type { StoredLineage } from "./lineage.ts";

const format = "gossipsim-addresses/1";
const lineageFormat = "gossipsim-lineage/1";
const lineageSuffix = ".lineage";

/** Bytes. */
const maxSize = 1024 * 1024;

/**
 * The bootstrap addresses that a node keeps for its next life: `{ "format": "gossipsim-addresses/1", "addresses":
 * ["10.0.0.7:7946"] }`. Their lineage is in a second file, so that earlier versions can still open the first.
 */
export class AddressFile {
  /** What the file had at the start. */
  readonly addresses: readonly string[];
  readonly lineage: StoredLineage | undefined;
  readonly #name: string;
  readonly #path: string;

  /** Throws if the file cannot be written, or is something else, which is then left as it is. */
  constructor(name: string) {
    this.#name = name;
    this.#path = resolve(name);
    this.addresses = this.#read("", addressesIn) ?? [];
    const lineage = this.#read(lineageSuffix, lineageIn);
    // Deleting the address file makes the node forget its cluster.
    this.lineage = this.addresses.length > 0 ? lineage : undefined;
    this.write(this.addresses);
  }

  write(addresses: readonly string[], lineage?: StoredLineage): void {
    this.#replace("", { format, addresses });
    if (lineage !== undefined) this.#replace(lineageSuffix, { format: lineageFormat, ...lineage });
  }

  #replace(suffix: string, content: object): void {
    try {
      writeWholeFile(this.#path + suffix, `${JSON.stringify(content, null, 2)}\n`);
    } catch (cause) {
      throw new Error(`addressFile: cannot write ${this.#name}${suffix}: ${fileProblem(cause)}`, { cause });
    }
  }

  /** Undefined for a missing file, or an empty one, which is what `touch` or a loss of power leaves. */
  #read<Content>(suffix: string, parse: (text: string) => Content): Content | undefined {
    const path = this.#path + suffix;
    try {
      const text = existsSync(path) ? readTextFile(path, maxSize).trim() : "";
      return text === "" ? undefined : parse(text);
    } catch (cause) {
      throw new Error(`addressFile: cannot read ${this.#name}${suffix}: ${(cause as Error).message}`, { cause });
    }
  }
}

function lineageIn(text: string): StoredLineage {
  const { format: found, foundedAt, joinHashes } = Object(jsonOrNull(text)) as StoredLineage & { format?: unknown };
  const hasTimes = Array.isArray(foundedAt) && foundedAt.every(Number.isFinite);
  const hasHashes = isRecord(joinHashes) && Object.values(joinHashes).every((hash) => typeof hash === "string");
  if (found === lineageFormat && hasTimes && hasHashes) return { foundedAt, joinHashes };
  throw new Error(`expected JSON with "format": "${lineageFormat}", "foundedAt" and "joinHashes"; delete the file`);
}

function addressesIn(text: string): readonly string[] {
  const { format: found, addresses } = Object(jsonOrNull(text)) as { format?: unknown; addresses?: unknown };
  if (found !== format && String(found).startsWith("gossipsim-addresses/")) {
    throw new Error(`a newer gossipsim has written it (${found})`);
  }
  if (found !== format || !Array.isArray(addresses)) {
    throw new Error(`expected JSON with "format": "${format}" and "addresses"; name another file, or delete it`);
  }
  const wrong = addresses.findIndex((address) => typeof address !== "string" || parseAddress(address) === null);
  if (wrong >= 0) throw new Error(`addresses.${wrong}: expected HOST:PORT, found ${JSON.stringify(addresses[wrong])}`);
  return addresses;
}
