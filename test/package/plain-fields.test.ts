import { describe, expect, test } from "vitest";
import { withPlainFields } from "../../scripts/plain-fields.mjs";
import { root, sourcePath } from "../../scripts/sources.mjs";

function evaluate(source: string): unknown {
  const code = withPlainFields(source, `${root}src/kernel/example.ts`);
  expect(code).not.toMatch(/[.\s]#\w/);
  return new Function(`${code}\nreturn result;`)();
}

describe("the build step that makes private members plain", () => {
  test("keeps apart those of a class and its base that have the same name", () => {
    const source = `
      class Base { #size = 1; #twice(): number { return 2 * this.#size; } get base() { return this.#twice(); } }
      class Derived extends Base { #size = 5; #twice() { return 2 * this.#size; } get own() { return this.#twice(); } }
      const result = [new Derived().base, new Derived().own];`;
    expect(evaluate(source)).toEqual([2, 10]);
  });

  test("finds those of an enclosing class, and keeps brand checks and text", () => {
    const source = `
      class Outer {
        #text = "größe (#text) 🙂";
        static is(value: object) { return #text in value; }
        reader() { return new (class { read(outer: Outer) { return outer.#text; } })(); }
      }
      const result = [new Outer().reader().read(new Outer()), Outer.is(new Outer()), Outer.is({})];`;
    expect(evaluate(source)).toEqual(["größe (#text) 🙂", true, false]);
  });

  test("drops a declaration without a value, and initializes the others before the constructor's body", () => {
    const source = `
      class Pair { readonly second: number; first = 1; constructor() { this.second = this.first + 1; } }
      const result = Object.entries(new Pair());`;
    expect(evaluate(source)).toEqual([
      ["first", 1],
      ["second", 2],
    ]);
  });

  test("refuses a path that no longer exists", () => {
    expect(() => sourcePath("real-node/")).toThrow("names src/real-node/, which does not exist");
  });

  test.each(["src/node/app/app-node.ts", "src/simulation/hosted/items.ts", "node_modules/a/src/kernel/b.ts"])(
    "leaves %s alone",
    (file) => expect(withPlainFields("class A { #secret = 1; }", root + file)).toBeNull(),
  );
});
