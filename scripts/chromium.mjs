// @ts-check
import { existsSync } from "node:fs";
import { delimiter, join } from "node:path";
import { chromium } from "playwright-core";

/**
 * Starts the `chromium` on PATH, or the one that CHROMIUM names, headless and without its background traffic.
 *
 * @returns {Promise<import("playwright-core").Browser>}
 */
export function launchChromium() {
  const found = (process.env.PATH ?? "")
    .split(delimiter)
    .map((folder) => join(folder, "chromium"))
    .find(existsSync);
  const off = ["gpu", "quic", "background-networking", "component-update", "sync"];
  return chromium.launch({
    executablePath: process.env.CHROMIUM ?? found ?? "chromium",
    args: ["--no-first-run", ...off.map((feature) => `--disable-${feature}`)],
  });
}
