import { truncateSync } from "node:fs";
import { join } from "node:path";
import { expect, test } from "vitest";
import { folderWith, mistake, tiny } from "../../cli/support.ts";

const sites = (line: string) => tiny.replace("sites: { latency: 1 ms }", `sites: { ${line} }`);

/** What is read, its limit in MiB, and what leads there. */
test.each([
  ["a scenario", "big", 64, "", ["run", "big"]],
  ["what it extends", "big", 64, "extends: big\n", ["run", "x.yaml"]],
  ["GraphML", "big", 64, sites("graphml: big"), ["run", "x.yaml"]],
  ["a table of latencies", "big", 64, sites("rtt: big"), ["run", "x.yaml"]],
  ["a recorded workload", "big", 64, `${tiny}workload: [{ replay: big }]\n`, ["run", "x.yaml"]],
  ["a baseline", "reports/baselines/tiny.yaml", 16, tiny, ["check", "x.yaml"]],
  ["a report", "big/report.json", 256, "", ["view", "big"]],
  ["the gossip state of a node", "big", 128, "", ["import", "big"]],
  ["the events of another machine", "big", 4, tiny, ["verify", "x.yaml", "--against", "big"]],
])("%s that is larger than its limit is refused before it is read", async (_, file, limit, text, command) => {
  const folder = folderWith({ "x.yaml": text, [file]: "" });
  // It takes no space on the disk.
  truncateSync(join(folder, file), limit * 1024 * 1024 + 1);
  const message = new RegExp(`^gossipsim: .*: larger than the limit of ${limit} MiB\n$`);
  expect(await mistake(folder, ...command)).toMatch(message);
});
