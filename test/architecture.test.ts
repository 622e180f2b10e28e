import { readdirSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { fileURLToPath } from "node:url";
import { describe, expect, test } from "vitest";

const src = fileURLToPath(new URL("../src/", import.meta.url));

/** What each folder may import beside itself: other folders, and packages. Types alone: "type:". */
const allowed: Record<string, readonly string[]> = {
  kernel: ["seedrandom"],
  metrics: ["protocols/metrics.ts"],
  protocol: ["kernel"],
  gossip: ["protobufjs", "crc-32", "long"],
  // Old names and formats, as plain data. Every layer that reads or writes one may import it.
  compat: ["kernel", "type:scenario"],
  // What applications see of a node, on either host.
  app: ["kernel", "gossip", "protobufjs"],
  compression: ["snappy"],
  network: ["kernel"],
  scenario: [
    "compat",
    "kernel",
    "metrics",
    "protocol",
    "protocols/registry.ts",
    "protocols/fields.ts",
    "type:protocols/settings.ts",
    "yaml",
    "zod",
    "fast-xml-parser",
    "papaparse",
    "graphology",
    "graphology-components",
  ],
  simulation: ["kernel", "network", "protocol", "scenario", "protocols/drivers.ts", "type:protocols/settings.ts"],
  // The composition root: only these files say which protocols there are.
  "protocols/registry.ts": ["type:scenario", "protocols/cockroach", "protocols/memberlist"],
  "protocols/metrics.ts": ["protocols/cockroach"],
  "protocols/fields.ts": ["protocols/cockroach"],
  "protocols/settings.ts": ["type:gossip", "type:protocols/cockroach"],
  "protocols/drivers.ts": [
    "kernel",
    "protocol",
    "scenario",
    "simulation",
    "protocols/cockroach",
    "protocols/registry.ts",
  ],
  // What a user's module could import too.
  "protocols/memberlist": ["kernel", "protocol", "yaml"],
  "protocols/cockroach": [
    "app",
    "compression",
    "kernel",
    "metrics",
    "protocol",
    "gossip",
    "grpc",
    "network",
    "scenario",
    "simulation",
    "exports",
    "report",
    "fflate",
    "zod",
  ],
  measure: ["kernel", "metrics", "network", "type:protocol", "simulation", "scenario", "protocols/drivers.ts"],
  exports: ["kernel", "simulation", "scenario", "measure", "report", "protocols/drivers.ts", "protobufjs", "zod"],
  charts: ["kernel", "metrics", "chart.js", "chartjs-node-canvas", "@napi-rs/canvas"],
  report: [
    "compat",
    "kernel",
    "metrics",
    "scenario",
    "measure",
    "charts",
    "type:protocol",
    "protocols/registry.ts",
    "type:protocols/settings.ts",
    "yaml",
    "zod",
    "fast-xml-builder",
    "fflate",
    "hyparquet-writer",
  ],
  explore: ["kernel", "metrics", "scenario", "simulation", "measure", "charts", "report"],
  tune: ["kernel", "report"],
  // Runs in a browser.
  web: ["kernel", "measure", "report", "chart.js", "fflate"],
  files: ["compat", "kernel", "metrics", "scenario", "report", "type:measure", "yauzl", "zod", "node"],
  grpc: ["compression", "gossip", "protobufjs", "crc-32", "node"],
  "real-node": ["kernel", "gossip", "app", "grpc", "files", "node"],
  runner: [
    "app",
    "compat",
    "kernel",
    "metrics",
    "protocol",
    "protocols/cockroach",
    "gossip",
    "grpc",
    "network",
    "scenario",
    "simulation",
    "measure",
    "exports",
    "report",
    "explore",
    "tune",
    "protocols/registry.ts",
    "files",
    "sucrase",
    "piscina",
    "crc-32",
    "zod",
    "bullmq",
    "ioredis",
    "node",
  ],
  commands: [
    "app",
    "compat",
    "kernel",
    "metrics",
    "protocol",
    "protocols/cockroach",
    "protocols/registry.ts",
    "gossip",
    "grpc",
    "real-node",
    "scenario",
    "simulation",
    "measure",
    "charts",
    "exports",
    "report",
    "explore",
    "tune",
    "files",
    "runner",
    "zod",
    "node",
  ],
  library: [
    "app",
    "protocol",
    "compat",
    "kernel",
    "metrics",
    "scenario",
    "measure",
    "report",
    "files",
    "runner",
    "node",
  ],
  cli: [
    "kernel",
    "exports",
    "metrics",
    "scenario",
    "simulation",
    "measure",
    "charts",
    "report",
    "files",
    "gossip",
    "grpc",
    "runner",
    "commands",
    "yargs",
    "zod",
    "node",
  ],
  // What the library hands to programs stands beside it.
  "compat/definitions.ts": ["scenario"],
  "compat/results.ts": [
    "type:protocols/metrics.ts",
    "type:protocols/settings.ts",
    "type:metrics",
    "type:scenario",
    "type:measure",
    "type:report",
  ],
  "compat/exports.ts": ["metrics", "report", "library", "type:measure"],
  "index.ts": ["type:app", "type:protocol", "compat", "kernel", "metrics", "scenario", "measure", "report", "library"],
};

/** Files in which the machine may be touched: charts need a native library and a font file. */
const impure = (file: string) =>
  /^(?:cli|commands|library|runner|files|grpc|real-node|web|compression)\//.test(file) || file === "charts/render.ts";

const files = readdirSync(src, { recursive: true, encoding: "utf8" })
  .map((file) => file.replaceAll("\\", "/"))
  .filter((file) => file.endsWith(".ts"))
  .map((file) => ({ file, folder: layerOf(file), text: readFileSync(join(src, file), "utf8") }));

describe("layers", () => {
  test.each(files)("$file imports what its layer may", ({ file, folder, text }) => {
    const wrong = importsOf(text)
      .map(({ source, typeOnly }) => ({ target: targetOf(file, source), typeOnly }))
      .filter(({ target }) => target !== folder && !(target === "node" && impure(file)))
      .filter(({ target, typeOnly }) => !allows(file in allowed ? file : folder, target, typeOnly));
    expect(wrong).toEqual([]);
  });

  test("the simulator's layers may import no particular protocol", () => {
    const isParticular = (target: string) => /^(?:type:)?(?:gossip|app|protocols\/\w+)$/.test(target);
    const layers = ["metrics", "network", "scenario", "simulation", "measure", "exports", "report", "explore", "web"];
    expect(layers.flatMap((layer) => allowed[layer]).filter((target) => isParticular(target!))).toEqual([]);
  });

  test("clients, servers and policies reach records through the store alone", () => {
    const near = files.filter(({ file }) => /^gossip\/(?:peers|policy|releases)\//.test(file));
    expect(near.length).toBeGreaterThan(10);
    expect(near.filter(({ text }) => text.includes("/records/")).map(({ file }) => file)).toEqual([]);
  });

  test("sees the imports of all forms", () => {
    const text =
      'import a from "x";\nimport type { b } from "y/z.js";\nexport { c } from "../k/l.ts";\nawait import("m");';
    expect(importsOf(text)).toEqual([
      { source: "x", typeOnly: false, isDynamic: false },
      { source: "y/z.js", typeOnly: true, isDynamic: false },
      { source: "../k/l.ts", typeOnly: false, isDynamic: false },
      { source: "m", typeOnly: false, isDynamic: true },
    ]);
  });
});

describe("circular imports", () => {
  test("there are none, not even type-only ones", () => {
    const imports = new Map(
      files.map(({ file, text }) => [
        file,
        importsOf(text)
          .filter(({ source }) => source.startsWith("."))
          .map(({ source }) => new URL(source, `file:///${file}`).pathname.slice(1)),
      ]),
    );
    expect(circlesOf(imports)).toEqual([]);
  });

  test("are reported once each, with all files involved", () => {
    const imports = { a: ["b"], b: ["c", "d"], c: ["a"], d: ["e"], e: ["d"], f: ["a", "f"] };
    expect(circlesOf(new Map(Object.entries(imports)))).toEqual(["a ⇄ b ⇄ c", "d ⇄ e"]);
  });
});

/** The files and packages that are loaded with a file. */
function loadedBy(entry: string): string[] {
  const texts = new Map(files.map(({ file, text }) => [file, text]));
  const loaded = new Set([entry]);
  for (const file of loaded) {
    const imported = importsOf(texts.get(file) ?? "").filter(({ typeOnly, isDynamic }) => !typeOnly && !isDynamic);
    for (const { source } of imported)
      loaded.add(source.startsWith(".") ? new URL(source, `file:///${file}`).pathname.slice(1) : source);
  }
  return [...loaded];
}

test("gossipsim/gossip loads no simulator, chart or scenario code", () => {
  const parts = loadedBy("real-node/index.ts").map((name) => name.split(/[/:]/)[0]);
  const own = ["app", "compression", "files", "gossip", "grpc", "kernel", "real-node"];
  expect(new Set(parts)).toEqual(new Set([...own, "crc-32", "node", "protobufjs"]));
});

describe("a thread that simulates", () => {
  test("loads nothing that reads scenarios or writes files", () => {
    const loaded = loadedBy("runner/simulation-worker.ts");
    expect(loaded.length).toBeGreaterThan(100);
    expect(loaded.filter((name) => /^(?:exports|report|charts|commands)\/|^(?:yaml|zod|fflate)$/.test(name))).toEqual(
      [],
    );
  });
});

describe("top-level await", () => {
  // Node.js aborts when a worker thread is terminated while it starts such a module.
  test.each(files.filter(({ file }) => file !== "cli/main.ts"))("is not in $file", ({ text }) => {
    expect(/^(?:(?:export )?(?:const|let) .* = |for )?await /m.test(withoutTexts(text))).toBe(false);
  });
});

describe("exported names", () => {
  test("mean one thing each", () => {
    const places = new Map<string, Set<string>>();
    // The library and the commands may give what they wrap its name, and old names are not ours to choose.
    const wrappers = /^(?:library|cli|compat|protocol)\/|^real-node\/index/;
    for (const { file, text } of files.filter(({ file }) => !wrappers.test(file)))
      for (const name of exportsOf(text)) places.set(name, (places.get(name) ?? new Set()).add(file));
    const repeated = [...places]
      .filter(([, { size }]) => size > 1)
      .map(([name, of]) => `${name}: ${[...of].join(", ")}`);
    expect(repeated).toEqual([]);
  });

  test("are found in declarations of all kinds", () => {
    const text =
      "export const a = 1;\nexport async function b() {}\nexport abstract class C {}\nexport type D = 1;\nexport interface E {}\nconst f = 1;";
    expect(exportsOf(text)).toEqual(["a", "b", "C", "D", "E"]);
  });
});

function exportsOf(text: string): string[] {
  const declaration = /^export (?:async |abstract )?(?:const|let|class|function\*?|interface|type|enum) (\w+)/gm;
  return [...text.matchAll(declaration)].map(([, name]) => name!);
}

/** Groups of files each of which leads to every other over imports (Tarjan's strongly connected components). */
function circlesOf(imports: ReadonlyMap<string, readonly string[]>): string[] {
  const order = new Map<string, number>();
  const open: string[] = [];
  const circles: string[] = [];
  /** Returns the earliest open file that `file` leads to. */
  const visit = (file: string): number => {
    const own = order.size;
    order.set(file, own);
    open.push(file);
    let earliest = own;
    for (const next of imports.get(file) ?? []) {
      const place = order.get(next);
      if (place === undefined) earliest = Math.min(earliest, visit(next));
      else if (open.includes(next)) earliest = Math.min(earliest, place);
    }
    if (earliest === own) {
      const circle = open.splice(open.indexOf(file));
      if (circle.length > 1) circles.push(circle.sort().join(" ⇄ "));
    }
    return earliest;
  };
  for (const file of imports.keys()) if (!order.has(file)) visit(file);
  return circles.sort();
}

const forbidden: readonly { what: string; pattern: RegExp; except?: readonly string[] }[] = [
  { what: "the date", pattern: /\bDate\b/ },
  { what: "engine randomness", pattern: /\bMath\.random\b|\bcrypto\b/ },
  { what: "a power", pattern: /\bMath\.pow\b|\*\*/ },
  { what: "the machine", pattern: /\b(process|console|setTimeout|setInterval|performance)\s*[.(]/ },
  {
    what: "a transcendental function",
    pattern: /\bMath\.(log|log2|log10|log1p|exp|expm1|sin|cos|tan|asin|acos|atan|atan2|cbrt|sinh|cosh|tanh)\b/,
    // The last one is of results, and rounds what it finds.
    except: ["kernel/distributions.ts", "kernel/sphere.ts", "report/sweep/power-law.ts"],
  },
];

describe("purity", () => {
  const pure = files.filter(({ file }) => !impure(file));

  test.each(pure)("$file uses no clock, randomness or machine state", ({ file, text }) => {
    const code = withoutTexts(text);
    // A chart of a distribution has a logarithmic axis: what a report rounds is not the run.
    const rules = forbidden.filter(
      ({ except, what }) =>
        !except?.includes(file) && !(what.startsWith("a trans") && /^(?:report|charts)\//.test(file)),
    );
    expect(rules.filter(({ pattern }) => pattern.test(code)).map(({ what }) => what)).toEqual([]);
  });

  test("ignores strings, comments and regular expressions", () => {
    const text = "a ** b; // x ** y\n/* ** */ '**' + \"**\" + `**\u0024{c ** d}**` + /\\*\\*[/]'/.test(e) / 2 ** f";
    expect(withoutTexts(text).match(/\*\*/g)).toHaveLength(3);
    expect(withoutTexts("const a = `\u0024{`\u0024{Date.now()}`}`")).toContain("Date");
  });
});

function importsOf(text: string): { source: string; typeOnly: boolean; isDynamic: boolean }[] {
  const statement = /^\s*(?:import|export)(\s+type)?\s(?:[^;"']*?\sfrom\s)?\s*"([^"]+)"|\bimport\(\s*"([^"]+)"\s*\)/gm;
  return [...text.matchAll(statement)].map(([, type, source, dynamic]) => ({
    source: (source ?? dynamic)!,
    typeOnly: type !== undefined,
    isDynamic: dynamic !== undefined,
  }));
}

/** The folder or the package that `source`, imported by `file`, stands in. */
function targetOf(file: string, source: string): string {
  if (source.startsWith("node:")) return "node";
  if (!source.startsWith(".")) return source.startsWith("@") ? source.split("/", 2).join("/") : source.split("/")[0]!;
  return layerOf(new URL(source, `file:///${file}`).pathname.slice(1));
}

/** Each protocol is a layer of its own. */
function layerOf(file: string): string {
  return file.split("/", file.startsWith("protocols/") ? 2 : 1).join("/");
}

function allows(folder: string, target: string, typeOnly: boolean): boolean {
  const list = allowed[folder] ?? [];
  return list.includes(target) || (typeOnly && list.includes(`type:${target}`));
}

/** The code with its strings, comments and regular expressions blanked; what a template inserts stays. */
function withoutTexts(text: string): string {
  const texts =
    /\/\/.*|\/\*[\s\S]*?\*\/|"(?:\\.|[^"\\\n])*"|'(?:\\.|[^'\\\n])*'|(?<=[(,=:?!&|;{}[]\s*|return\s+|\+\s*)\/(?![/*])(?:\\.|\[(?:\\.|[^\]\\\n])*\]|[^/\\\n[])+\/[a-z]*|[`{}]/g;
  let code = "";
  let at = 0;
  /** Open braces; a template's `${` is marked, so that its end leads back into the template. */
  const open: ("brace" | "template")[] = [];
  const skipTemplate = (from: number): number => {
    for (let i = from; i < text.length; i++) {
      if (text[i] === "\\") i++;
      else if (text[i] === "`") return i + 1;
      else if (text[i] === "$" && text[i + 1] === "{") {
        open.push("template");
        return i + 2;
      }
    }
    return text.length;
  };
  for (;;) {
    texts.lastIndex = at;
    const match = texts.exec(text);
    if (match === null) return code + text.slice(at);
    code += `${text.slice(at, match.index)} `;
    at = match.index + match[0].length;
    if (match[0] === "`") at = skipTemplate(at);
    else if (match[0] === "{") open.push("brace");
    else if (match[0] === "}" && open.pop() === "template") at = skipTemplate(at);
  }
}
