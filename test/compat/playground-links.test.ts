import { expect, test } from "vitest";
import { linkedState } from "../../src/tools/play/link.ts";
import type { PlayProgress } from "../../src/tools/play/messages.ts";
import { playRun } from "../../src/tools/play/play-run.ts";
// Copied from the address bar of that release's playground in Chromium, with what its controls showed.
import links from "./samples/ad41d2d9/playground-links.json" with { type: "json" };

test.each(links)("playground link %$ of 0.3.0 runs with the same settings", ({ link, controls }) => {
  const replies: PlayProgress[] = [];
  const request = { text: linkedState(link)!.text, files: [], fields: Object.keys(controls), isApproved: false };
  expect(playRun(request, (reply) => replies.push(reply)).kind).toBe("done");
  expect(replies[0]).toMatchObject({ kind: "valid", outline: { values: controls } });
});
