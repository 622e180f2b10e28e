import { readFileSync } from "node:fs";
import { join } from "node:path";
import { expect, test } from "vitest";
import { withBlock } from "../scripts/docs/blocks.mjs";
import { follow, questionsOf } from "../scripts/docs/transcripts.mjs";
import { folderWith, repository } from "./cli/support.ts";

const questions = questionsOf(readFileSync(join(repository, "docs/guide.md"), "utf8"));

test("the guide answers ten questions", () => expect(questions).toHaveLength(10));

test.each(questions)(
  "$question One command in an empty folder prints what is shown (npm run docs -- transcripts)",
  async ({ text }) => {
    expect(text.match(/^npx gossipsim /gm)).toHaveLength(1);
    const outputs = await follow(text, folderWith());
    expect(outputs).toHaveLength(1);
    for (const { block, text: output } of outputs) expect(withBlock(text, block, output)).toBe(text);
  },
);
