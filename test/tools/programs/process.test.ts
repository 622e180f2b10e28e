import { expect, test } from "vitest";
import { failureIn } from "../../../src/runner/code/loader.ts";
import { errorForTest } from "../../../src/runner/stepping/stepped-run.ts";
import { broadcastChannelOf } from "../../../src/tools/programs/builtins/install.ts";
import { exitProcess, sendSignal } from "../../../src/tools/programs/builtins/process.ts";
import { blamingAddOn, installedPackages } from "../../../src/tools/programs/program-code.ts";
import { bytesOfValue, PublishedValues } from "../../../src/tools/programs/published-values.ts";
import { receivedError, sendableError } from "../../../src/tools/programs/sent-error.ts";
import { folderWith } from "../../cli/support.ts";
import { loneLife } from "./rig.ts";

test("an exit follows its listeners and earlier sends, and nothing follows it", () => {
  const { life, log } = loneLife();
  life.events.on("exit", (code) => log.push(code)).on("SIGTERM", () => exitProcess(life, 3));
  life.turn(() => {
    life.afterTurn(() => log.push("sent"));
    sendSignal(life, "SIGTERM");
    life.afterTurn(() => log.push("sent too late"));
    throw new Error("too late");
  });
  life.turn(() => log.push("another turn"));
  expect(log).toEqual([3, "sent", "down"]);
  expect(life.abnormalExit.message).toContain("exit(3)");
});

test("a channel reaches the other open ones of its name and process", () => {
  const { life, log, settled } = loneLife();
  const [Own, Foreign] = [broadcastChannelOf(life), broadcastChannelOf(life)];
  const channels = [new Own("a"), new Own("a"), new Own("a"), new Own("b"), new Foreign("a")];
  for (const [index, channel] of channels.entries()) channel.onmessage = ({ data }) => log.push([index, data]);
  channels[0].postMessage("x");
  channels[2].close();
  expect(settled(log)).toEqual([[1, "x"]]);
});

test("an add-on is blamed only for a package's error in the same turn", () => {
  const [{ life }, folder] = [loneLife(), folderWith({ "a.node": "" })];
  const importer = `${folder}/node_modules/index.js`;
  life.turn(() => expect(() => installedPackages.resolve("../a.node", importer, false)).toThrow());
  const messageFrom = (file) =>
    blamingAddOn(life, Object.assign(new Error("no"), { stack: `\n at ${file}:1:1` })).message;
  expect([messageFrom(importer), messageFrom("own.js")]).toEqual([expect.stringContaining("add-on (a.node)"), "no"]);
  life.turn(() => {});
  expect(messageFrom(importer)).toBe("no");
});

test("a node's error reaches the test with its frames, fields and circumstances", () => {
  const cause = Object.assign(new TypeError("bug"), { code: "X", ids: [1], callback() {} });
  const described = errorForTest(failureIn("app")(cause, { node: 2, time: 5 }), { seed: 7, time: 9 });
  const error = receivedError(structuredClone(sendableError(described)));
  expect({ ...error }).toMatchObject({ code: "X", node: 2, time: 5, seed: 7, cause: { ids: [1], stack: cause.stack } });
  expect([error.cause instanceof TypeError, error.stack.split("\n")[1]]).toEqual([true, cause.stack.split("\n")[1]]);
});

test.each([
  ["own.js", 1],
  ["node_modules/index.js", 0],
])("an add-on whose error %s catches gives %d failures", (importer, count) => {
  const [{ life, log }, folder] = [loneLife(), folderWith({ "a.node": "" })];
  life.turn(() =>
    expect(() => installedPackages.resolve(`${folder}/a.node`, `${folder}/${importer}`, false)).toThrow(),
  );
  expect(log).toEqual(Array(count).fill("a native add-on (a.node) cannot be simulated"));
});

test("five million readings of the clock in one turn are the most", () => {
  const { life, log } = loneLife();
  life.turn(() => life.readClock());
  life.turn(() => {
    for (let count = 0; count < 5e6; count++) life.readClock();
    log.push("allowed");
    life.readClock();
  });
  expect(log).toEqual(["allowed", expect.stringContaining("busy waiting")]);
});

test("a turn waits while another process has the loop, and still has its effects and its first failure", () => {
  const [{ life, log }, waiting] = [loneLife(), []];
  life.cluster.loop = { mustWait: () => true, whenFree: (turn) => waiting.push(turn) };
  life.turn(() => life.afterTurn(() => log.push("sent")));
  life.turn(() => ["first", "second"].map((message) => life.fail({ message })));
  expect([[...log], ...waiting.map((turn) => turn() ?? [...log])]).toEqual([[], ["sent"], ["sent", "first"]]);
});

test("an update's value begins with its version, and is recognized only whole", () => {
  const [values, item] = [new PublishedValues(), { key: "a", version: 71, bytes: 20 }];
  const value = values.valueOf(item);
  expect(value).toMatch(/^1z\.[\w-]{17}$/);
  const forms = [value, Uint8Array.from(Buffer.from(value)).buffer, value.slice(0, -1), "other"];
  expect(forms.map((form) => values.itemOf(bytesOfValue(form)))).toEqual([item, item, undefined, undefined]);
  expect(values.valueOf({ ...item, bytes: 2 })).toBe("1z");
  expect(() => values.valueOf({ ...item, bytes: 1 })).toThrow("at least 2 B");
});
