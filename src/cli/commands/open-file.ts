import type { Io } from "../../runner/terminal/io.ts";

/** Shows a file in the user's browser: $BROWSER, or what the system opens such files with. Does not wait for it. */
export async function openFile(path: string, { env, err }: Pick<Io, "env" | "err">): Promise<void> {
  const { spawn } = await import("node:child_process");
  const [command, ...options] = opener(env.BROWSER);
  return new Promise((resolve) => {
    const opened = spawn(command, [...options, path], { detached: true, stdio: "ignore" });
    opened.on("spawn", () => {
      opened.unref();
      resolve();
    });
    opened.on("error", () => {
      err(`gossipsim: cannot start ${command}; open ${path} in a browser\n`);
      resolve();
    });
  });
}

function opener(browser: string | undefined): readonly [string, ...string[]] {
  if (browser) return [browser];
  if (process.platform === "darwin") return ["open"];
  return process.platform === "win32" ? ["cmd", "/c", "start", ""] : ["xdg-open"];
}
