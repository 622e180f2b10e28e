import type { NodeNames } from "../cluster/node-names.ts";
import { placeholders } from "../cluster/placeholders.ts";
import type { Cluster } from "../cluster/settings.ts";
import { type Context, checkBeforeEnd } from "../context.ts";
import { checkDrawn } from "../distribution.ts";
import type { ReadFileAt } from "../named-file.ts";
import type { ProtocolChoice } from "../protocol/rules.ts";
import type { FieldPath } from "../written.ts";
import { keyProblems } from "./key-problems.ts";
import { parseReplay } from "./replay.ts";
import type { DeclaredOwnWorkload, DeclaredWorkload } from "./schema.ts";
import type { PublishedInfo, WorkloadItem } from "./settings.ts";

type DeclaredPublishing = Exclude<DeclaredWorkload, DeclaredOwnWorkload | { replay: unknown }>;
type DeclaredInfo = Pick<Extract<DeclaredWorkload, { key: unknown }>, "key" | "size" | "ttl">;

/** Names that a workload can refer to. */
interface World {
  readonly nodes: Cluster["nodes"];
  readonly names: NodeNames;
  readonly readFileAt: ReadFileAt;
  readonly context: Context;
  readonly ownWorkload: ProtocolChoice["ownWorkload"];
}

export function resolveWorkload(
  declared: readonly DeclaredWorkload[],
  { nodes, names, readFileAt, context, ownWorkload }: World,
): WorkloadItem[] {
  const known = placeholders(nodes);
  const firstUse = declared.findIndex((item) => "use" in item);
  const firstApplication = declared.findIndex((item) => "module" in item || "appKeys" in item);
  return declared.flatMap((item, index): WorkloadItem | readonly [] => {
    const path: FieldPath = ["workload", index];
    if ("replay" in item) {
      checkBeforeEnd(item.at, [...path, "at"], context);
      const { duration, problems } = context;
      if (item.at >= duration) return [];
      const options = { at: item.at, duration, names, placeholders: [...known, "{seq}"] };
      return problems.attempt(() => parseReplay(readFileAt([...path, "replay"]), options), []);
    }
    if ("module" in item || "appKeys" in item) {
      const { problems } = context;
      if (index !== firstApplication)
        problems.add(path, `workload.${firstApplication} is an application already; let one module start both`);
      return problems.attempt(() => ownWorkload(item, path), []);
    }
    if (!("use" in item)) return resolvePublishing(item, path, known, names, context);
    if (index !== firstUse) {
      context.problems.add([...path, "use"], `workload.${firstUse} already says what nodes publish by themselves`);
    }
    return ownWorkload(item, path);
  });
}

function resolvePublishing(
  item: DeclaredPublishing,
  path: FieldPath,
  ofNode: readonly string[],
  names: NodeNames,
  context: Context,
): Extract<WorkloadItem, { infos: unknown }> {
  const { problems } = context;
  if (item.every === undefined) {
    for (const key of ["jitter", "phase", "of"] as const) {
      if (needsInterval(item, key)) problems.add([...path, key], 'goes with "every", which is missing');
    }
  }
  if (typeof item.every === "object") {
    checkDrawn(item.every, [...path, "every"], context);
    for (const key of ["jitter", "of"] as const) {
      if (needsInterval(item, key)) problems.add([...path, key], 'goes with a fixed "every", found a distribution');
    }
  }
  checkBeforeEnd(item.at, [...path, "at"], context);
  const known = [...ofNode, "{seq}", ...(item.of === undefined ? [] : ["{of}"])];
  const infos =
    "key" in item
      ? [resolveInfo(item, path, known, context)]
      : item.infos.map((info, index) => resolveInfo(info, [...path, "infos", index], known, context));
  return {
    infos,
    ...resolvePublishers(item.from, [...path, "from"], names, context),
    of: item.of === undefined ? null : names.findAll(item.of, [...path, "of"]),
    at: item.at,
    every: item.every ?? null,
    burst: item.burst ?? null,
    phase: item.phase,
    jitter: item.jitter,
  };
}

function resolvePublishers(
  declared: DeclaredPublishing["from"],
  path: FieldPath,
  names: NodeNames,
  { problems }: Context,
): { from: readonly number[]; drawn?: number } {
  // A group or site called `random` keeps its meaning.
  if (declared === "random" && typeof names.seek(declared) === "string")
    return { from: names.find("all", path), drawn: 1 };
  if (typeof declared !== "object" || Array.isArray(declared)) return { from: names.findAll(declared, path) };
  const from = names.findAll(declared.of ?? "all", [...path, "of"]);
  if (declared.random > from.length && from.length > 0)
    problems.add([...path, "random"], `there are ${from.length} nodes, found ${declared.random}`);
  return { from, drawn: declared.random };
}

function needsInterval({ jitter, phase, of }: DeclaredPublishing, key: "jitter" | "phase" | "of"): boolean {
  if (key === "jitter") return jitter > 0;
  return key === "phase" ? phase === "random" : of !== undefined;
}

function resolveInfo(
  { key, size, ttl }: DeclaredInfo,
  path: FieldPath,
  known: readonly string[],
  context: Context,
): PublishedInfo {
  for (const problem of keyProblems(key, known)) context.problems.add([...path, "key"], problem);
  checkDrawn(size, [...path, "size"], context);
  return { key, size, ttl: ttl ?? Number.POSITIVE_INFINITY };
}
