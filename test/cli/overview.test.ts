import { expect, test } from "vitest";
import { folderWith, gossipsim } from "./support.ts";

const help = async () => (await gossipsim("/", ["--help"])).out;

test("--help fits a screen, and begins with the three jobs", async () => {
  const lines = (await help()).trimEnd().split("\n");
  expect(lines.length).toBeLessThanOrEqual(30);
  expect(lines.filter((line) => line.length > 80)).toEqual([]);
  expect(lines.slice(3, 6).map((line) => line.split(" ")[3])).toEqual(["run", "compare", "check"]);
});

test("it lists every command", async () => {
  const { err } = await gossipsim("/", ["nothing-like-it"]);
  const listed = [...(await help()).matchAll(/^ {2}gossipsim (\w+)/gm)].map(([, name]) => name);
  expect(listed.sort()).toEqual(/known: (.*)/.exec(err)![1]!.split(", ").sort());
});

test("its examples work in an empty folder", { tags: "slow" }, async () => {
  const folder = folderWith();
  const commands = [...(await help()).matchAll(/npx gossipsim ([^&\n]*)/g)].map(([, words]) => words!.trim());
  expect(commands.length).toBe(5);
  for (const command of commands)
    expect(await gossipsim(folder, command.split(" ")), command).toMatchObject({ code: 0 });
});
