import { readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { describe, expect, test } from "vitest";
import { loadScenario, parseScenario } from "../../src/index.ts";
import { folderWith } from "../cli/support.ts";

const graphml = `<?xml version="1.0" encoding="ISO-8859-1"?>
<graphml><graph edgedefault="undirected"><node id="Zürich"/><node id="b"/><edge source="Zürich" target="b"/></graph></graphml>`;
const rtt = (file: string) => `nodes: 2\nnetwork: { sites: { rtt: ${file} } }`;
const overlay = (file: string) => `cluster: { overlay: { file: ${file} } }\nnetwork: { latency: 1 ms }`;

describe.each([
  {
    name: "base.yaml",
    text: "description: Zürich\nnodes: 2\nnetwork: { latency: 1 ms }\n",
    fields: (file: string) => `extends: ${file}`,
    place: "1:15",
  },
  { name: "rtt.csv", text: "from,to,rtt_ms\nZürich,b,210\n", fields: rtt, place: "2:2" },
  { name: "rtt.md", text: "| from | to | rtt |\n|---|---|---|\n| Zürich | b | 210 |\n", fields: rtt, place: "3:4" },
  { name: "rtt.json", text: '{"Zürich": {"b": 210}, "b": {"Zürich": 210}}', fields: rtt, place: "1:4" },
  { name: "edges.csv", text: "source,target\nZürich,b\nb,c\nc,Zürich\n", fields: overlay, place: "2:2" },
  { name: "edges.graphml", text: graphml, fields: overlay, place: "2:53" },
])("$name", ({ name, text, fields, place }) => {
  const scenario = `version: 2\n${fields(name)}\n`;
  const saved = (bytes: Buffer) => join(folderWith({ "s.yaml": scenario, [name]: bytes }), "s.yaml");
  const marked = (encoding: BufferEncoding) => Buffer.from(`\uFEFF${text}`, encoding);

  test("is the same with a byte order mark, in UTF-8 and UTF-16", () => {
    const file = saved(Buffer.from(text));
    const expected = loadScenario(file);
    for (const bytes of [marked("utf8"), marked("utf16le"), marked("utf16le").swap16()]) {
      writeFileSync(join(file, "..", name), bytes);
      expect(loadScenario(file)).toEqual(expected);
    }
  });

  test("may keep its mark where the caller reads it", () => {
    const file = saved(marked("utf8"));
    const read = (path: string) => readFileSync(path, "utf8");
    expect(parseScenario(`\uFEFF${scenario}`, { file, read })).toEqual(parseScenario(scenario, { file }));
  });

  test("is refused in Windows-1252, with the place and how to save it", () => {
    expect(() => loadScenario(saved(Buffer.from(text, "latin1")))).toThrow(
      `${name}:${place}: this character is not UTF-8; save the file as UTF-8`,
    );
  });

  test("is refused in UTF-16 without a mark", () => {
    expect(() => loadScenario(saved(Buffer.from(text, "utf16le")))).toThrow("save the file as UTF-8");
  });
});

test("a JSON table may have bytes of another encoding outside its cells", () => {
  const folder = folderWith({ "s.yaml": `version: 2\n${rtt("rtt.json")}\n` });
  const text = '// Zürich\n{"by": "Müller", "rtt": {"a": {"b": 210}, "b": {"a": 210}}}';
  const [plain, stray] = (["utf8", "latin1"] as const).map((encoding) => {
    writeFileSync(join(folder, "rtt.json"), text, encoding);
    return loadScenario(join(folder, "s.yaml"));
  });
  expect(stray).toEqual(plain);
});
