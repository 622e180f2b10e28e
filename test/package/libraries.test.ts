import { readFileSync } from "node:fs";
import { join } from "node:path";
import { expect, test } from "vitest";
import { Codec } from "../../src/gossip/wire/wire.ts";
import { repository } from "../cli/support.ts";
import { arbitraryRequest, arbitraryResponse, plainRequest, plainResponse } from "../gossip/messages-support.ts";
import { referenceRequest, referenceResponse } from "../gossip/reference-decoder.ts";
import fc, { cases } from "../property.ts";

const textOf = (path: string) => readFileSync(join(repository, path), "utf8");

test.each([
  ["protobufjs", "src/gossip/wire/proto.ts"],
  ["seedrandom", "src/kernel/random.ts"],
  ["yargs", "src/cli/read-arguments.ts"],
  ["@exodus/bytes", "src/node/files/read-file.ts"],
  ["write-file-atomic", "src/node/files/write-file.ts"],
  ["damerau-levenshtein", "src/scenario/nearest-name.ts"],
  ["open", "src/cli/commands/open-file.ts"],
  ["chart.js", "src/report/web/charts.ts"],
  ["chartjs-node-canvas", "src/report/charts/render.ts"],
])("%s is used by %s, and is in the bundle", (name, file) => {
  expect(textOf(file)).toMatch(new RegExp(`(?:^import (?!type)[^;]*from |import\\()"${name}["/]`, "m"));
  // The bundler lists only packages of which code remains.
  expect(textOf("dist/bundle/LICENSES.txt")).toMatch(new RegExp(`^${name} \\d`, "m"));
});

test.each(["v1", "v2"] as const)(
  "protobufjs reads from our bytes what we encoded, and what we decode, in dialect %s",
  async (dialect) => {
    const codec = new Codec(dialect);
    await fc.assert(
      fc.property(arbitraryRequest(dialect), arbitraryResponse(dialect), (request, response) => {
        const [asked, answered] = [codec.encodeRequest(request), codec.encodeResponse(response)];
        for (const ours of [request, codec.decodeRequest(asked, request.kind)])
          expect({ ...referenceRequest(asked), kind: request.kind }).toEqual(plainRequest(ours));
        for (const ours of [response, codec.decodeResponse(answered, response.kind)])
          expect({ ...referenceResponse(answered), kind: response.kind }).toEqual(plainResponse(ours));
      }),
      { numRuns: cases(300) },
    );
  },
);
