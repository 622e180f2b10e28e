// The rule for every file whose name gossipsim chooses: what is there already is replaced or deleted only if it is
// empty, or bears the mark of that kind of file. A file that the user names as an output is written whatever it holds.

import { closeSync, fstatSync, readSync } from "node:fs";
import { UserError } from "../../kernel/user-error.ts";
import { openRegularFile } from "../../node/files/read-file.ts";
import { figureCsvStart } from "../../report/charts/csv.ts";

/** What each kind of file has near its beginning or end, in every release. Bytes are read as Latin-1. */
const marks = {
  json: /^\{\s*"format": ?"gossipsim-/,
  page: /<title>[^<]* \xc2\xb7 gossipsim<\/title>/,
  // A tuning's summary has no command, and is known by its heading.
  summary: /^## Reproduce$[\s\S]*^npx gossipsim |^# \S+: (?:least|greatest|lowest|highest) .*; .*; /m,
  series: /^seed,time_ns,/,
  sweep: /^.*\bseed,.*,fingerprint\b/,
  olderRuns: /^journal,commit,key,/,
  parquet: /^PAR1[\s\S]*\tgossipsim/,
  // biome-ignore lint/suspicious/noControlCharactersInRegex: zlib's header
  recording: /^x[\x01\x5e\x9c\xda]/,
  statuses: /^PK(?:[\s\S]{28}[\d.]+s\/nodes\/|[\s\S]{20}$)/,
  points: new RegExp(`^${figureCsvStart}`),
  // The chunks and the declaration with which Skia begins.
  png: /^\x89PNG[\s\S]{33}sBIT[\s\S]{12}sRGB/,
  svg: /^<\?xml version="1.0" encoding="utf-8" \?><svg /,
  pdf: /^%PDF[\s\S]*\/Creator \(gossipsim\)/,
  worstCase: /^# Found by `gossipsim explore`/m,
  baseline: /^format: gossipsim-baseline\/|^# The recorded metrics of a scenario/m,
  schema: /"title": "gossipsim scenario"/,
  tappedScenario: /^# A cluster of \d+ nodes?, made from the gossip of /,
  tappedTrace: /^time_ns,node,key,size_bytes,ttl_ns\b/,
  tappedSummary: /^[\d,]+ nodes?, [\d,]+ infos?, [\d,]+ connections?$/m,
  lock: /^process \d+ on /,
  resume: /^\{"offset":/,
} as const;

export type FileKind = keyof typeof marks;

/** Whether gossipsim may replace or delete what is at `path`. True where there is nothing. */
export function isOwnFile(path: string, kind: FileKind): boolean {
  const ends = headAndTail(path);
  return ends !== null && (ends === "" || marks[kind].test(ends));
}

/** Throws `UserError` unless gossipsim may replace what is at `path`. `shown` names it in the message. */
export function checkOwnFile(path: string, shown: string, kind: FileKind): void {
  if (!isOwnFile(path, kind)) throw foreignFileError(shown);
}

export function foreignFileError(shown: string): UserError {
  return new UserError(`cannot replace ${shown}: gossipsim did not write it; move it away`);
}

/** Bytes. */
const endLength = 64 * 1024;

/** The beginning and the end of a file, or all of a short one. Empty without a file; null if it cannot be read. */
export function headAndTail(path: string): string | null {
  try {
    const file = openRegularFile(path);
    try {
      const { size } = fstatSync(file);
      const bytes = Buffer.alloc(Math.min(size, 2 * endLength));
      const rest = Math.max(0, bytes.length - endLength);
      readSync(file, bytes, 0, bytes.length - rest, 0);
      readSync(file, bytes, bytes.length - rest, rest, size - rest);
      return bytes.toString("latin1");
    } finally {
      closeSync(file);
    }
  } catch (error) {
    return ["ENOENT", "ENOTDIR"].includes((error as NodeJS.ErrnoException).code ?? "") ? "" : null;
  }
}
