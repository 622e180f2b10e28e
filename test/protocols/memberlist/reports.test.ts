import { describe, expect, test } from "vitest";
import { bandwidthPictures } from "../../../src/report/run/charts/chart-bandwidth.ts";
import { faultLines, sentenceOf } from "../../../src/report/run/faults/fault-lines.ts";
import { kindGroups } from "../../../src/report/web/kind-groups.ts";
import { reportOf } from "../../report/simulated-report.ts";

const cluster = (protocol: string, more: string) =>
  reportOf(`protocol: { preset: memberlist-lan, ${protocol} }
cluster: { nodes: 8, start: { within: 100 ms, order: ids } }
network: { sites: { latency: 1 ms } }
${more}`);

describe("memberlist's report", { tags: "slow" }, () => {
  test("says for each kind of fault whether it was noticed", () => {
    const report = cluster(
      "compression: false",
      `duration: 90 s
faults:
  - { at: 5 s, slow: { node: 2, factor: x2 }, for: 2 s }
  - { at: 10 s, pause: 3, for: 15 s }
  - { at: 40 s, partition: [[1, 2, 3, 4, 5, 6, 7], [8]], for: 1 s }
  - { at: 60 s, crash: 5 }`,
    );
    expect(faultLines(report).map(sentenceOf)).toEqual([
      expect.not.stringContaining("noticed"),
      expect.stringMatching(/: noticed after [4-9]\.\d+ s/),
      expect.stringContaining(": not noticed by all peers while it lasted"),
      expect.stringContaining(": noticed after "),
    ]);
    const { measurements, metrics } = report.runs[0]!;
    expect(measurements.faults[3]!.impact!.detection.time).toBe(metrics["detection.dead.max"]);
  });

  test("blames compression, not a link, for a wire below the payload, also outside the measured window", () => {
    const notes = (protocol: string, more = "") =>
      bandwidthPictures(cluster(protocol, `duration: 8 s\n${more}`))[0]!.notes.join();
    expect(notes("compression: true")).toContain("payload, before compression");
    expect(notes("compression: true", "measure: { from: 7 s }")).toContain("payload, before compression");
    expect(notes("compression: false")).not.toContain("before compression");
  });
});

test("the page gives no two kinds of message one colour", () => {
  const groups = (most: number) =>
    kindGroups(["a", "b", "c", "d"], [5, 1, 9, 2], most).map(({ label, members }) => `${label} ${members}`);
  expect(groups(4)).toEqual(["a 0", "b 1", "c 2", "d 3"]);
  expect(groups(3)).toEqual(["a 0", "c 2", "2 other kinds 3,1"]);
});
