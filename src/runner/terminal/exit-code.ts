/** Exit codes of the program. When several apply, the greatest wins. docs/guide.md lists them. */
export const exitCode = {
  ok: 0,
  /** An expectation was violated, or a run differs from its baseline. */
  violated: 1,
  userError: 2,
  internalError: 3,
  /** The operating system refused: no space, no memory, no permission. */
  systemError: 4,
  interrupted: 130,
  /** Standard output was closed before the command had its result, as after SIGPIPE. */
  closedPipe: 141,
  terminated: 143,
} as const;
