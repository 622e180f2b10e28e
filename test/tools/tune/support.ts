import { folderWith, gossipsim } from "../../cli/support.ts";

/** The origin sends `copies` datagrams to each of `reach` peers after `delay`; the longer it waits, the smaller they are. */
export const star = `export default {
  name: "star",
  options: {
    delay: { type: "duration", default: "10 ms" },
    copies: { type: "integer", default: 3, min: 0, max: 9 },
    reach: { type: "integer", default: 2 },
    mode: { type: "choice", of: ["plain", "throw", "spin"], default: "plain" },
  },
  tunable: { delay: ["10 ms", "100 ms", "200 ms", "400 ms"], copies: { from: 0, to: 3 } },
  start(host, { delay, copies, reach, mode }) {
    if (mode === "throw") throw new Error("no such mode");
    const spin = () => host.after(1, spin);
    if (mode === "spin") spin();
    const bytes = 100 + Math.round(1e10 / (delay + 1e7) + 10 * host.random());
    const send = (item) => {
      for (let peer = 2; peer < 2 + reach; peer++)
        for (let copy = 0; copy < copies; copy++) host.send(peer, item, { bytes, items: [item] });
    };
    return { publish: (item) => void host.after(delay, () => send(item)), receive: (from, item) => host.deliver(item, from) };
  },
};`;

export const starScenario = `name: star
duration: 3 s
protocol: { module: star.mjs }
cluster: { nodes: 3 }
network: { sites: { latency: 1 ms } }
workload: [{ key: k, size: 8 B, from: 1, at: 200 ms }]
`;

export const inTime = "expect: { dissemination.t100: { max: 250 ms } }\n";

export function starFolder(more = inTime): string {
  return folderWith({ "s.yaml": starScenario + more, "star.mjs": star });
}

export const tuneStar = ["tune", "s.yaml", "--allow-code", "--no-charts", "--seeds", "2", "--confirm", "3"];

export async function tuned(folder: string, ...args: string[]) {
  const { code, out, err } = await gossipsim(folder, [...tuneStar, "--json", "-q", ...args]);
  return { code, err, ...JSON.parse(out || "{}") };
}

/** As a shell splits a line that has single quotes at most. */
export function shellWords(line: string): string[] {
  return [...line.matchAll(/'([^']*)'|(\S+)/g)].map(([, quoted, plain]) => (quoted ?? plain)!);
}
