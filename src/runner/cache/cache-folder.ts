import { isAbsolute, join, resolve } from "node:path";
import type { Io } from "../terminal/io.ts";

/** Where finished runs are kept: `GOSSIPSIM_CACHE`, or the platform's folder for a user's caches. Null for nowhere. */
export function cacheFolder({ env, cwd }: Pick<Io, "env" | "cwd">, platform: string = process.platform): string | null {
  const { GOSSIPSIM_CACHE: chosen, XDG_CACHE_HOME: xdg, LOCALAPPDATA: local, HOME: home } = env;
  if (chosen) return chosen.toLowerCase() === "off" ? null : resolve(cwd, chosen);
  if (xdg && isAbsolute(xdg)) return join(xdg, "gossipsim");
  if (platform === "win32") return local ? join(local, "gossipsim", "Cache") : null;
  return home ? join(home, platform === "darwin" ? "Library/Caches" : ".cache", "gossipsim") : null;
}
