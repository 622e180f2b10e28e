import { expect, test } from "vitest";
import { folderWith, gossipsim, tiny } from "../../cli/support.ts";

const printed = (files: Record<string, string>, name: string) =>
  gossipsim(folderWith(files), ["validate", name, "--print"]);

test("a name stands for the project's scenario, or else for the built-in one", async () => {
  expect((await printed({}, "quickstart")).out).toContain("name: quickstart");
  expect((await printed({ "quickstart.yaml": tiny }, "quickstart")).out).toContain("name: tiny");
  expect((await printed({}, "quickstart.yaml")).code).toBe(2);
  expect((await printed({}, "quikstart")).err).toContain('did you mean the built-in scenario "quickstart"?');
});
