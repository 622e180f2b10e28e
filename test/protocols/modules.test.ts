// A user's protocol, from the command line and from code.
import { appendFileSync, readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { describe, expect, test } from "vitest";
import { simulate, simulateAll } from "../../src/index.ts";
import type { Protocol } from "../../src/protocols/protocol.ts";
import { folderWith, gossipsim } from "../cli/support.ts";
import { example, scenarioOf } from "./support.ts";

const text = (protocol: string, more = "") => `name: own
duration: 4 s
protocol: ${protocol}
cluster: { nodes: 4, start: { within: 0 } }
network: { sites: { latency: 1 ms } }
workload: [{ key: value, size: 8 B, from: 2, at: 1 s }]
${more}`;

const folderOf = (code: string, options = "{}", more = "") =>
  folderWith({ "own.mjs": code, "own.yaml": text(`{ module: ./own.mjs, options: ${options} }`, more) });
const quickly = ["--allow-code", "--no-charts", "--no-html"];
const runIn = (folder: string, ...args: string[]) => gossipsim(folder, ["run", "own.yaml", ...quickly, ...args]);

/** `body` is line 4. */
const publishing = (body: string) => `export default {
  name: "own",
  start: (host) => ({ publish(item) {
    ${body}
  } }),
};`;

describe("a module", { tags: "slow" }, () => {
  test("comes from the template, and runs only with permission", async () => {
    const folder = folderWith();
    expect((await gossipsim(folder, ["init", "own.yaml", "--template", "protocol"])).out).toContain("--allow-code");
    const refused = await gossipsim(folder, ["run", "own.yaml"]);
    expect(refused).toMatchObject({ code: 2, err: expect.stringContaining("only with --allow-code") });
    expect(await runIn(folder)).toMatchObject({ code: 0, out: expect.stringMatching(/median update +\d/) });
    appendFileSync(join(folder, "push.mjs"), "// edited\n");
    expect((await gossipsim(folder, ["init", "other.yaml", "--template", "protocol"])).err).toContain(
      "push.mjs exists",
    );
  });

  test.each([
    ["item.missing.field;", "TypeError: Cannot read properties of undefined"],
    ["host.send(5, item, 8);", "send: expected a node from 1 to 4, found 5"],
    ["host.send(1, item);", "expected a size in whole bytes, found undefined"],
    ["host.send(1, item, 70000);", "a datagram holds at most 65507 bytes"],
    ["host.send(1, item, { bytes: 4, items: [item] });", "a message of 4 bytes cannot hold items and parts of 8"],
    ["host.send(1, item, { bytes: 9, items: [{ ...item }] });", "pass on the object itself"],
    ['host.send(1, item, { kind: "ping", bytes: 9 });', '"ping" is not among the protocol\'s kinds (message)'],
    ['host.after("1 s", () => {});', 'after: expected a delay in nanoseconds, found "1 s"'],
    ["host.after(0, () => { throw new Error('late'); });", "late"],
    ['host.sees(1, "dead");', "must declare `membership: true`"],
    ['host.count("x");', "is not among the protocol's metrics (none)"],
    ["host.connect(1);", "connect: expected a listener"],
    ["setTimeout(() => {}, 1);", "setTimeout waits for the real clock; use host.after"],
  ])("%s fails with its line, node and time", async (body, message) => {
    const { code, err } = await runIn(folderOf(publishing(body)));
    expect(err).toContain("own.mjs:4: node 2 at 1 s: ");
    expect(err).toContain(message);
    expect(code).toBe(2);
  });

  test.each([
    ["export const a = 1;", "{}", "", "own.mjs: expected a protocol as the default export"],
    ["export default {\n  name: ,\n};", "{}", "", "own.mjs:2: SyntaxError"],
    ['export default { name: "a", start() {} };', "{}", "", "expected start to return a node"],
    ['export default { name: "a", start: () => ({ async publish() {} }) };', "{}", "", "is async"],
    [example("push.mjs"), "{ fanot: 2 }", "", 'unknown key "fanot"; did you mean "fanout"?'],
    [example("push.mjs"), "{ fanout: 0 }", "", "protocol.options.fanout: expected at least 1, found 0"],
    [example("push.mjs"), "{ interval: 200 }", "", "protocol.options.interval: "],
    [example("push.mjs"), "{}", "expect: { invariants: hold }", "declares no `invariants`"],
    [example("push.mjs"), "{}", "expect: { protocol: { lost: { max: 1 } } }", "has no metric protocol.lost"],
    [example("push.mjs"), "{}", "expect: { bytes.stamps: { max: 1 B } }", "for CockroachDB's protocol only"],
    [example("push.mjs"), "{}", "stop: { when: membership }", "stop: waits for membership"],
  ])("is refused with the cause (%#)", async (code, options, more, message) => {
    const outcome = await runIn(folderOf(code, options, more));
    expect(outcome).toMatchObject({ code: 2, err: expect.stringContaining(message) });
  });

  test("has its own metrics in expectations, baselines and sweeps", async () => {
    const more = `expect: { protocol: { removed: { max: 0, to: 1.1 s }, messages: { rumour: { max: 2 } } } }
sweep: { protocol.options.k: [1, 3], metrics: [protocol.messages.rumour] }`;
    const folder = folderOf(example("rumour.mjs"), "{}", more);
    const { code, out } = await runIn(folder);
    expect(out).toMatch(/✗ protocol\.messages\.rumour[\s\S]*✓ protocol\.removed/);
    expect(code).toBe(1);
    await gossipsim(folder, ["sweep", "own.yaml", ...quickly]);
    const [head] = readFileSync(join(folder, "reports/own-sweep/sweep.csv"), "utf8").split("\n");
    expect(head).toContain("protocol.messages.feedback,protocol.removed");
    expect(head).not.toContain("request-first");

    const check = (...args: string[]) => gossipsim(folder, ["check", "own.yaml", "--allow-code", ...args]);
    writeFileSync(join(folder, "own.yaml"), text("{ module: ./own.mjs }"));
    await check("--update");
    expect((await check()).code).toBe(0);
    const changed = await check("--set", "protocol.options.k=5");
    expect(changed).toMatchObject({ code: 1, out: expect.stringContaining("CHANGED") });
  });

  test("is explained, verified, and explored without turning into another protocol", async () => {
    const folder = folderOf(example("push.mjs"), "{}", "expect: { dissemination.t100: { max: 1 ms } }");
    const ask = (...args: string[]) => gossipsim(folder, [args[0]!, "own.yaml", "--allow-code", ...args.slice(1)]);
    expect((await ask("explain", "--key", "value")).out).toMatch(/reached +3 other nodes[\s\S]*waiting 9\d/);
    const verified = await ask("verify");
    expect(verified).toMatchObject({ code: 0, out: expect.stringContaining("protocol: reads no real clock") });
    const explored = await ask("explore", "--runs", "2", "--no-charts");
    const smallest = /\S+\.yaml/.exec(explored.out.slice(explored.out.indexOf("reports/")))![0];
    expect(readFileSync(join(folder, smallest), "utf8")).toContain("own.mjs");
    expect((await gossipsim(folder, ["run", smallest, ...quickly])).code).toBe(1);
  });

  test("that draws its own random numbers fails verify", async () => {
    const outcome = await gossipsim(folderOf(publishing("Math.random();")), ["verify", "own.yaml", "--allow-code"]);
    expect(outcome).toMatchObject({ code: 1, out: expect.stringContaining("use host.random()") });
  });

  test.each([["--real"], ["--status", "1s"], ["--export", "a.pcapng"], ["--wire", "encoded"]])(
    "says in one line that %s is CockroachDB's",
    async (...args) => {
      const { code, err } = await runIn(folderOf(example("push.mjs")), ...args);
      expect(err).toMatch(/^gossipsim: .* works only with CockroachDB's protocol, and own runs own\.mjs\n$/);
      expect(code).toBe(2);
    },
  );
});

describe("an object", () => {
  const scenario = scenarioOf(text("{ module: push.mjs, options: { fanout: 2 } }"));

  test("runs like its module, which needs permission", async () => {
    const { default: protocol } = await import("../../examples/protocols/push.mjs");
    expect(() => simulate(scenario)).toThrow("allowCode");
    const { fingerprint } = simulate(scenario, { allowCode: true });
    expect((await simulateAll(scenario, { protocol })).runs[0]?.fingerprint).toBe(fingerprint);
    expect(simulate(scenario, { protocol, protocolOptions: { fanout: 1 } }).fingerprint).not.toBe(fingerprint);
  });

  test("talks over a stream, in order, and hears of its end", () => {
    const heard: string[] = [];
    const protocol: Protocol = {
      name: "streams",
      start: (host) => ({
        publish(item) {
          const stream = host.connect(1, { receive() {} });
          for (const word of ["a", "b"]) stream.send(word, { bytes: 3000, items: [item] });
          stream.close();
          const aborted = host.connect(3, { receive() {} });
          aborted.send("never", 1);
          aborted.abort();
          host.connect(4, { receive() {}, closed: (reason) => heard.push(`2: ${reason}`) });
        },
        accept: ({ peer }) => ({
          receive: (word) => heard.push(`${host.id} from ${peer}: ${word}`),
          closed: (reason) => heard.push(`${host.id}: ${reason}`),
        }),
      }),
    };
    simulate(scenarioOf(text("{}", "faults: [{ crash: 4, at: 0.5 s }]")), { protocol });
    expect(heard).toEqual(["2: connection refused", "1 from 2: a", "1 from 2: b", "1: null"]);
  });

  test("breaks its own invariant, with node and time", () => {
    const protocol = {
      name: "counting",
      invariants: { empty: (node: { items: number }) => (node.items > 0 ? "holds an item" : null) },
      start: () => ({
        items: 0,
        publish() {
          this.items++;
        },
      }),
    };
    const { measurements } = simulate(scenarioOf(text("{}", "expect: { invariants: hold }")), { protocol });
    expect(measurements.invariants?.text).toMatch(/^empty: node 2 at [12] s: holds an item$/);
  });
});

test("what only CockroachDB reads lapses with a remark, or is refused", () => {
  const memberlist = (more: string) => scenarioOf(text("{ preset: memberlist-lan }", more));
  expect(memberlist("faults: [{ clock: { node: 1, offset: 1 s }, at: 1 s }]").remarks.join()).toContain(
    "a `clock` fault",
  );
  expect(() => memberlist("faults: [{ upgrade: { to: cockroach-25.4, nodes: 1 }, at: 1 s }]")).toThrow(
    "only CockroachDB's",
  );
  expect(() => scenarioOf(text("{ preset: memberlist }"))).toThrow("expected memberlist-lan, memberlist-wan");
});
