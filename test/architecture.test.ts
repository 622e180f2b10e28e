import { readdirSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { fileURLToPath } from "node:url";
import { DirectedGraph } from "graphology";
import { stronglyConnectedComponents } from "graphology-components";
import { describe, expect, test } from "vitest";

const src = fileURLToPath(new URL("../src/", import.meta.url));
const textOf = (path: string) => readFileSync(join(src, path), "utf8");
/** The path within `src` of what `file` imports as `source`. */
const pathOf = (file: string, source: string) => new URL(source, `file:///${file}`).pathname.slice(1);

/** The rooms of `src` in their order, each with the packages that it may use. A room imports only from earlier ones. */
const packagesOf: Record<string, readonly string[]> = {
  kernel: ["seedrandom"],
  network: [],
  gossip: ["protobufjs", "crc-32", "long"],
  node: ["protobufjs", "crc-32", "snappy", "@exodus/bytes", "write-file-atomic"],
  protocols: [],
  scenario: [
    "yaml",
    "zod",
    "fast-xml-parser",
    "@ts-graphviz/ast",
    "papaparse",
    "graphology",
    "graphology-components",
    "damerau-levenshtein",
  ],
  simulation: [],
  measure: [],
  cockroach: [],
  report: [
    "chart.js",
    "chartjs-node-canvas",
    "@napi-rs/canvas",
    "yaml",
    "zod",
    "fast-xml-builder",
    "fflate",
    "hyparquet-writer",
  ],
  runner: [
    "acorn",
    "fflate",
    "acorn-walk",
    "eslint-scope",
    "cjs-module-lexer",
    "@swc/wasm-typescript",
    "import-meta-resolve",
    "piscina",
    "zod",
  ],
  studies: ["zod"],
  library: [],
  cli: ["fflate", "yaml", "yargs", "zod", "open"],
  tools: [
    "bullmq",
    "ioredis",
    "import-meta-resolve",
    "fast-xml-builder",
    "fflate",
    "protobufjs",
    "yaml",
    "yauzl",
    "zod",
  ],
};
const rooms = Object.keys(packagesOf);

/** The only files outside `tools` that may import a tool. */
const entryPoints = [
  "cli/cli.ts",
  "cli/commands/run/command.ts",
  "cli/commands/sweep/command.ts",
  "index.ts",
  "library/assertion/assert-scenario.ts",
  "library/simulation.ts",
  "runner/threads/simulation-worker.ts",
  "runner/threads/worker-task.ts",
];

/** Rooms that may use only some of the earlier ones. */
const narrower: Record<string, readonly string[]> = {
  gossip: [],
  node: ["kernel", "gossip"],
  // A shipped protocol gets no more than a user's module could.
  protocols: ["kernel"],
  cockroach: ["kernel", "network", "gossip", "node", "protocols", "scenario", "simulation"],
};

/** Files in which the machine may be touched: charts need a native library and a font file. */
const impure = (file: string) =>
  /^(?:cli|library|runner|node(?!\/app)|report\/web|studies\/\w+\/plan)\//.test(file) ||
  /^tools\/(?:\w+\/[^/]+$|programs|play|import\/(?:tap|capture)|tune\/plan)/.test(file) ||
  ["report/charts/render.ts", "report/package-folder.ts"].includes(file);

const files = readdirSync(src, { recursive: true, encoding: "utf8" })
  .map((file) => file.replaceAll("\\", "/"))
  .filter((file) => file.endsWith(".ts"))
  .map((file) => ({ file, text: textOf(file) }))
  .map(({ file, text }) => ({ file, text, code: withoutTexts(text) }));

/** The rooms and packages that a file imports against the rules. */
function forbiddenImports(file: string, text: string): string[] {
  const room = roomOf(file);
  const earlier = rooms.slice(0, rooms.indexOf(room)).filter((other) => narrower[room]?.includes(other) ?? true);
  const allowed = [room, ...earlier, ...packagesOf[room]!, ...(impure(file) ? ["node:"] : [])];
  if (entryPoints.includes(file)) allowed.push("tools");
  return importsOf(text)
    .map(({ source }) => targetOf(file, source))
    .filter((target) => !allowed.includes(target));
}

const foldersIn = (folder: string) =>
  readdirSync(folder, { withFileTypes: true })
    .filter((entry) => entry.isDirectory())
    .map(({ name }) => name);

describe("rooms", () => {
  test("are the folders of src, and test mirrors them", () => {
    expect(new Set(foldersIn(src))).toEqual(new Set(rooms));
    // These two test the package as a whole.
    expect(new Set(foldersIn(join(src, "../test")))).toEqual(new Set([...rooms, "compat", "package"]));
  });

  test("stand in src/README.md in the same order", () => {
    expect([...textOf("README.md").matchAll(/^\| \[?`src\/(\w+)`/gm)].map(([, room]) => room)).toEqual(rooms);
  });

  test("have a README that names their entry point", () => {
    expect(rooms.filter((room) => !/^Start at .*\.ts\)/m.test(textOf(`${room}/README.md`)))).toEqual([]);
  });

  test("import only from earlier rooms", () => {
    expect(
      files.flatMap(({ file, text }) => forbiddenImports(file, text).map((target) => `${file}: ${target}`)),
    ).toEqual([]);
  });

  test("no two may import each other, not even for a type", () => {
    const may = (from: string, to: string) =>
      forbiddenImports(`${from}/a.ts`, `import type { B } from "../${to}/b.ts";`).length === 0;
    expect(may("measure", "simulation")).toBe(true);
    expect(circlesOf(new Map(rooms.map((from) => [from, rooms.filter((to) => may(from, to))])))).toEqual([]);
  });

  test("the simulator runs no particular protocol's code", () => {
    const particular = files
      .filter(({ file }) => /^(?:simulation|measure|report)\//.test(file))
      .flatMap(({ file, text }) => importsOf(text).map((one) => ({ file, ...one })))
      .filter(({ source, typeOnly }) => !typeOnly && /\.\.\/(?:gossip|node|protocols\/memberlist)\//.test(source));
    expect(particular).toEqual([]);
  });

  test("of the simulator, only its registry entry imports memberlist", () => {
    const users = files.filter(({ text }) => importsOf(text).some(({ source }) => source.includes("/memberlist/")));
    expect(users.map(({ file }) => file).filter((file) => roomOf(file) !== "tools")).toEqual([
      "scenario/protocol/registry.ts",
    ]);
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

describe("tools", () => {
  const tools = foldersIn(join(src, "tools"));
  const toolOf = (file: string) => /^tools\/(\w+)\//.exec(file)?.[1];
  const toolsIn = ({ file, text }: { file: string; text: string }) =>
    importsOf(text).flatMap(({ source }) => toolOf(pathOf(file, source)) ?? []);

  test("have a folder each, which test mirrors and src/README.md lists", () => {
    expect(foldersIn(join(src, "../test/tools"))).toEqual(tools);
    expect([...textOf("README.md").matchAll(/^\| \[`(\w+)`\]\(tools\//gm)].map(([, tool]) => tool)).toEqual(tools);
  });

  test("are named by at most eight other files, the entry points", () => {
    const naming = files.filter((one) => toolOf(one.file) === undefined && toolsIn(one).length > 0);
    expect(naming.map(({ file }) => file).sort()).toEqual(entryPoints);
    expect(naming.length).toBeLessThanOrEqual(8);
  });

  test("hardly use each other", () => {
    const uses = files.flatMap((one) => {
      const own = toolOf(one.file);
      return toolsIn(one).flatMap((other) => (own === undefined || own === other ? [] : `${own} uses ${other}`));
    });
    expect(new Set(uses)).toEqual(new Set(["explore uses explain", "tune uses queue"]));
  });
});

describe("circular imports", () => {
  test("there are none, not even type-only ones", () => {
    const imports = new Map(
      files.map(({ file, text }) => [
        file,
        importsOf(text)
          .filter(({ source }) => source.startsWith("."))
          .map(({ source }) => pathOf(file, source)),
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
    for (const { source } of imported) loaded.add(source.startsWith(".") ? pathOf(file, source) : source);
  }
  return [...loaded];
}

test("gossipsim/gossip loads no simulator, chart or scenario code", () => {
  const parts = loadedBy("node/index.ts").map((name) => name.split(/[/:]/)[0]);
  const own = ["gossip", "kernel", "node"];
  expect(new Set(parts)).toEqual(new Set([...own, "crc-32", "protobufjs", "@exodus", "write-file-atomic"]));
});

test.each(["index.ts", "node/app/public.ts"])("every function that %s exports has an example", (entry) => {
  const declaration = /^(\/\*\*(?:(?!\*\/).)*\*\/\n)?export (?:async )?function (\w+)/gms;
  const comments = [...textOf(entry).matchAll(/^export \{([^}]*)\} from "(.*)"/gm)].flatMap(([, names, source]) =>
    [...textOf(pathOf(entry, source!)).matchAll(declaration)]
      .map(([, comment = "", name]) => ({ name: name!, comment }))
      .filter(({ name }) => names!.split(/\W+/).includes(name)),
  );
  expect(comments).not.toEqual([]);
  expect(comments.filter(({ comment }) => !comment.includes("@example")).map(({ name }) => name)).toEqual([]);
});

test("no comment hides a merge conflict, which the compiler would not notice", () => {
  expect(files.filter(({ text }) => /^[<>]{7} /m.test(text)).map(({ file }) => file)).toEqual([]);
});

describe("a thread that simulates", () => {
  test("loads nothing that reads scenarios or writes files", () => {
    const loaded = loadedBy("runner/threads/simulation-worker.ts");
    expect(loaded.length).toBeGreaterThan(100);
    expect(loaded.filter((name) => /^(?:report|studies|cli|tools)\/|^(?:yaml|zod|fflate)$/.test(name))).toEqual([]);
  });
});

// Node.js aborts when a worker thread is terminated while it starts such a module.
test("only the command's entry point may use top-level await", () => {
  const waiting = files.filter(({ code }) => /^(?:(?:export )?(?:const|let) .* = |for )?await /m.test(code));
  expect(waiting.map(({ file }) => file).filter((file) => file !== "cli/main.ts")).toEqual([]);
});

describe("exported names", () => {
  test("mean one thing each", () => {
    const places = new Map<string, Set<string>>();
    // The library and the commands may give what they wrap its name, and old names are not ours to choose.
    const wrappers =
      /^(?:library|scenario\/compat|report\/migrations)\/|^(?:cli(?:\/commands)?|protocols)\/[^/]+$|\/command\.ts$|^node\/index/;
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

/** Groups of files each of which leads to every other over imports. */
function circlesOf(imports: ReadonlyMap<string, readonly string[]>): string[] {
  const graph = new DirectedGraph();
  for (const [file, imported] of imports) for (const other of imported) graph.mergeEdge(file, other);
  return stronglyConnectedComponents(graph)
    .filter((circle) => circle.length > 1)
    .map((circle) => circle.sort().join(" ⇄ "))
    .sort();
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
    except: ["kernel/distributions.ts", "kernel/sphere.ts", "studies/sweep/report/growth.ts"],
  },
];

describe("purity", () => {
  const pure = files.filter(({ file }) => !impure(file));

  test.each(forbidden)("a run's code does not use $what", ({ what, pattern, except }) => {
    // A chart of a distribution has a logarithmic axis: what a report rounds is not the run.
    const isExempt = (file: string) =>
      except?.includes(file) || (what.startsWith("a trans") && /(?:^|\/)report\//.test(file));
    expect(pure.filter(({ file, code }) => !isExempt(file) && pattern.test(code)).map(({ file }) => file)).toEqual([]);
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
  if (source.startsWith("node:")) return "node:";
  if (!source.startsWith(".")) return source.startsWith("@") ? source.split("/", 2).join("/") : source.split("/")[0]!;
  return roomOf(pathOf(file, source));
}

function roomOf(file: string): string {
  return file === "index.ts" ? "library" : file.split("/")[0]!;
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
