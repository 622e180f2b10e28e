import { readdirSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { expect, test } from "vitest";
import { sharedCauses } from "../../src/report/shared-causes.ts";
import { folderWith, gossipsim } from "../cli/support.ts";

test.each([
  [[[], []], []],
  [[["x"], ["x", "x"]], ["On every side, x."]],
  [
    [["y"], ["x"], ["x"]],
    ["With b and c, x.", "With a, y."],
  ],
  [[[], ["node 2 left at 5 s"], ["nodes 3–4, 7 left at 900 ms"]], ["With b, node 2 left at 5 s. Similarly with c."]],
  [[[], ["x"], ["x"], ["x"], ["x"]], ["With b, c and 2 others, x."]],
])("causes %j are told once", (all, sentences) => {
  expect(sharedCauses(all.map((causes, side) => ({ name: "abcde"[side], causes })))).toEqual(sentences);
});

test.each([["sweep"], ["compare", "--vary", "workload.0.size=100B,10KiB,20KiB", "--seeds", "1"]])(
  "%s names a cause once in each output",
  { tags: "slow" },
  async (command, ...flags) => {
    const folder = folderWith({
      "s.yaml": `name: s
duration: 15 s
protocol: { preset: memberlist-lan }
cluster: { nodes: 3 }
network: { sites: { latency: 1 ms } }
workload: [{ key: news, from: 1, at: 8 s, size: 100 B }]
sweep: { workload.0.size: [100 B, 10 KiB, 20 KiB] }`,
    });
    const { out } = await gossipsim(folder, [command, "s.yaml", "--no-charts", ...flags]);
    const report = readdirSync(join(folder, "reports"), { withFileTypes: true }).find((one) => one.isDirectory());
    const files = ["summary.md", "report.html"].map((file) =>
      readFileSync(join(folder, "reports", report.name, file), "utf8"),
    );
    for (const text of [out, ...files].map((one) => one.replace(/<\/?span[^>]*>/g, "").replace(/\s+/g, " "))) {
      expect(text).toMatch(/With [^.]*10 KiB and [^.]*20 KiB, 1 value was too large to broadcast/);
      expect(text.match(/value was too large to broadcast/g)).toHaveLength(1);
    }
  },
);
