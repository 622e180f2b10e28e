// Modules whose meaning a rewriter can get wrong. Node.js supplies the right answers.
//
// `log(...values)` records values, and `attempt(code)` what the code returns, or the name of its error. The entry is a.mjs.

/** The texts of a.mjs, b.mjs, c.mjs and so on, or of files by name. */
export type Files = readonly string[] | Readonly<Record<string, string>>;

const counter = "export let n = 1; export function bump() { n++; }";
const self =
  "export function self() { return this === undefined; } export class K { static L = class { v = 2 }; v = 1 }";
const manifest = (fields: object) => JSON.stringify(fields);
const marked = 'Object.defineProperty(exports, "__esModule", { value: true }); exports.default = 1; exports.x = 2;';
const all = 'import * as b from "./b.mjs"; log(Object.entries(b));';
const allOf = (specifier: string) =>
  `import * as b from "${specifier}"; log(b.default, Object.entries(b).filter(([key]) => key !== "module.exports"));`;
const defaultName = 'import b from "./b.mjs"; log(typeof b, b.name);';

export const synchronous: Readonly<Record<string, Files>> = {
  // Missing exports
  "a misspelt import": [
    'log("ran"); import { fanOut } from "./b.mjs"; log(fanOut ?? 1);',
    'log("ran"); export const fanout = 3;',
  ],
  "a missing import that is never used": ['import { x } from "./b.mjs";', "export {};"],
  "a missing default": ['import b from "./b.mjs"; log(b);', counter],
  "a missing re-export": ['import "./b.mjs";', 'export { x } from "./c.mjs";', counter],
  "a missing import that is only exported": ['import { x } from "./b.mjs"; export { x };', counter],
  "a missing import in a cycle": ['import "./b.mjs"; export const a = 1;', 'import { x } from "./a.mjs"; log(x);'],
  "a missing import of an inherited name": ['import { toString } from "./b.mjs"; log(1);', counter],
  "a missing import of __esModule": ['import { __esModule } from "./b.mjs"; log(1);', "export default 1;"],
  "a missing import from a built-in module": ['import { joint } from "node:path"; log(joint);'],
  "a missing file": ['log("ran"); import "./absent.mjs";'],
  "a missing extension": { "a.mjs": 'import "./b";', "b.js": "" },
  "an export that is undefined": ['import { x } from "./b.mjs"; log(x);', "export let x;"],
  "re-exports in a circle": ['export { x } from "./b.mjs";', 'export { x } from "./a.mjs";'],

  // Live bindings
  "assigned by a pattern": [
    'import { a, swap } from "./b.mjs"; swap(); log(a);',
    "let a = 1, b = 2; const swap = () => { [a, b] = [b, a]; }; export { a, swap };",
  ],
  "assigned by an object pattern": [
    'import { n, set } from "./b.mjs"; set({ n: 4 }); log(n);',
    "let n = 1; function set(o) { ({ n } = o); } export { n, set };",
  ],
  "assigned by a loop": [
    'import { n, run } from "./b.mjs"; run(); log(n);',
    "let n = 1; const run = () => { for (n of [5, 6]); }; export { n, run };",
  ],
  "assigned by eval": [
    'import { n, run } from "./b.mjs"; run(); log(n);',
    'export let n = 1; export const run = () => eval("n = 7");',
  ],
  "assigned by operators": [all, "export let a = 1, b, c = 2n; a++; b ??= a--; c **= 3n;"],
  "swapped exports": [all, "export let a = 1, b = 2; [a, b] = [b, a];"],
  "imported, then exported": [
    'import { n, bump } from "./b.mjs"; bump(); log(n);',
    'import { n, bump } from "./c.mjs"; export { n, bump };',
    counter,
  ],
  "live through stars": [
    'import * as b from "./b.mjs"; b.bump(); log(b.n);',
    'export * from "./c.mjs";',
    'export * from "./d.mjs";',
    counter,
  ],
  "a live default": ['import b, { bump } from "./b.mjs"; bump(); log(b);', `${counter} export { n as default };`],
  "a default that is not live": ['import b, { bump } from "./b.mjs"; bump(); log(b);', `${counter} export default n;`],
  "a reassigned function and class": [
    all,
    "export default function f() {} export class K {} export function g() {} f = 1; K = 2; g = 3;",
  ],
  "one variable under two names": [all, "let a = 1; export { a, a as b }; a = 2;"],
  "a var in a block": [all, "export { v }; { var v = 1; } for (var v of [2]);"],
  "assignment to a constant": ["export const k = 1; attempt(() => { k = 2; }); log(k);"],
  "assignment to an import": [
    'import { n } from "./b.mjs"; attempt(() => { n = 2; }); attempt(() => n++); attempt(() => ({ n } = {})); attempt(() => { for (n of [1]); }); log(n);',
    counter,
  ],

  // Declarations
  "two constants": [all, "export const list = [1, 2], n = 3;"],
  "exports first": [all, "export { n }; const n = 3;"],
  "exported patterns": [all, "export const { a, b: [c, d = 4], ...rest } = { a: 1, b: [2], e: 5 }, [, ...f] = [1, 2];"],
  "parameters are not exported": [all, "export function f(p, { q }) { var r; }"],
  "names in quotes": [
    'import { "a b" as x, "*" as y, "" as z } from "./b.mjs"; log(x, y, z);',
    'const v = 1; export { v as "a b", v as "" }; export { n as "*" } from "./c.mjs";',
    counter,
  ],
  "reserved words as names": [
    'import { class as k, __proto__ as p, then } from "./b.mjs"; log(k, p, then);',
    "const v = 1; export { v as class, v as __proto__, v as then };",
  ],
  "names beyond ASCII": [
    '/* 😀 */ import { größe, \\u0061 } from "./b.mjs"; log("😀", größe, a);',
    "export const größe = 1, a = 2;",
  ],
  "variables with the names of CommonJS": [
    all,
    "export const exports = 1, module = 2, __dirname = 3; export function require() {} log(require.name);",
  ],
  "imports with the names of globals": [
    'import { Object, Symbol, console, setTimeout } from "./b.mjs"; log(Object, Symbol, console, setTimeout);',
    "export const Object = 1, Symbol = 2, console = 3, setTimeout = 4; export default function () {}",
  ],
  "imports with the loader's names": [
    'import { meta, provide, getters, steps, receive } from "./b.mjs"; log(meta, provide, getters, steps, receive, typeof import.meta);',
    "export const meta = 1, provide = 2, getters = 3, steps = 4, receive = 5;",
  ],
  "a default function": [defaultName, "export default function () {}"],
  "a default async generator": [defaultName, "export /* ( */ default async function /* ( */ * () {}"],
  "a default arrow": [defaultName, "export default () => {}"],
  "a default class": [defaultName, "export default class {}\n[1].map(log);"],
  "a default class with a static name": [defaultName, 'export default class { static name = "own"; }'],
  "a default in parentheses": [defaultName, "export default (function () {}) // comment"],
  "a default sequence": [all, "export default (1, 2);"],
  "a default pattern": [all, "export default/'(/.source"],
  "a default import as the default": [all, 'import c from "./c.mjs"; export default c', "export default 3"],
  "a default that ends in an import": [all, 'import { n } from "./c.mjs"; export default n + n', counter],
  "a default function before parentheses": [defaultName, 'export default function () { log("called"); }\n(1);'],
  "a duplicate export": ["export const a = 1; export { a };"],
  "an undeclared export": ["export { a };"],
  "a duplicate import": ['import { n } from "./b.mjs"; let n;', counter],
  "a duplicate function": ["function f() {} function f() {}"],
  "return at the top": ["return;"],
  "yield at the top": ["yield 1;"],

  // References
  "shadowed imports": [
    `import { n } from "./b.mjs";
    log(((n) => n)(2), (function n() { return typeof n; })(), (class n { static v = typeof n }).v);
    { let n = 3; log(n); } try { throw 4; } catch (n) { log(n); } for (const n of [5]) log(n);
    log((() => { { var n; } return n; })(), (() => { { function n() {} } return n; })());
    switch (n) { case 1: let n = 6; log(n); }
    n: for (;;) break n;
    log(class { static { var n = 7; log(n); } }.name, n);`,
    counter,
  ],
  "an import in a parameter's default": [
    'import { n } from "./b.mjs"; log(((a = n) => { var n = 2; return [a, n]; })(), (({ a = n, [n]: b }) => [a, b])([8, 9]));',
    counter,
  ],
  "an import as a key and a value": [
    `import { n } from "./b.mjs"; class A { n = n; static [n] = n; #n = n; m() { return this.#n; } }
    log({ n }, { n: n, [n]: n }.n, new A(), A[1], new A().m(), \`\${n}\`);`,
    counter,
  ],
  "this in imported functions": [
    'import * as b from "./b.mjs"; import { self } from "./b.mjs"; log(self(), self?.(), self``, (self)(), b.self());',
    self,
  ],
  "imported classes": [
    'import * as b from "./b.mjs"; import { K } from "./b.mjs"; log(new K, new K().v, new K.L().v, new b.K().v, new (K)(), new (class extends K {})() instanceof K);',
    self,
  ],
  "lines without semicolons": [
    'const f = () => 1\nimport { bump, n } from "./b.mjs"\n[1].map(log)\nlet a = f\nbump()\na = f\nexport { a }\n(log)(n)\nif (a) bump()\nelse bump()\nlog(n)',
    counter,
  ],
  "keywords in strings and comments": [
    '// import "./x.mjs"\nlog("import x from \'y\'; export default require(exports)", `\nexport const a = import.meta`, /import(.)/.source, { import: (x) => x }.import(1));',
  ],
  "comments inside an import": ['import /* a */ { /* b */ n // c\n } /* d */ from /* e */ "./b.mjs"; log(n);', counter],
  "no spaces": ['import{n}from"./b.mjs";import*as b from"./b.mjs";export{n};export*from"./b.mjs";log(n,b.n)', counter],
  "the text of a function": ["export let a = 1; export function f( x ) { /* kept */ return a +  x } log(String(f));"],
  "line numbers": [
    'import {\n  n,\n} from "./b.mjs";\nexport\ndefault\nfunction\n() {}\nlog(n, import\n.meta && /a\\.mjs:(\\d+)/.exec(new Error().stack)[1]);',
    counter,
  ],

  // Order and cycles
  "an import below code": [
    'log("a"); import "./b.mjs"; export * from "./c.mjs"; import {} from "./d.mjs";',
    'log("b");',
    'log("c");',
    'log("d");',
  ],
  "a diamond": [
    'import "./b.mjs"; import "./c.mjs"; log("a");',
    'import "./d.mjs"; log("b");',
    'import "./d.mjs"; log("c");',
    'log("d");',
  ],
  "a use above its import": ['log(n); import { n } from "./b.mjs";', counter],
  "hoisting in a cycle": [
    'import "./b.mjs"; export function f() { return g(); } function g() { return 1; } export { g }; export default function () { return 2; } export var v = 3;',
    'import d, { f, g, v } from "./a.mjs"; log(f(), g(), d(), d.name, v);',
  ],
  "the dead zone in a cycle": [
    'import "./b.mjs"; export let l = 1; export const c = 2; export class K {} export default 3;',
    'import d, { l, c, K } from "./a.mjs"; import * as a from "./a.mjs"; for (const read of [() => l, () => typeof c, () => K, () => d, () => a.l]) attempt(read);',
  ],
  "a hoisted function uses a later import": [
    'import "./b.mjs"; import { g } from "./c.mjs"; export function f() { return g(); }',
    'import { f } from "./a.mjs"; log(f());',
    'log("c"); export function g() { return 1; }',
  ],
  "a module that imports itself": [
    'import { n as m } from "./a.mjs"; import * as a from "./a.mjs"; export const n = 1; log(m, Object.keys(a));',
  ],
  "an error stops the importers": [
    'import "./b.mjs"; import "./c.mjs"; log("a");',
    "throw new RangeError();",
    'log("c");',
  ],
  "a syntax error stops all": ['import "./b.mjs"; import "./c.mjs";', 'log("b");', "let let;"],

  // Stars and namespaces
  "a star and an own name": [all, 'export * from "./c.mjs"; export const n = 2;', "export const n = 1;"],
  "a star leaves out the default": [all, 'export * from "./c.mjs";', "export default 1; export const n = 1;"],
  "stars that disagree": [
    all,
    'export * from "./c.mjs"; export * from "./d.mjs";',
    "export const n = 1, c = 1;",
    "export const n = 1;",
  ],
  "an ambiguous import": [
    'import { n } from "./b.mjs";',
    'export * from "./c.mjs"; export * from "./d.mjs";',
    counter,
    counter,
  ],
  "stars that agree": [
    all,
    'export * from "./c.mjs"; export * from "./d.mjs";',
    'import { n } from "./d.mjs"; export { n };',
    counter,
  ],
  "stars in a cycle": [
    'import * as b from "./b.mjs"; import * as c from "./c.mjs"; log({ ...b }, { ...c });',
    'export * from "./c.mjs"; export const b = 1;',
    'export * from "./b.mjs"; export const c = 2;',
  ],
  "a star of a built-in module": [
    'import { sep } from "./b.mjs"; log(sep);',
    'export * from "node:path"; export * from "node:os";',
  ],
  "an exported namespace": [
    'import d, { c, e } from "./b.mjs"; import * as own from "./c.mjs"; log(c === own, d === own, e === own);',
    'export * as c from "./c.mjs"; export * as default from "./c.mjs"; import * as e from "./c.mjs"; export { e };',
    counter,
  ],
  "the namespace object": [
    'import * as b from "./b.mjs"; log(Reflect.ownKeys(b), Object.getPrototypeOf(b), Object.isExtensible(b), b.absent, b.__esModule, b.default); for (const change of [() => { b.z = 2; }, () => { b.other = 2; }, () => delete b.z]) attempt(change);',
    "export const z = 1, a = 2, B = 3;",
  ],

  // The module's surroundings
  "no variables of CommonJS": [
    "log(this, typeof require, typeof module, typeof exports, typeof __dirname, typeof __filename, typeof arguments);",
  ],
  "strict mode": ["attempt(() => { undeclared = 1; }); log((function () { return this; })());"],
  "import.meta": [
    'import { meta } from "./b.mjs"; import.meta.own = 1; log(meta === import.meta, import.meta.own, Object.getPrototypeOf(meta), meta.url, meta.filename, meta.dirname, meta.resolve("./absent.mjs"), meta.resolve("fs"));',
    "export const { meta } = { meta: import.meta };",
  ],
  "class fields": [
    "class A { set x(v) { log(v); } } export class B extends A { x = 1; y; static s = this.name; #p; static has = (o) => #p in o; } log(Object.keys(new B()), B.s, B.has(new B()));",
  ],
  "a hashbang": ['#!/usr/bin/env node\nimport { n } from "./b.mjs"; log(n);', `\uFEFF${counter}`],
  "built-in modules": [
    'import path, * as all from "path"; import * as same from "node:path"; import { EventEmitter } from "node:events"; import E from "events"; log(all.default === path, all === same, all.join("a", "b"), E === EventEmitter);',
  ],
  "type: module": {
    "a.mjs": 'import "./b.js";',
    "b.js": "log(this, typeof require);",
    "package.json": manifest({ type: "module" }),
  },
  "a .js file by its syntax": {
    "a.mjs": 'import b from "./b.js"; import c from "./c.js"; log(b, c);',
    "b.js": "export default typeof require;",
    "c.js": "module.exports = typeof require;",
  },

  // JSON
  JSON: {
    "a.mjs":
      'import * as b from "./b.json" with { type: "json" }; import c from "./c.cjs"; log({ ...b }, c === b.default);',
    "b.json": '{ "x": 1, "default": 2, "__proto__": 3 }',
    "c.cjs": 'module.exports = require("./b");',
  },
  "JSON with assert": {
    "a.mjs": `import b from "./b.json" assert { type: "json" }; log(b);`,
    "b.json": "[1]",
  },
  "JSON without its type": { "a.mjs": 'import b from "./b.json"; log(b);', "b.json": "1" },
  "code with the type of JSON": ['import "./b.mjs" with { type: "json" };', ""],
  "a name from JSON": {
    "a.mjs": 'import { x } from "./b.json" with { type: "json" }; log(x);',
    "b.json": '{ "x": 1 }',
  },
  "broken JSON": { "a.mjs": 'import "./b.json" with { type: "json" };', "b.json": "{ x: 1 }" },

  // CommonJS
  "names of CommonJS": {
    "a.mjs": allOf("./b.cjs"),
    "b.cjs": 'exports.x = 1; exports["y"] = 2; exports[["z"]] = 3; if (false) exports.never = 4;',
  },
  "a name that Node.js does not detect": {
    "a.mjs": 'import { x } from "./b.cjs"; log(x);',
    "b.cjs": "Object.assign(exports, { x: 1 });",
  },
  "a misspelt name of CommonJS": {
    "a.mjs": 'import { fanOut } from "./b.cjs"; log(fanOut);',
    "b.cjs": "exports.fanout = 1;",
  },
  "CommonJS with __esModule": { "a.mjs": allOf("./b.cjs"), "b.cjs": marked },
  "CommonJS that exports null": { "a.mjs": allOf("./b.cjs"), "b.cjs": "module.exports = null;" },
  "CommonJS is not live": {
    "a.mjs": 'import b, { n, bump } from "./b.cjs"; bump(); log(n, b.n);',
    "b.cjs": "exports.n = 1; exports.bump = () => exports.n++;",
  },
  "CommonJS that passes names on": {
    "a.mjs": 'import { x } from "./b.mjs"; log(x);',
    "b.mjs": 'export * from "./c.cjs";',
    "c.cjs": 'module.exports = require("./d.cjs");',
    "d.cjs": "exports.x = 1;",
  },
  "CommonJS runs in its turn": {
    "a.mjs": 'import "./b.mjs"; import "./c.cjs"; import "./d.mjs";',
    "b.mjs": 'log("b");',
    "c.cjs": 'log("c");',
    "d.mjs": 'log("d");',
  },
  "sloppy CommonJS": {
    "a.mjs": 'import "./b.cjs";',
    "b.cjs":
      "with ({ a: 010 }) log(a, this === exports, arguments.length, typeof (function () { return this; })(), __filename, module.loaded); var await = 1; return; log(2);",
  },
  "export in CommonJS": { "a.mjs": 'import "./b.cjs";', "b.cjs": "export const x = 1;" },
  "a cycle of CommonJS": {
    "a.mjs": 'import "./b.cjs";',
    "b.cjs": 'exports.early = 1; require("./c.cjs"); exports.late = 2;',
    "c.cjs": 'log({ ...require("./b.cjs") });',
  },
  "require without an extension": {
    "a.mjs": 'import "./b.cjs";',
    "b.cjs": 'log(require("./c"), require("./d"), require(`./e.cjs`));',
    "c.js": "module.exports = 1;",
    "d/index.js": "module.exports = 2;",
    "e.cjs": "module.exports = 3;",
  },
  "require after a failure, and the cache": {
    "a.mjs": 'import "./b.cjs";',
    "b.cjs":
      'attempt(() => require("./c.cjs")); attempt(() => require("./c.cjs")); require("./d.cjs"); delete require.cache[require.resolve("./d.cjs")]; require("./d.cjs");',
    "c.cjs": 'log("c"); null.x;',
    "d.cjs": 'log("d");',
  },
  "require of ES modules": {
    "a.mjs": 'import "./b.cjs";',
    "b.cjs": 'const c = require("./c.mjs"); c.bump(); log({ ...c }, { ...require("./d.mjs") }, require("./e.mjs"));',
    "c.mjs": counter,
    "d.mjs": "export default 1;",
    "e.mjs": 'const v = 5; export { v as "module.exports" };',
  },
  "require of a module that awaits": {
    "a.mjs": 'import "./b.cjs";',
    "b.cjs": 'try { require("./c.mjs"); } catch (error) { log(error.code); }',
    "c.mjs": 'log("c"); await 0;',
  },

  // Packages
  "a package's conditions": {
    "a.mjs": 'import p from "p"; import "./b.cjs"; log(p);',
    "b.cjs": 'log(require("p"));',
    "node_modules/p/package.json": manifest({ exports: { import: "./i.mjs", require: "./r.cjs" } }),
    "node_modules/p/i.mjs": 'export default "import";',
    "node_modules/p/r.cjs": 'module.exports = "require";',
  },
  "a live package": {
    "a.mjs": 'import d, * as p from "p"; import { n, bump } from "p"; bump(); log(n, d, Object.keys(p));',
    "node_modules/p/package.json": manifest({ type: "module", main: "i.js" }),
    "node_modules/p/i.js": `${counter} export { n as default };`,
  },
  "a missing export of a package": {
    "a.mjs": 'import { m } from "p"; log(m);',
    "node_modules/p/package.json": manifest({ exports: "./i.mjs" }),
    "node_modules/p/i.mjs": counter,
  },
  "a missing default of a package": {
    "a.mjs": 'export { default } from "p";',
    "node_modules/p/package.json": manifest({ exports: "./i.mjs" }),
    "node_modules/p/i.mjs": counter,
  },
  "a missing export inside a package": {
    "a.mjs": 'import "p";',
    "node_modules/p/package.json": manifest({ exports: "./i.mjs" }),
    "node_modules/p/i.mjs": 'import { m } from "./j.mjs";',
    "node_modules/p/j.mjs": counter,
  },
  "a package with __esModule": {
    "a.mjs": 'import p, { x } from "p"; log(p, x);',
    "node_modules/p/package.json": "{}",
    "node_modules/p/index.js": marked,
  },
  "a package runs in its turn": {
    "a.mjs": 'import "./b.mjs"; import { x } from "p"; log(x);',
    "b.mjs": 'log("b");',
    "node_modules/p/package.json": "{}",
    "node_modules/p/index.js": 'log("p"); exports.x = 1;',
  },
  "a missing package": ['log("ran"); import "absent";'],
  createRequire: {
    "a.mjs":
      'import { createRequire } from "node:module"; const require = createRequire(import.meta.url); log(require("./b.cjs"));',
    "b.cjs": "module.exports = 1;",
  },
};

/** Only a program's modules may wait. */
export const asynchronous: Readonly<Record<string, Files>> = {
  "top-level await": ['import { n } from "./b.mjs"; log(n);', "export let n = 1; n = await 2; for await (n of [3]);"],
  "await in a default and a key": [all, "export default await 1; export const o = { [await 2]() {} };"],
  "await in a function is not at the top": [
    'import "./b.mjs"; log("a");',
    'Promise.resolve().then(() => log("later")); async function f() { await 1; }',
  ],
  "a sibling does not wait": [
    'import "./b.mjs"; import "./c.mjs"; log("a");',
    'log("b1"); await 0; log("b2");',
    'log("c");',
  ],
  "siblings wait together": [
    'import "./b.mjs"; import "./c.mjs"; log("a");',
    'log("b1"); await new Promise((resolve) => { log.release = resolve; }); log("b2");',
    'log("c1"); await 0; log.release(); log("c2");',
  ],
  "importers go on in their order": [
    'import "./b.mjs"; import "./e.mjs"; log("a");',
    'import "./c.mjs"; log("b");',
    'import "./d.mjs"; log("c");',
    'await 0; log("d");',
    'import "./d.mjs"; log("e");',
  ],
  "await in a cycle": [
    'import "./b.mjs"; log("a1"); await 0; log("a2"); export function f() { return 1; }',
    'import { f } from "./a.mjs"; await 0; log(f());',
  ],
  "an importer waits for a whole cycle": [
    'import "./b.mjs"; import "./d.mjs";',
    'import "./c.mjs"; await 0; log("b");',
    'import "./b.mjs"; await 0; log("c");',
    'import "./c.mjs"; log("d");',
  ],
  "an error fails a whole cycle": [
    'for (const name of ["./b.mjs", "./c.mjs"]) log(await import(name).catch((e) => e.name));',
    'import "./c.mjs"; throw new RangeError();',
    'import "./b.mjs";',
  ],
  "a rejection stops the importers": [
    'import "./b.mjs"; import "./c.mjs"; log("a");',
    "await 0; throw new RangeError();",
    'log("c");',
  ],
  "an error after waiting": ['import "./b.mjs"; log("a");', 'import "./c.mjs"; throw new RangeError();', "await 0;"],
  "import() comes later": [
    'const b = import("./b.mjs"); log("a"); log((await b).n, await b === await import("./b.mjs"));',
    `log("b"); ${counter}`,
  ],
  "import() of a module that waits": [
    'const [b, c] = await Promise.all([import("./b.mjs"), import("./b.mjs")]); log(b.n, b === c);',
    "export const n = await 1;",
  ],
  "import() keeps an error": [
    'const errors = [await import("./b.mjs").catch((e) => e), await import("./b.mjs").catch((e) => e)]; log(errors[0] === errors[1]);',
    'log("b"); throw new Error();',
  ],
  "import() rejects": [
    'for (const name of ["./absent.mjs", "./b.mjs", Symbol.iterator.absent]) log(await import(name).catch((e) => e.name));',
    'import { m } from "./c.mjs";',
    counter,
  ],
  "import() of a thenable": ['log(await import("./b.mjs"));', "export function then(resolve) { resolve(1); }"],
  "import() of the importer": [
    'import { later } from "./b.mjs"; export const n = 1; log.done = later.then((a) => log(a.n));',
    'export const later = import("./a.mjs");',
  ],
  "import() of other formats": {
    "a.mjs":
      'log((await import("./b.cjs")).default, (await import("./c.json", { with: { type: "json" } })).default, (await import("node:path")).sep);',
    "b.cjs": marked,
    "c.json": "[1]",
  },
  "import() in CommonJS": {
    "a.mjs": 'import b from "./b.cjs"; log((await b).n);',
    "b.cjs": 'with ({}) module.exports = import /* c */ ("./c.mjs");',
    "c.mjs": counter,
  },
  "await makes a .js file a module": { "a.mjs": 'import "./b.js";', "b.js": "log(await 1, this);" },
  "a package's imports and own name": {
    "a.mjs": 'import { n } from "#b"; import { bump } from "own/b"; bump(); log(n);',
    "b.mjs": counter,
    "package.json": manifest({ name: "own", imports: { "#b": "./b.mjs" }, exports: { "./b": "./b.mjs" } }),
  },
};
