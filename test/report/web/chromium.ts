import { readdirSync, readFileSync } from "node:fs";
import { createRequire } from "node:module";
import { join } from "node:path";
import type { Browser, BrowserContextOptions, Page } from "playwright-core";
import { afterAll, afterEach, expect } from "vitest";
import { launchChromium } from "../../../scripts/chromium.mjs";
import { folderWith, gossipsim } from "../../cli/support.ts";

/**
 * Starts Chromium for a file's first page. A page lasts for one test, which fails if the page throws. `problems` has
 * what the test's pages have logged, and their dialogs and requests.
 */
export function useChromium() {
  let browser: Browser | undefined;
  const errors: Error[] = [];
  const problems: string[] = [];
  afterEach(async () => {
    await Promise.all(browser?.contexts().map((context) => context.close()) ?? []);
    problems.length = 0;
    expect(errors.splice(0)).toEqual([]);
  });
  afterAll(() => browser?.close());

  async function newPage(width = 1280, height = 720, options: BrowserContextOptions = {}): Promise<Page> {
    browser ??= await launchChromium();
    const page = await browser.newPage({ viewport: { width, height }, ...options });
    page.on("pageerror", (error) => errors.push(error));
    page.on("console", (message) => problems.push(message.text()));
    page.on("dialog", (dialog) => problems.push(`dialog ${dialog.message()}`));
    page.on("request", (request) => /^(file|data|blob):/.test(request.url()) || problems.push(request.url()));
    return page;
  }
  return { newPage, problems };
}

/** What axe finds wrong with a page's accessibility. */
export async function violationsOn(page: Page): Promise<{ id: string; impact: string }[]> {
  await page.evaluate(readFileSync(createRequire(import.meta.url).resolve("axe-core/axe.min.js"), "utf8"));
  return page.evaluate("axe.run().then(({ violations }) => violations)");
}

/** Runs a command on a scenario. `out` is the folder of its report, and `address` that of its page. */
export async function writtenReport(text: string, command: string, ...flags: string[]) {
  const cwd = folderWith({ "s.yaml": `version: 2\n${text}\n` });
  const { code, err } = await gossipsim(cwd, [command, "s.yaml", ...flags]);
  expect(code, err).toBeLessThan(2);
  const folder = readdirSync(join(cwd, "reports")).find((name) => !name.startsWith(".") && !name.includes(".journal"));
  const out = join(cwd, "reports", folder!);
  return { cwd, out, address: `file://${out}/report.html` };
}
