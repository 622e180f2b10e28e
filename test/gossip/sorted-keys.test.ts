import { expect, test } from "vitest";
import { SortedKeys } from "../../src/gossip/store/sorted-keys.ts";

test("a prefix has the keys that a scan finds, while blocks split and vanish", () => {
  const all = Array.from({ length: 3000 }, (_, index) => ((index * 7919) % 2503).toString(4).replace("3", "😀"));
  const [keys, model] = [new SortedKeys(), new Set<string>()];
  const change = (method: "add" | "delete", pattern: RegExp) => {
    for (const key of all.filter((key) => pattern.test(key))) for (const set of [keys, model]) set[method](key);
    const sorted = [...model].sort();
    for (const prefix of ["", " ", "1", "20", "😀", "\ud83d", "\uffff", ...all.slice(0, 20)])
      expect(keys.withPrefix(prefix).join()).toBe(sorted.filter((key) => key.startsWith(prefix)).join());
  };
  change("add", /./);
  change("delete", /^1|0$/);
  change("add", /2$/);
  change("delete", /./);
  change("add", /^2/);
});
