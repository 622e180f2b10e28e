import { expect, test } from "vitest";
import type { Info } from "../../../src/gossip/info.ts";
import { epoch, never } from "../../../src/gossip/stamp.ts";
import { encodeValue } from "../../../src/gossip/wire/checksum.ts";
import { TapRecorder } from "../../../src/tools/import/tap/run-tap.ts";

const info = (key: string, originStamp: number) =>
  ({
    key,
    value: { bytes: encodeValue(key, new Uint8Array(1)), time: originStamp },
    originStamp,
    ttlStamp: never,
    nodeId: 1,
    peerId: 1,
    hops: 1,
  }) as Info;

test("a tap notes when each version arrives, and how long the new ones took", () => {
  let printed = "";
  const recorder = new TapRecorder((text) => {
    printed += text;
  });
  recorder.add([info("old", 0)], true, epoch + 9_000_000_000n);
  expect(recorder.delayText()).toBe("");
  recorder.add([info("a", 9.99e9), info("b", 9.98e9), info("c", 9.9e9)], false, epoch + 10_000_000_000n);
  expect(JSON.parse(printed.split("\n")[1]!)).toMatchObject({ key: "a", arrivalStamp: `${epoch + 10_000_000_000n}` });
  expect(recorder.delayText()).toContain("median 20 ms, p99 100 ms (3 updates");
});
