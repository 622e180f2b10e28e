// @ts-check
// Chooses the lines to mutate.
import { spawnSync } from "node:child_process";
import { createHash } from "node:crypto";
import { readdirSync } from "node:fs";
import { root } from "../sources.mjs";

const withoutCode = /^\s*(?:$|\/|\*|import|export (?:interface|type|\{|\*)|readonly|\})/;
const quoted = /"(?:\\.|[^"\\])*"|`[^`]*`|\/\/.*/g;
const operator = / (?:[-+*/%<>]=?|[=!]==?|&&|\|\||\?\?=?) |\?\.|\+\+|--|\bif \(.+\)|\bMath\.m(?:in|ax)\(.+\)/;

/**
 * Stryker finds nothing to change in a signature or a plain call, and may skip a module's constants. Mutants of
 * assertions do not count.
 *
 * @param {{ text: string }} line
 * @returns {boolean}
 */
function hasMutants({ text }) {
  return /^\s+(?!\s|assert\()/.test(text) && operator.test(text.replace(quoted, '""'));
}

/**
 * Lines with code, as Stryker's ranges. The rooms take turns. Each begins with a line that has mutants, so that a small
 * sample tests every room, and prefers its changed files. A line keeps its turn when others change.
 *
 * @param {ReadonlyMap<string, string>} sources The text of each file, by its path from the root.
 * @param {{ count: number, seed: string, changed: ReadonlySet<string> }} options
 * @returns {string[]}
 */
export function sampleLines(sources, { count, seed, changed }) {
  const lines = [...sources].flatMap(([file, source]) =>
    source.split("\n").flatMap((text, index) => {
      if (withoutCode.test(text)) return [];
      const hash = createHash("sha256").update(`${seed} ${file} ${text}`).digest("hex");
      return {
        text,
        room: file.split("/")[1],
        range: `${file}:${index + 1}-${index + 1}`,
        turn: `${changed.has(file) ? 0 : 1}${hash}`,
      };
    }),
  );
  lines.sort((a, b) => (a.turn < b.turn ? -1 : 1));
  return [...new Set(lines.map(({ room }) => room))]
    .map((room) => lines.filter((line) => line.room === room))
    .map((ofRoom) => new Set([...ofRoom.filter(hasMutants).slice(0, 1), ...ofRoom]))
    .flatMap((ofRoom) => [...ofRoom].map(({ range }, round) => ({ range, round })))
    .sort((a, b) => a.round - b.round)
    .slice(0, count)
    .map(({ range }) => range);
}

/**
 * The files that differ from the last release, whose commit names a folder of samples. None without that history.
 *
 * @returns {Set<string>}
 */
export function changedSinceRelease() {
  /** @type {(...args: string[]) => string[]} */
  const git = (...args) => spawnSync("git", args, { cwd: root, encoding: "utf8" }).stdout?.match(/.+/g) ?? [];
  const commits = readdirSync(`${root}test/compat/samples`).filter((name) => /^[\da-f]{7,}$/.test(name));
  const [release] = git("rev-list", "--no-walk", "--ignore-missing", ...commits);
  return new Set(release === undefined ? [] : git("diff", "--name-only", release, "--", "src"));
}
