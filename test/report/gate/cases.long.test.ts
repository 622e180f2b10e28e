// Real edits that a gate once judged wrongly.
import { mkdirSync, readFileSync, writeFileSync } from "node:fs";
import { dirname, join } from "node:path";
import { expect, test } from "vitest";
import { outcome, projectWith } from "./project.ts";

const textOf = (name: string): string => readFileSync(join(import.meta.dirname, "cases", name), "utf8");

/** A scenario and its modules. */
const project = (...names: string[]) => projectWith(Object.fromEntries(names.map((name) => [name, textOf(name)])));

/** With the baseline that 0.6.0 recorded. */
function oldProject(name: string): ReturnType<typeof project> {
  const made = project(`${name}.yaml`);
  mkdirSync(dirname(made.baseline), { recursive: true });
  writeFileSync(made.baseline, textOf(`${name}-0.6.0.yaml`));
  return made;
}

const oneFewer = "workload.0.burst.count=49";

test("one fast update fewer passes, although it doubles the median", async () => {
  const { check } = project("jump.yaml");
  await check("--update");
  const result = await check("--strict", oneFewer);
  expect(result).toMatchObject(outcome(0, /typical update \(IQM\) +90.3 ms +90.9 ms/));
  expect(result.out).not.toMatch(/median|--update/);
  expect(await check("network.sites.latency=56ms")).toMatchObject(outcome(1, /5 %: .*typical update/));
});

test("a median in baseline.metrics is judged as written", async () => {
  const { check, edit } = project("jump.yaml");
  edit("threshold: 5 %", "threshold: 5 %, metrics: [dissemination.t99.p50]");
  await check("--update");
  expect(await check(oneFewer)).toMatchObject(outcome(1, /5 %: median update \+99.5 %/));
});

test("an old baseline is judged by its median, since it has no interquartile mean", async () => {
  const { check } = oldProject("jump");
  expect(await check(oneFewer)).toMatchObject(outcome(1, /5 %: median update \+99.5 %/));
  expect(await check("--strict")).toMatchObject({ code: 0 });
});

test("a rare update that grows fails with three seeds, but not against an old baseline", async () => {
  const larger = ["--strict", "workload.0.size=400B"];
  const { check } = oldProject("rare");
  expect(await check(...larger)).toMatchObject(outcome(0, /not compared \(missing on one side\)/));
  expect(await check("--update")).toMatchObject(
    outcome(0, /detects .* bytes.wirePerUpdate.* bytes.backgroundWireRate/),
  );
  expect(await check(...larger)).toMatchObject(outcome(1, /5 %: bytes per update \+2\d/));
  expect(await check("workload.0.size=305B")).toMatchObject({ code: 0 });
});

test("a header that makes an update 8 % dearer fails", async () => {
  const { check, edit } = project("mend.yaml", "mend.mjs");
  edit("version: 2", "version: 2\nseeds: 5");
  await check("--update");
  edit("bytes: 24 +", "bytes: 51 +", "mend.mjs");
  expect(await check()).toMatchObject(outcome(1, /5 %: bytes per update \+7\.\d+ %; most in envelope/));
});

test("a scenario's only update fails if it grows, however long the idle time after it", async () => {
  const { check } = project("one-update-gate.yaml");
  await check("--update");
  expect(await check("workload.0.size=350B")).toMatchObject(outcome(1, /bytes per update \+6\d/));
});

test("a busy service fails on a rare kind of key or on its background, but not on the mix of kinds", async () => {
  const { check, edit } = project("busy.yaml", "flood.mjs");
  await check("--update");
  expect(await check("workload.1.size=2160B")).toMatchObject(outcome(1, /5 %: bytes per update, schema\S* \+7/));
  // The pooled cost rises by over 5 %, and the total by less.
  const mixed = await check("--strict", "--verbose", "workload.1.every=3.5s", "workload.0.every=104ms");
  expect(mixed).toMatchObject(outcome(0, /bytes per update {2}.* \+[5-9]\.\d+ %/));
  edit('"beat", 100', '"beat", 111', "flood.mjs");
  expect(await check()).toMatchObject(outcome(1, /5 %: background \+8/));
});

test("a rare entry of the workload fails if it grows, although a frequent one has the same keys", async () => {
  const { check, edit } = project("entries.yaml", "flood.mjs");
  await check("--update");
  expect(await check("workload.1.size=330B")).toMatchObject(
    outcome(1, /5 %: bytes per update, load:\{node\} from 1 every 9 s \+[89]/),
  );
  edit("every: 9 s", "every: 8 s");
  expect(await check()).toMatchObject(outcome(1, /new: load:\{node\} from 1 every 8 s; gone: .* every 9 s/));
});

test("a rare key of an application fails if it grows, although a frequent one has the same prefix", async () => {
  const { check, edit } = project("prefix.yaml", "prefix.mjs");
  await check("--update");
  edit('"svc:routes", text(1000)', '"svc:routes", text(1100)', "prefix.mjs");
  expect(await check()).toMatchObject(outcome(1, /5 %: bytes per update, svc:routes \+[6-9]/));
  edit('"svc:schema", text(600)', '"svc:layout", text(700)', "prefix.mjs");
  expect(await check()).toMatchObject(outcome(1, /new: svc:layout; gone: svc:schema/));
});

test("a rare value fails if it grows, even where compression hides that on the wire", async () => {
  const { check, edit } = project("padded.yaml", "padded.mjs");
  await check("--update");
  edit("repeat(1000)", "repeat(1100)", "padded.mjs");
  expect(await check()).toMatchObject(outcome(1, /5 %: info size, config \+9/));
});

test("other random numbers pass, although a few early writes decide the mean", async () => {
  const { check, edit } = project("early.yaml", "early.mjs");
  await check("--update");
  edit("  const write", "  host.random();\n  host.random();\n  const write", "early.mjs");
  expect(await check()).toMatchObject({ code: 0 });
});

/** Records `before`, and checks a scenario against it. Each is a list of workload entries, with further fields. */
async function recorded(before: string[], fields = "") {
  const text = `{ version: 2, seeds: 8, duration: 23 s, ${fields}
    cluster: { nodes: 6, overlay: ring }, network: { sites: { latency: 5 ms } },
    workload: [${before}], baseline: { threshold: 5 % } }`;
  const { check, edit } = projectWith({ "a.yaml": text });
  await check("--update");
  return (after: string[], ...words: string[]) => {
    edit(`[${before}]`, `[${after}]`);
    return check(...words);
  };
}

const entry = (key: string, from: string, size: number, every = 5): string =>
  `{ key: "${key}:{node}", from: ${from}, every: ${every} s, size: ${size} B }`;
const bulk = entry("bulk", "all", 4000, 1);

test("a start-up that outlasts the warm-up does not look cheaper than one that fits", async () => {
  const workload = [entry("load", "all", 500, 1)];
  const check = await recorded(workload, "warmup: 1 s,");
  const slow = "network.sites.latency=200ms";
  expect((await check(workload, slow)).out).not.toMatch(/better \(warmup/);
  await check(workload, slow, "--update");
  expect(await check(workload)).toMatchObject({ code: 0 });
});

test("a smaller key that is sent twice as often is no improvement, and one at the same pace is", async () => {
  const check = await recorded([entry("load", "all", 4000, 2)]);
  expect((await check([entry("load", "all", 1800, 1)])).out).not.toMatch(/improved/);
  expect(await check([entry("load", "all", 1800, 2)])).toMatchObject(outcome(0, /improved/));
});

test("an edited start delay is named as the cause", async () => {
  const text = `{ version: 2, duration: 30 s, seeds: 1, network: { sites: { latency: 1 ms } },
    cluster: { groups: [{ name: a, nodes: 3 }, { name: b, nodes: 1, startDelay: 2 s }] } }`;
  const { check, edit } = projectWith({ "a.yaml": text });
  await check("--update");
  expect(await check()).toMatchObject({ code: 0 });
  edit("startDelay: 2 s", "startDelay: 3 s");
  expect(await check()).toMatchObject(outcome(1, /settings \(.*startDelay\)/));
});

test("a removed key fails as published less, and no seed is called unfinished", async () => {
  const check = await recorded([bulk, entry("cfg", "1", 100), entry("svc", "2", 100)]);
  const { code, out } = await check([bulk, entry("cfg", "1", 100)], "--verbose");
  expect([code, out]).toEqual([1, expect.stringContaining("published less")]);
  expect(out).not.toMatch(/unfinished|updates\.(?:costed|writers)/);
});

test("bytes per update in baseline.metrics is judged for each kind of key", async () => {
  const check = await recorded([bulk, entry("cfg", "1", 1000)]);
  const named = "baseline.metrics=[bytes.wirePerUpdate]";
  expect(await check([bulk, entry("cfg", "1", 1600)], named)).toMatchObject(
    outcome(1, /: bytes per update, cfg:\* \+5\d/),
  );
  // Only the mix changes, and with it the mean over both kinds.
  expect(await check([entry("bulk", "all", 4000, 0.5), entry("cfg", "1", 1000)], named, "--strict")).toMatchObject({
    code: 0,
  });
});

test("a new key that is slower than the recorded one fails no row, unless that has slowed too", async () => {
  const config = "{ key: config, from: 1, every: 200 ms, size: 500 B }";
  const text = `version: 2
seeds: 8
baseline: { threshold: 5 % }
cluster: { nodes: 8, overlay: star }
network: { sites: { latency: 5 ms } }
workload: [${config}]`;
  const { check } = projectWith({ "a.yaml": text });
  await check("--update");
  const withPing = `workload=[${config}, { key: ping, from: 2, every: 10 s, size: 8 B }]`;
  expect(await check(withPing)).toMatchObject(outcome(1, /^RECORD AGAIN/));
  expect(await check(withPing, "network.sites.latency=6ms")).toMatchObject(outcome(1, /5 %: .*update.*, config \+/));
});
