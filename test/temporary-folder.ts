import { chmodSync, mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";

/**
 * Gives the run its own temporary folder, and removes it at the end. Where test files share their modules, a helper's
 * `afterEach` cleans up only after the first file that imports it.
 */
export default function temporaryFolder(): () => void {
  const folder = mkdtempSync(join(tmpdir(), "gossipsim-"));
  // Tests of permissions run the program as another user.
  chmodSync(folder, 0o1777);
  process.env[process.platform === "win32" ? "TEMP" : "TMPDIR"] = folder;
  return () => rmSync(folder, { recursive: true, force: true, maxRetries: 5 });
}
