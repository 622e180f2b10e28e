import { resolve } from "node:path";
import { UserError } from "../../kernel/user-error.ts";
import { type JournalFormat, JournalReader, type Keyed } from "./journal.ts";

/**
 * Opens journals for as long as `action` lasts; `cwd` is what their paths are relative to. Rejects with `UserError`
 * when one is missing.
 */
export async function withJournals<Entry extends Keyed, Result>(
  journals: readonly string[],
  { format, cwd }: { readonly format: JournalFormat<Entry>; readonly cwd: string },
  action: (readers: readonly JournalReader<Entry>[]) => Promise<Result>,
): Promise<Result> {
  const readers: JournalReader<Entry>[] = [];
  try {
    for (const shown of journals) {
      const reader = await JournalReader.open(resolve(cwd, shown), shown, format);
      if (reader === null) throw new UserError(`cannot read ${shown}: no such file or folder`);
      readers.push(reader);
    }
    return await action(readers);
  } finally {
    await Promise.all(readers.map((reader) => reader.close()));
  }
}
