// @ts-check
// npm run bench -- estimates ['run FILE …' …]
// The estimates that commands print, as ratios to the time that they then take. Needs an idle machine, and some minutes.
import { spawn } from "node:child_process";
import { once } from "node:events";
import { mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { createInterface } from "node:readline";
import { repository } from "./whole-run.mjs";

const usual = [
  "compare bench/waiting/ring.yaml --vary cluster.overlay=ring,star,tree,random --seeds 5",
  "compare bench/waiting/own-workload.yaml --vary protocol.preset=cockroach-2.1,cockroach-25.4,memberlist-lan --seeds 3",
  "check bench/waiting/gate.yaml --no-baselines --no-html --set cluster.nodes=200",
  "sweep bench/waiting/growth.yaml --jobs 1",
  "run scenarios/thirteen-regions.yaml --set stop= --set duration=2min",
  "run bench/protocols/dskit-300.yaml --seeds 3",
  "run scenarios/hundreds.yaml",
  "run bench/waiting/large-message.yaml --allow-code",
  "run bench/waiting/overlays.yaml --set cluster.overlay=tree --set cluster.nodes=100000",
];

for (const command of process.argv.length > 2 ? process.argv.slice(2) : usual) {
  const out = mkdtempSync(join(tmpdir(), "gossipsim-bench-"));
  const args = [
    "dist/bundle/gossipsim.js",
    ...command.split(" "),
    ...(command.startsWith("check") ? [] : ["--out", out]),
  ];
  const startedAt = performance.now();
  const passed = () => (performance.now() - startedAt) / 1000;
  const child = spawn(process.execPath, args, { cwd: repository, stdio: ["ignore", "ignore", "pipe"] });
  /** @type {{ at: number, seconds: number }[]} */
  const estimates = [];
  createInterface(child.stderr).on("line", (line) => {
    const [found, h = 0, min = 0, s = 0] =
      /about (?:(\d+) h )?(?:(\d+) min )?(?:(\d+) s )?(?:in all|on \d)/.exec(line) ?? [];
    if (found) estimates.push({ at: passed(), seconds: 3600 * Number(h) + 60 * Number(min) + Number(s) });
  });
  await once(child, "close");
  const ratios = estimates.map(({ at, seconds }) => `${(seconds / passed()).toFixed(2)} after ${at.toFixed(1)} s`);
  console.log(`${command}\n  took ${passed().toFixed(0)} s; estimated ${ratios.join(", ") || "nothing"}`);
  rmSync(out, { recursive: true });
}
