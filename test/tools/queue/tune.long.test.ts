import { execFile } from "node:child_process";
import { join } from "node:path";
import { promisify } from "node:util";
import { expect, test } from "vitest";
import { repository } from "../../cli/support.ts";
import { inTime, starFolder, tuneStar } from "../tune/support.ts";
import { isWanted, Server, Worker } from "./support.ts";

const key = { GOSSIPSIM_QUEUE_KEY: "k".repeat(32) };

/** As it is shipped, like the worker: only then are both of one version. */
async function tuningJson(...more: string[]): Promise<string> {
  const args = [join(repository, "dist/bundle/gossipsim.js"), ...tuneStar, "--minimize", "bytes.total", "--json", "-q"];
  const block = "tune: { protocol.options.copies: [1, 3], protocol.options.mode: [plain, throw] }";
  return (
    await promisify(execFile)(process.execPath, [...args, ...more], {
      cwd: starFolder(inTime + block),
      env: { ...process.env, ...key },
    })
  ).stdout;
}

test.skipIf(!isWanted)(
  "tune gives the same result over a queue as in threads, with a candidate that throws",
  async () => {
    const server = await Server.start();
    new Worker(["--queue", server.url, "--jobs", "1", "--allow-code"], key);
    const queued = await tuningJson("--queue", server.url);
    expect(JSON.parse(queued)).toMatchObject({
      recommended: [{ settings: ["protocol.options.copies=1"] }],
      skipped: [{ kind: "failed" }, { kind: "failed" }],
    });
    expect(queued).toBe(await tuningJson("-j", "1"));
  },
);
