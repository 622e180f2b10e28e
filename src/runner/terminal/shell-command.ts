/** Joins words into a command line, quoted for a POSIX shell. */
export function shellCommand(words: readonly string[]): string {
  return words.map(quoted).join(" ");
}

function quoted(word: string): string {
  return /^[\w./@+=:,%-]+$/.test(word) ? word : `'${word.replaceAll("'", "'\\''")}'`;
}
