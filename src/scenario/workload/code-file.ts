/** Whether a file of this name may be the module of an application. */
export function isCodeFile(path: string): boolean {
  return /\.[cm]?[jt]s$/.test(path);
}
