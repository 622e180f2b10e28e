import { existsSync, renameSync, writeFileSync } from "node:fs";
import { resolve } from "node:path";
import { fileProblem } from "../files/file-error.ts";
import { readTextFile } from "../files/read-file.ts";
import { parseAddress } from "../grpc/address.ts";

const format = "gossipsim-addresses/1";

/** Bytes. */
const maxSize = 1024 * 1024;

/**
 * The bootstrap addresses that a node keeps for its next life: `{ "format": "gossipsim-addresses/1", "addresses":
 * ["10.0.0.7:7946"] }`.
 */
export class AddressFile {
  /** What the file had at the start. */
  readonly addresses: readonly string[];
  readonly #name: string;
  readonly #path: string;

  /** Throws if the file cannot be written, or is something else, which is then left as it is. */
  constructor(name: string) {
    this.#name = name;
    this.#path = resolve(name);
    this.addresses = existsSync(this.#path) ? this.#read() : [];
    this.write(this.addresses);
  }

  /** Replaces the file as a whole. */
  write(addresses: readonly string[]): void {
    const temporary = `${this.#path}.tmp`;
    try {
      writeFileSync(temporary, `${JSON.stringify({ format, addresses }, null, 2)}\n`);
      renameSync(temporary, this.#path);
    } catch (cause) {
      throw new Error(`addressFile: cannot write ${this.#name}: ${fileProblem(cause)}`, { cause });
    }
  }

  #read(): readonly string[] {
    try {
      return addressesIn(readTextFile(this.#path, maxSize).trim());
    } catch (cause) {
      throw new Error(`addressFile: cannot read ${this.#name}: ${(cause as Error).message}`, { cause });
    }
  }
}

/** An empty file is what `touch`, or a loss of power, leaves. */
function addressesIn(text: string): readonly string[] {
  if (text === "") return [];
  const { format: found, addresses } = Object(parsed(text)) as { format?: unknown; addresses?: unknown };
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

function parsed(text: string): unknown {
  try {
    return JSON.parse(text);
  } catch {
    return null;
  }
}
