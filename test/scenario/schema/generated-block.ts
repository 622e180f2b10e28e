import { readFileSync } from "node:fs";
import { fileURLToPath } from "node:url";
import { expect } from "vitest";
import { withBlock } from "../../../scripts/docs/blocks.mjs";

/** Holds a generated block of a page in docs/ to its content; `--update` rewrites it. */
export async function expectBlock(page: string, name: string, content: string): Promise<void> {
  const path = fileURLToPath(new URL(`../../../docs/${page}`, import.meta.url));
  const current = withBlock(readFileSync(path, "utf8"), name, content);
  expect(current, `${page} has no block ${name}`).not.toBeNull();
  await expect(current).toMatchFileSnapshot(path);
}
