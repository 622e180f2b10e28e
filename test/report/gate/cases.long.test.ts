// Real edits that a gate once judged wrongly.
import { mkdirSync, readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { expect, test } from "vitest";
import { folderWith, gossipsim } from "../../cli/support.ts";

const textOf = (name: string): string => readFileSync(join(import.meta.dirname, "cases", name), "utf8");

/** A folder with a scenario and its modules. */
function project(scenario: string, ...modules: string[]) {
  const folder = folderWith(Object.fromEntries([scenario, ...modules].map((name) => [name, textOf(name)])));
  return {
    folder,
    check: (...args: string[]) => gossipsim(folder, ["check", scenario, "--allow-code", "--no-html", ...args]),
    edit(name: string, from: string, to: string): void {
      expect(textOf(name)).toContain(from);
      writeFileSync(join(folder, name), textOf(name).replace(from, to));
    },
  };
}

/** With the baseline that 0.6.0 recorded. */
function oldProject(name: string): ReturnType<typeof project> {
  const made = project(`${name}.yaml`);
  mkdirSync(join(made.folder, "reports/baselines"), { recursive: true });
  writeFileSync(join(made.folder, `reports/baselines/${name}.yaml`), textOf(`${name}-0.6.0.yaml`));
  return made;
}

const outcome = (code: number, text: RegExp) => ({ code, out: expect.stringMatching(text) });
const oneFewer = ["--set", "workload.0.burst.count=49"];

test("one fast update fewer passes, although it doubles the median", async () => {
  const { check } = project("jump.yaml");
  await check("--update");
  const result = await check("--strict", ...oneFewer);
  expect(result).toMatchObject(outcome(0, /typical update \(IQM\) +90.3 ms +90.9 ms/));
  expect(result.out).not.toMatch(/median|--update/);
  expect(await check("--set", "network.sites.latency=56ms")).toMatchObject(outcome(1, /5 %: .*typical update/));
});

test("a median in baseline.metrics is judged as written", async () => {
  const { check, edit } = project("jump.yaml");
  edit("jump.yaml", "threshold: 5 %", "threshold: 5 %, metrics: [dissemination.t99.p50]");
  await check("--update");
  expect(await check(...oneFewer)).toMatchObject(outcome(1, /5 %: median update \+99.5 %/));
});

test("an old baseline is judged by its median, and told once what a new one adds", async () => {
  const { check } = oldProject("jump");
  expect(await check(...oneFewer)).toMatchObject(outcome(1, /5 %: median update \+99.5 %/));
  const { code, out } = await check("--strict");
  expect([code, out.match(/.*--update.*/g)]).toEqual([0, [expect.stringContaining("a time that does not jump")]]);
});

test("a rare update that grows fails with three seeds, but not against an old baseline", async () => {
  const larger = ["--strict", "--set", "workload.0.size=400B"];
  const { check } = oldProject("rare");
  expect(await check(...larger)).toMatchObject(outcome(0, /--update.* bytes per update, background traffic/));
  expect(await check("--update")).toMatchObject(
    outcome(0, /detects .* bytes.wirePerUpdate.* bytes.backgroundWireRate/),
  );
  expect(await check(...larger)).toMatchObject(outcome(1, /5 %: bytes per update \+2\d/));
  expect(await check("--set", "workload.0.size=305B")).toMatchObject({ code: 0 });
});

test("a header that makes an update 8 % dearer fails", async () => {
  const { check, edit } = project("mend.yaml", "mend.mjs");
  edit("mend.yaml", "version: 2", "version: 2\nseeds: 5");
  await check("--update");
  edit("mend.mjs", "bytes: 24 +", "bytes: 51 +");
  expect(await check()).toMatchObject(outcome(1, /5 %: bytes per update \+7\.\d+ %; most in envelope/));
});

test("a scenario's only update fails if it grows, however long the idle time after it", async () => {
  const { check } = project("one-update-gate.yaml");
  await check("--update");
  expect(await check("--set", "workload.0.size=350B")).toMatchObject(outcome(1, /bytes per update \+6\d/));
});

test("a busy service fails on a rare kind of key or on its background, but not on the mix of kinds", async () => {
  const { check, edit } = project("busy.yaml", "flood.mjs");
  await check("--update");
  expect(await check("--set", "workload.1.size=2160B")).toMatchObject(
    outcome(1, /5 %: bytes per update, schema\S* \+7/),
  );
  // The pooled cost rises by over 5 %, and the total by less.
  const mixed = await check(
    "--strict",
    "--verbose",
    "--set",
    "workload.1.every=3.5s",
    "--set",
    "workload.0.every=104ms",
  );
  expect(mixed).toMatchObject(outcome(0, /bytes per update {2}.* \+[5-9]\.\d+ %/));
  edit("flood.mjs", '"beat", 100', '"beat", 111');
  expect(await check()).toMatchObject(outcome(1, /5 %: background \+8/));
});

test("a rare kind fails if it is renamed and 8 % dearer, but not if it is only renamed", async () => {
  const { check } = project("busy.yaml", "flood.mjs");
  await check("--update");
  const renamed = ["--strict", "--set", "workload.1.key=layout"];
  expect(await check(...renamed)).toMatchObject({ code: 0 });
  expect(await check(...renamed, "--set", "workload.1.size=2160B")).toMatchObject(
    outcome(1, /5 %: bytes per update, layout \+7/),
  );
});

test("a rare entry of the workload fails if it grows, although a frequent one has the same keys", async () => {
  const { check, edit } = project("entries.yaml", "flood.mjs");
  await check("--update");
  expect(await check("--set", "workload.1.size=330B")).toMatchObject(
    outcome(1, /5 %: bytes per update, load:\{node\} from 1 every 9 s \+[89]/),
  );
  edit("entries.yaml", "every: 9 s", "every: 8 s");
  expect(await check("--strict")).toMatchObject({ code: 0 });
});

test("a rare key of an application fails if it grows, although a frequent one has the same prefix", async () => {
  const { check, edit } = project("prefix.yaml", "prefix.mjs");
  await check("--update");
  edit("prefix.mjs", '"svc:routes", text(1000)', '"svc:routes", text(1100)');
  expect(await check()).toMatchObject(outcome(1, /5 %: bytes per update, svc:routes \+[6-9]/));
  edit("prefix.mjs", '"svc:schema", text(600)', '"svc:layout", text(700)');
  expect(await check()).toMatchObject(outcome(1, /5 %: bytes per update, svc:layout.* \+1?\d/));
  edit("prefix.mjs", '"svc:routes"', '"svc:tables"');
  expect(await check("--strict")).toMatchObject({ code: 0 });
});

test("a rare value fails if it grows, even where compression hides that on the wire", async () => {
  const { check, edit } = project("padded.yaml", "padded.mjs");
  await check("--update");
  edit("padded.mjs", "repeat(1000)", "repeat(1100)");
  expect(await check()).toMatchObject(outcome(1, /5 %: info size, config \+9/));
});

test("other random numbers pass, although a few early writes decide the mean", async () => {
  const { check, edit } = project("early.yaml", "early.mjs");
  await check("--update");
  edit("early.mjs", "  const write", "  host.random();\n  host.random();\n  const write");
  expect(await check()).toMatchObject({ code: 0 });
});

test("a new key that goes with a rare one fails, although frequent ones dwarf both", async () => {
  const app = (extra: string) => `export default function (node, host) {
    const random = (length) => Uint8Array.from({ length }, () => Math.floor(host.random() * 256));
    host.every("1 s", () => node.addInfo("hb:" + node.id, random(16)));
    if (node.id === 1) host.every("10 s", () => { node.addInfo("config", random(400)); ${extra} });
  }`;
  const folder = folderWith({
    "app.mjs": app(""),
    "a.yaml": `{ version: 2, seeds: 8, duration: 45 s, cluster: { nodes: 3, overlay: line },
      network: { sites: { latency: 1 ms } }, workload: [{ module: ./app.mjs }], baseline: { threshold: 5 % } }`,
  });
  const check = (...args: string[]) => gossipsim(folder, ["check", "a.yaml", "--allow-code", "--no-html", ...args]);
  await check("--update");
  writeFileSync(join(folder, "app.mjs"), app('node.addInfo("signature", random(200));'));
  expect(await check()).toMatchObject(outcome(1, /5 %: bytes per update with new keys, config \+/));
});

/** Records `before`, and checks a scenario against it. Each is a list of workload entries, with further fields. */
async function recorded(before: string[], fields = "") {
  const text = (workload: string[], more: string) => `{ version: 2, seeds: 8, duration: 23 s, ${more}
    cluster: { nodes: 6, overlay: ring }, network: { sites: { latency: 5 ms } },
    workload: [${workload}], baseline: { threshold: 5 % } }`;
  const folder = folderWith({ "a.yaml": text(before, fields) });
  await gossipsim(folder, ["check", "a.yaml", "--no-html", "--update"]);
  return (after: string[], ...args: string[]) => {
    writeFileSync(join(folder, "a.yaml"), text(after, fields));
    return gossipsim(folder, ["check", "a.yaml", "--no-html", ...args]);
  };
}

const entry = (key: string, from: string, size: number, every = 5): string =>
  `{ key: "${key}:{node}", from: ${from}, every: ${every} s, size: ${size} B }`;
const bulk = entry("bulk", "all", 4000, 1);

test("merged or redivided entries are compared with the mean of the recorded ones", async () => {
  const check = await recorded([bulk, entry("svc", "1", 400), entry("svc", "2-6", 100)]);
  expect(await check([bulk, entry("svc", "all", 400)])).toMatchObject(outcome(1, /5 %: bytes per update, svc:\* \+/));
  expect(await check([bulk, entry("svc", "1-3", 400), entry("svc", "4-6", 100)])).toMatchObject(
    outcome(1, /5 %: bytes per update, svc:/),
  );
  // The same mean size: (400 + 5 × 100) / 6.
  expect(await check([bulk, entry("svc", "all", 150)])).toMatchObject({ code: 0 });
});

test("a split entry passes, unless one of its parts has grown", async () => {
  const check = await recorded([bulk, entry("svc", "all", 400)]);
  for (const [first, second] of [
    ["svc", "svc"],
    ["east", "west"],
  ]) {
    const rest = entry(second, "2-6", 400);
    expect(await check([bulk, entry(first, "1", 400), rest])).toMatchObject({ code: 0 });
    expect(await check([bulk, entry(first, "1", 800), rest])).toMatchObject(
      outcome(1, /5 %: bytes per update, svc:\* \+/),
    );
  }
});

test("entries that only move to other nodes pass, and one of several can be split", async () => {
  const check = await recorded([entry("svc", "1-4", 1000, 1), entry("svc", "5-6", 100, 1)]);
  expect((await check([entry("svc", "3-6", 1000, 1), entry("svc", "1-2", 100, 1)])).out).not.toMatch(/wirePerUpdate/);
  const halves = [entry("svc", "1-2", 1000, 1), entry("svc", "3-4", 1000, 1)];
  expect(await check([...halves, entry("svc", "5-6", 100, 1)])).toMatchObject({ code: 0 });
});

test("a start-up that outlasts the warm-up does not look cheaper than one that fits", async () => {
  const workload = [entry("load", "all", 500, 1)];
  const check = await recorded(workload, "warmup: 1 s,");
  const slow = ["--set", "network.sites.latency=200ms"];
  expect((await check(workload, ...slow)).out).not.toMatch(/better \(warmup/);
  await check(workload, ...slow, "--update");
  expect(await check(workload)).toMatchObject({ code: 0 });
});

test("a renamed key is judged by its recorded time", async () => {
  const check = await recorded([bulk, entry("cfg", "1", 100)]);
  const renamed = [bulk, entry("conf", "1", 100)];
  expect(await check(renamed, "--strict")).toMatchObject({ code: 0 });
  expect(await check(renamed, "--set", "network.sites.latency=20ms")).toMatchObject(
    outcome(1, /worse \(dissemination\.t99\.iqm\.conf:\*\)/),
  );
});

test("a renamed key that has grown fails, although a new one-off key has its old size", async () => {
  const check = await recorded([bulk, entry("cfg", "1", 200)]);
  expect(await check([bulk, entry("conf", "1", 1000), "{ key: flag, from: 3, size: 200 B }"])).toMatchObject(
    outcome(1, /5 %: bytes per update, conf:\* \+/),
  );
});

test("a small new key passes although it has as many updates as a rare one, if other nodes write it", async () => {
  const workload = [bulk, entry("tiny", "2", 200, 8)];
  const check = await recorded(workload);
  for (const added of ['{ key: "id:{node}", from: 1-3, size: 20 B }', entry("flag", "3", 20, 8)])
    expect(await check([...workload, added])).toMatchObject({ code: 0 });
  expect(await check([...workload, entry("signature", "2", 100, 8)])).toMatchObject(
    outcome(1, /with new keys, tiny:\* \+/),
  );
});

test("keys that are spelled out are compared with their template, and the other way round", async () => {
  const rest = entry("load", "4-6", 1000, 1);
  const literals = (size: number, ...nodes: number[]) =>
    nodes.map((node) => `{ key: "load:${node}", from: ${node}, every: 1 s, size: ${size} B }`);
  const template = [entry("load", "1-3", 100, 1), rest];
  const check = await recorded(template);
  expect(await check([...literals(100, 1, 2, 3), rest], "--strict")).toMatchObject({ code: 0 });
  expect(await check([...literals(400, 1, 2, 3), rest])).toMatchObject(
    outcome(1, /^(?![\s\S]*readable keys)[\s\S]*5 %: bytes per update \+/),
  );
  expect(await check([...literals(100, 1, 2), rest])).toMatchObject(outcome(1, /published less/));
  await check([...literals(100, 1, 2, 3), rest], "--update");
  expect(await check(template, "--strict")).toMatchObject({ code: 0 });
});

test("a named warm-up total does not pass after the warm-up has shrunk", async () => {
  const workload = [entry("load", "all", 500, 1)];
  const check = await recorded(workload, "warmup: 10 s,");
  const named = ["--set", "baseline.metrics=[warmup.wire]"];
  expect(await check(workload, ...named, "--strict")).toMatchObject({ code: 0 });
  expect(await check(workload, ...named, "--strict", "--set", "warmup=3s")).toMatchObject(
    outcome(1, /undecided[\s\S]*another part of the run/),
  );
});

test("a smaller key that is sent twice as often is no improvement, and one at the same pace is", async () => {
  const check = await recorded([entry("load", "all", 4000, 2)]);
  expect((await check([entry("load", "all", 1800, 1)])).out).not.toMatch(/improved/);
  expect(await check([entry("load", "all", 1800, 2)])).toMatchObject(outcome(0, /improved/));
});

test("an edited start delay is named as the cause", async () => {
  const text = (delay: number) => `{ version: 2, duration: 30 s, seeds: 1, network: { sites: { latency: 1 ms } },
    cluster: { groups: [{ name: a, nodes: 3 }, { name: b, nodes: 1, startDelay: ${delay} s }] } }`;
  const folder = folderWith({ "a.yaml": text(2) });
  const check = (...args: string[]) => gossipsim(folder, ["check", "a.yaml", "--no-html", ...args]);
  await check("--update");
  expect(await check()).toMatchObject({ code: 0 });
  writeFileSync(join(folder, "a.yaml"), text(3));
  expect(await check()).toMatchObject(outcome(1, /settings \(.*startDelay\)/));
});

test("a removed key fails as published less, and no seed is called unfinished", async () => {
  const check = await recorded([bulk, entry("cfg", "1", 100), entry("svc", "2", 100)]);
  const { code, out } = await check([bulk, entry("cfg", "1", 100)], "--verbose");
  expect([code, out]).toEqual([1, expect.stringContaining("published less")]);
  expect(out).not.toMatch(/unfinished|updates\.(?:costed|writers)/);
});

test("a key that merely fits another's pattern is judged on its own", async () => {
  const loads = entry("load", "all", 100, 1);
  const total = (key: string, every: number) => `{ key: "${key}", from: 1, every: ${every} s, size: 100 B }`;
  const check = await recorded([loads, total("load:total", 7)]);
  expect(await check([loads, total("sum", 7)])).toMatchObject({ code: 0 });
  expect(await check([loads, total("load:sum", 21)])).toMatchObject(outcome(1, /published less/));
});

test("a key of the warm-up fails if it is spelled out and has grown", async () => {
  const once = (key: string, from: string, size: number) =>
    `{ key: "${key}", from: ${from}, at: 1 s, size: ${size} B }`;
  const check = await recorded([bulk, once("cfg:{node}", "1-3", 1000)], "warmup: 5 s,");
  const rest = [bulk, once("cfg:{node}", "1-2", 1000)];
  expect(await check([...rest, once("cfg:3", "3", 1000)])).toMatchObject({ code: 0 });
  expect(await check([...rest, once("cfg:3", "3", 2000)])).toMatchObject(outcome(1, /bytes per update, cfg:\* \+/));
});

test("bytes per update in baseline.metrics is judged for each kind of key", async () => {
  const check = await recorded([bulk, entry("cfg", "1", 1000)]);
  const named = ["--set", "baseline.metrics=[bytes.wirePerUpdate]"];
  expect(await check([bulk, entry("cfg", "1", 1600)], ...named)).toMatchObject(
    outcome(1, /: bytes per update, cfg:\* \+5\d/),
  );
  // Only the mix changes, and with it the mean over both kinds.
  expect(await check([entry("bulk", "all", 4000, 0.5), entry("cfg", "1", 1000)], ...named, "--strict")).toMatchObject({
    code: 0,
  });
});

/** A baseline of `text`, and a check of that text with further fields. */
async function recordedText(text: string) {
  const folder = folderWith({ "a.yaml": `version: 2\nseeds: 8\nbaseline: { threshold: 5 % }\n${text}` });
  const check = (...sets: string[]) =>
    gossipsim(folder, ["check", "a.yaml", "--no-html", ...sets.flatMap((set) => ["--set", set])]);
  await gossipsim(folder, ["check", "a.yaml", "--no-html", "--update"]);
  return check;
}

test("a new key that is slower than the recorded one passes, unless that has slowed too", async () => {
  const config = "{ key: config, from: 1, every: 200 ms, size: 500 B }";
  const check = await recordedText(`cluster: { nodes: 8, overlay: star }
network: { sites: { latency: 5 ms } }
workload: [${config}]`);
  const withPing = `workload=[${config}, { key: ping, from: 2, every: 10 s, size: 8 B }]`;
  expect(await check(withPing)).toMatchObject({ code: 0 });
  expect(await check(withPing, "network.sites.latency=6ms")).toMatchObject(outcome(1, /5 %: .*update.*, config \+/));
});

test("a longer duration alone fails no cost, although late nodes make its updates dearer", async () => {
  const check = await recordedText(`
cluster: { groups: [{ name: a, nodes: 6 }, { name: b, nodes: 2, startDelay: 5 s }], overlay: ring }
network: { sites: { latency: 5 ms } }
workload: [${entry("load", "all", 100, 1)}]`);
  expect(await check("duration=40s")).toMatchObject(outcome(0, /UNDECIDED[\s\S]*only the measured part/));
  expect(await check("duration=40s", "workload.0.size=200B")).toMatchObject(outcome(1, /5 %: bytes per update \+/));
});

test("a later window is judged by the steady background, if the recorded one was still settling", async () => {
  const check = await recordedText(`protocol: { preset: memberlist-lan }
cluster: { nodes: 8 }
network: { sites: { latency: 2 ms } }
workload: [${entry("load", "all", 100)}]`);
  expect(await check("warmup=49s")).toMatchObject({ code: 0 });
  expect(await check("warmup=49s", "protocol.probeInterval=500ms")).toMatchObject(
    outcome(1, /worse \(steady\.background/),
  );
});

const tree = (from: string) => `cluster: { nodes: 6, overlay: tree }
network: { sites: { latency: 5 ms } }
workload: [${entry("load", from, 100, 1)}]`;
const [longer, crash] = ["duration=40s", "faults=[{ at: 3 s, crash: 6 }]"];

test("a longer run does not turn a crashed publisher into a saving", async () => {
  const check = await recordedText(tree("all"));
  expect(await check(longer, crash)).toMatchObject(outcome(0, /^UNDECIDED[\s\S]*fewer updates per second/));
  expect(await check(longer, "workload.0.size=20B")).toMatchObject(outcome(0, /^improved/));
});

test("a longer run does not turn fewer receivers into a saving", async () => {
  const check = await recordedText(tree("1"));
  for (const edit of [crash, "cluster.nodes=5"]) {
    const { code, out } = await check(longer, edit);
    expect([code, out], edit).toEqual([0, expect.not.stringMatching(/^improved|better/)]);
  }
});

test("a longer run does not blame a new key's bytes on the key that is sent most", async () => {
  const check = await recordedText(tree("all"));
  const withConfig = `workload=[${entry("load", "all", 100, 1)}, { key: cfg, from: 1, size: 10 KiB }]`;
  expect(await check(withConfig)).toMatchObject(outcome(1, /most in infos \(cfg\)/));
  const { code, out } = await check(longer, withConfig);
  expect([code, out]).toEqual([1, expect.stringContaining("bytes per update with new keys +")]);
  expect(out).not.toMatch(/\(load/);
});

test("a longer run that dilutes a fault does not turn a slower network into a gain", async () => {
  const check = await recordedText(`duration: 20 s
cluster: { nodes: 6, overlay: ring }
network: { sites: { names: [eu, us], latency: 20 ms, within: 1 ms } }
workload: [${entry("load", "all", 64, 1)}]
faults: [{ degrade: { between: [[eu], [us]], latency: x5 }, at: 5 s, for: 10 s }]`);
  expect(await check("duration=80s")).toMatchObject(outcome(0, /^ok/));
  expect(await check("duration=80s", "network.sites.within=4ms")).toMatchObject(
    outcome(0, /^UNDECIDED[\s\S]*the faults make up another share/),
  );
});
