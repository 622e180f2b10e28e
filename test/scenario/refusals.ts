import { expect, test } from "vitest";

/** Makes a test of each key of `messages`: `refusalOf` that input must be exactly `prefix` and then its message. */
export function testRefusals(prefix: string, refusalOf: (input: string) => string, messages: Record<string, string>) {
  test.each(Object.entries(messages))("%j is refused", (input, message) => {
    expect(refusalOf(input)).toBe(prefix + message);
  });
}
