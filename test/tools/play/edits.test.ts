import { describe, expect, test } from "vitest";
import { parse, stringify } from "yaml";
import { columnTitles } from "../../../src/tools/play/column-titles.ts";
import { addFault, editedText, setField, setNodes, setPreset } from "../../../src/tools/play/edits.ts";
import { withoutValueAt } from "../../../src/tools/play/yaml-splice.ts";

const data = {
  cluster: { nodes: 16, overlay: { kind: "random", degree: 3 } },
  protocol: { preset: "cockroach-2.1", maxHops: 4 },
  network: { loss: "1 %", sites: { latency: "5 ms" } },
  workload: [{ use: "cockroach-2.1" }, { key: "a", size: "1 B" }],
  faults: [
    { crash: 14, at: "5 s" },
    { partition: [["1-8"], ["rest"]], at: "6 s" },
  ],
};
const commented = (text: string) => text.replace(/.$/gm, (last, at) => `${last}  # note ${at}.`);
const styles = {
  block: commented(stringify(data)),
  "Windows line ends": commented(stringify(data)).replaceAll("\n", "\r\n"),
  "unindented lists": commented(stringify(data, { indent: 4, indentSeq: false })),
  "one line": `${stringify(data, { collectionStyle: "flow", lineWidth: 0 }).trim()} # note`,
  JSON: commented(JSON.stringify(data, null, 2)),
  "a document with markers": `# note\n---\n${stringify(data).replace(/^\w/gm, "\n# note above\n$&")}...\n`,
};

describe.each(Object.entries(styles))("controls keep comments and other fields in the style: %s", (_, text) => {
  const crash = { crash: 2, at: "1 s" };
  const { cluster, network, workload, faults } = data;
  test.each([
    [
      (it) => setNodes(it, 6),
      { cluster: { ...cluster, nodes: 6 }, faults: [{ partition: [["1-3"], ["rest"]], at: "6 s" }] },
    ],
    [(it) => setField(it, "cluster.nodes", "2,000"), { cluster: { ...cluster, nodes: "2,000" } }],
    [(it) => setField(it, "cluster.overlay", "ring"), { cluster: { nodes: 16, overlay: "ring" } }],
    [(it) => setField(it, "network.loss", ""), { network: { sites: network.sites } }],
    [(it) => setField(it, "network.sites.latency", ""), { network: { loss: "1 %" } }],
    [(it) => setField(it, "protocol.batchDelay", "1 ms"), { protocol: { ...data.protocol, batchDelay: "1 ms" } }],
    [(it) => setField(it, "seed", "3"), { seed: 3 }],
    [(it) => setPreset(it, "consul-lan", false), { protocol: "consul-lan", workload: workload.slice(1) }],
    [(it) => addFault(it, crash), { faults: [...faults, crash] }],
    [(it) => withoutValueAt(withoutValueAt(it, ["faults", 1]), ["faults", 0]), { faults: undefined }],
  ])("edit %$", (edit, changes) => {
    const edited = editedText(text, edit);
    expect(parse(edited)).toEqual({ ...data, ...changes });
    expect(edited.match(/#.*/g).sort()).toEqual(text.match(/#.*/g).sort());
  });
  test("a value changes no other character", () => {
    expect(setField(text, "protocol.maxHops", "7")).toBe(text.replace(/(maxHops"?: )4/, "$17"));
  });
});

test.each([
  ["network:  # later\nseed: 1", "network: { loss: 2 % }  # later\nseed: 1"],
  ["network: {}", "network: { loss: 2 % }"],
  ["network: { loss }", "network: { loss: 2 % }"],
  ["network:\n  loss: >-\n    1 %\nseed: 1", "network:\n  loss: 2 %\nseed: 1"],
  ["a: &n { mtu: 9 }\nnetwork: *n", "a: &n { mtu: 9 }\nnetwork: { mtu: 9, loss: 2 % }"],
  ["description: |\n  # text\n", "description: |\n  # text\nnetwork: { loss: 2 % }\n"],
])("a control changes %j", (text, edited) => expect(setField(text, "network.loss", "2 %")).toBe(edited));

test.each([
  [
    ["seed: 1", "seed: 1\nhost: { up: 1 Mbps }"],
    ["without host.up 1 Mbps", "host.up 1 Mbps"],
  ],
  [
    ["workload: [{ key: a, size: 1 B }]", "workload: [{ key: b, size: 1 B }]"],
    ["a size 1 B", "b size 1 B"],
  ],
  [
    ["seed: 1", "faults: [{ crash: 1 }, { stop: 2 }]", "faults: [{ crash: 1 }, { stop: 3 }]"],
    ["no faults", "crash 1, stop 2", "crash 1, stop 3"],
  ],
])("columns are named by how they differ: %j", (texts, names) => {
  const runs = texts.map((text) => ({ text, outline: { written: parse(text), values: { seed: "1" } } }));
  expect(columnTitles(runs, new Map())).toEqual(names);
});
