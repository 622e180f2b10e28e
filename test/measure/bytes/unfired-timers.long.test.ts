import { writeFileSync } from "node:fs";
import { join } from "node:path";
import { expect, test } from "vitest";
import { folderWith, gossipsim } from "../../cli/support.ts";

const scenario = (code: string) => `{ version: 2, seeds: 5, duration: 60 s, ${code}, baseline: { threshold: 5 % },
  cluster: { nodes: 2, overlay: line }, network: { sites: { latency: 1 ms } } }`;

/** Each calls `beat` every second, and has `slow`, which starts a timer of 5 min and returns what cancels it. */
const kinds = {
  "a module": {
    yaml: scenario("protocol: { module: ./code.mjs }, workload: [{ key: a, from: 1, every: 2 s, size: 100 B }]"),
    code: (setUp: string) => `export default { name: "pair", start(host) {
      const slow = () => { const timer = host.after(300e9, () => {}); return () => timer.cancel(); };
      let beat = () => {};
      const tick = () => { host.send(3 - host.id, null, 100); beat(); host.after(1e9, tick); };
      host.after(1e9, tick);
      ${setUp}
      return {
        publish: (item) => host.send(2, item, { bytes: item.bytes, items: [item] }),
        receive(from, item) { if (item) host.deliver(item, from); },
      };
    } };`,
  },
  "an application": {
    yaml: scenario("workload: [{ module: ./code.mjs }]"),
    code: (setUp: string) => `export default function (node, host) {
      const slow = () => host.every("5 min", () => {});
      let beat = () => {};
      host.every("1 s", () => { node.addInfo("load:" + node.id, 1); beat(); });
      ${setUp}
    }`,
  },
};

test.for(Object.entries(kinds))("the rates of %s are not steady while a timer has not fired", async ([, kind]) => {
  const folder = folderWith({ "a.yaml": kind.yaml, "code.mjs": kind.code("") });
  const command = (name: string, setUp: string, ...args: string[]) => {
    writeFileSync(join(folder, "code.mjs"), kind.code(setUp));
    return gossipsim(folder, [name, "a.yaml", "--allow-code", "--no-html", ...args]);
  };
  await command("check", "", "--update");
  expect((await command("run", "slow();")).out).toMatch(
    /all nodes, steady +~[\s\S]*a timer that never fired\s+\(5 min\)/,
  );
  expect((await command("check", "slow();")).out).toMatch(/~ not steady: it needs a run of 3\d\d s/);
  for (const timeout of ["beat = slow();", "let cancel = slow(); beat = () => { cancel(); cancel = slow(); };"])
    expect(await command("check", timeout, "--strict")).toMatchObject({
      code: 0,
      out: expect.not.stringContaining("it needs a run of"),
    });
});
