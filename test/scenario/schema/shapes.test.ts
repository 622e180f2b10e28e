import { test } from "vitest";
import { table } from "../../../scripts/docs/blocks.mjs";
import { keysOfForm } from "../../../src/scenario/overlay/schema.ts";
import { shapes } from "../../../src/scenario/overlay/shapes.ts";
import { expectBlock } from "./generated-block.ts";

test("the table of shapes is up to date (`npm run schema` writes it)", async () => {
  const code = (name: string) => `\`${name}\``;
  const rows = [...shapes].map(([kind, { description }]) => [
    code(kind),
    description,
    keysOfForm({ kind })!.slice(1).map(code).join(", "),
  ]);
  await expectBlock("topologies.md", "shapes", table("lll", ["shape", "connections", "settings"], rows));
});
