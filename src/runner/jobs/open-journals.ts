import { resolve } from "node:path";
import { SystemError, UserError } from "../../kernel/user-error.ts";
import { withLock } from "../files/lock.ts";
import type { Io } from "../terminal/io.ts";
import { FreshStart, unfinishedMark } from "./fresh-start.ts";
import { type JournalFormat, JournalReader, JournalWriter, type Keyed } from "./journal.ts";

/**
 * Opens journals for as long as `action` lasts; `cwd` is what their paths are relative to. Rejects with `UserError`
 * when one is missing. Leaves out the runs that an unfinished command is replacing.
 */
export async function withJournals<Entry extends Keyed, Result>(
  journals: readonly string[],
  { format, cwd }: { readonly format: JournalFormat<Entry>; readonly cwd: string },
  action: (readers: readonly JournalReader<Entry>[]) => Promise<Result>,
): Promise<Result> {
  const readers: JournalReader<Entry>[] = [];
  try {
    for (const shown of journals) {
      const path = resolve(cwd, shown);
      const reader = await JournalReader.open(path, shown, format, unfinishedMark(path)?.offset);
      if (reader === null) throw new UserError(`cannot read ${shown}: no such file or folder`);
      readers.push(reader);
    }
    return await action(readers);
  } finally {
    await Promise.all(readers.map((reader) => reader.close()));
  }
}

/**
 * Locks the journal of a search for as long as `action` lasts. The reader has the runs that may be reused. The search
 * counts as finished afterwards, unless it was interrupted or the machine failed it.
 */
export function withSearchJournal<Entry extends Keyed, Result>(
  shown: string,
  { format, hasCode }: { readonly format: JournalFormat<Entry>; readonly hasCode: boolean },
  { cwd, noCache, interrupted }: Io,
  action: (
    journal: { reader: JournalReader<Entry> | null; writer: JournalWriter<Entry> },
    start: FreshStart,
  ) => Promise<Result>,
): Promise<Result> {
  const path = resolve(cwd, shown);
  return withLock(path, shown, async () => {
    const start = new FreshStart(shown, cwd, { noCache, hasCode });
    const writer = await JournalWriter.open(path, shown, format);
    let reader = null;
    try {
      reader = await JournalReader.open(path, shown, format, start.offset);
      start.begin();
      const result = await action({ reader, writer }, start);
      start.finish();
      return result;
    } catch (error) {
      if (!interrupted.aborted && !(error instanceof SystemError)) start.finish();
      throw error;
    } finally {
      await Promise.all([reader?.close(), writer.close()]);
    }
  });
}
