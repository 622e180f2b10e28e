import { readFileSync } from "node:fs";
import { afterEach, expect, test, vi } from "vitest";
import { CertificateValidity } from "../../../src/node/process/certificate-validity.ts";

// All begin with the year 2020. `expired` ends with it, `node` after 100 years, and `ca` after 110.
const bundle = (names: string[]) =>
  names.map((name) => readFileSync(new URL(`../grpc/certs/dated/${name}.crt`, import.meta.url), "utf8")).join("");

afterEach(() => void vi.restoreAllMocks());

function problemAt(time: string, chain: string[], authorities: string[]): string | null {
  vi.spyOn(Date, "now").mockReturnValue(Date.parse(time));
  const validity = new CertificateValidity(() => {});
  const files = { cert: bundle(chain), ca: bundle(authorities), key: "" };
  validity.set({ server: files, client: files });
  return validity.problem;
}

test.each([
  ["2019-12-31T23:59:59Z", expect.stringContaining("is not valid until 2020-01-01T00:00:00")],
  ["2020-01-01T00:00:00Z", null],
  ["2021-01-01T00:00:00Z", null],
  ["2021-01-01T00:00:01Z", expect.stringContaining("expired at 2021-01-01T00:00:00")],
])("a certificate's period includes both its ends: %s", (time, problem) => {
  expect(problemAt(time, ["expired"], ["ca"])).toEqual(problem);
});

test.each([
  [["expired", "ca"], null],
  [["ca", "expired"], null],
  [["expired"], expect.stringContaining("the CA's certificate expired")],
])("one valid CA is enough: %j", (authorities, problem) => {
  expect(problemAt("2030-01-01T00:00:00Z", ["node"], authorities)).toEqual(problem);
});

test("a valid issuer in the chain does not hide that the node's own certificate has expired", () => {
  expect(problemAt("2030-01-01T00:00:00Z", ["expired", "ca"], ["ca"])).toContain("the node's TLS certificate expired");
});
