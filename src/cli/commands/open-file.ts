import type { Io } from "../../runner/terminal/io.ts";

/** Shows a file in the user's browser: $BROWSER, or what the system opens such files with. Does not wait for it. */
export async function openFile(path: string, { env, err }: Pick<Io, "env" | "err">): Promise<void> {
  const { default: open } = await import("open");
  await open(path, env.BROWSER ? { app: { name: env.BROWSER } } : {}).catch(() =>
    err(`gossipsim: cannot start ${env.BROWSER || "the system's opener"}; open ${path} in a browser\n`),
  );
}
