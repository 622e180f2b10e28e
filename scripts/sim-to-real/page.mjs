import { availableParallelism } from "node:os";
import { metricByName } from "../../dist/metrics/catalog.js";
import { formatMetric } from "../../dist/report/format.js";
import { markdownTable } from "../../dist/report/markdown-table.js";
import { shellCommand } from "../../dist/runner/shell-command.js";

export const file = "scripts/sim-to-real/cluster.yaml";

/** What sending or receiving a message takes a real node, in place of the 80 µs or so of CockroachDB. */
export const messageCost = "400 us";

const regions =
  'network.sites={ latency: null, table: "ms, eu, us, asia\\neu, 0.5, 80, 160\\nus, 80, 0.5, 120\\nasia, 160, 120, 0.5\\n" }';
/** What is compared, as changes of the scenario. */
export const cases = [
  { title: "3 nodes", sets: ["cluster.nodes=3"] },
  { title: "9 nodes", sets: ["cluster.nodes=9"] },
  { title: "27 nodes", sets: ["cluster.nodes=27"] },
  { title: "50 nodes", sets: ["cluster.nodes=50"] },
  { title: "9 nodes in three regions", sets: [regions] },
  { title: "9 nodes, one crashes and comes back", sets: ["faults=[{ at: 11 s, crash: 4, restart: 2 s }]"] },
  {
    title: "9 nodes, parted for two seconds",
    sets: ["faults=[{ at: 11 s, partition: [[1, 2, 3, 4], [5, 6, 7, 8, 9]], for: 2 s }]"],
  },
];

const compared = [
  "membership.time",
  "dissemination.t50.p50",
  "dissemination.t99.p50",
  "bytes.total",
  "bytes.messages",
  "bytes.wire",
  "steady.bytesPerSecond",
  "recovery.membership",
  "recovery.dissemination",
];

const sorted = (values) => [...values].sort((a, b) => a - b);
const median = (values) => sorted(values)[Math.floor(values.length / 2)];
const valuesOf = (runs, name) => runs.map((metrics) => metrics[name]).filter((value) => value !== null);

function errorOf(real, simulated) {
  if (simulated === 0) return real === 0 ? "0 %" : "–";
  const error = (100 * (simulated - real)) / real;
  return `${error > 0 ? "+" : ""}${error.toFixed(Math.abs(error) < 10 ? 1 : 0)} %`;
}

function rowsOf({ simulated, slower, real }) {
  return compared.flatMap((name) => {
    const { unit, label } = metricByName.get(name);
    const measured = valuesOf(
      real.map(({ metrics }) => metrics),
      name,
    );
    const [virtual, adjusted] = [valuesOf(simulated, name), valuesOf(slower, name)];
    if (measured.length === 0 || virtual.length === 0) return [];
    const show = (value) => formatMetric(value, unit);
    const [low, high] = [show(Math.min(...measured)), show(Math.max(...measured))];
    const middle = median(measured);
    return [
      [
        label,
        show(median(virtual)),
        low === high ? low : `${low} … ${high}`,
        errorOf(middle, median(virtual)),
        errorOf(middle, median(adjusted)),
      ],
    ];
  });
}

function sectionOf(result) {
  const { title, sets, real } = result;
  const late = Math.max(...real.map((run) => run.real.lag.mean));
  const missed = real.filter((run) => !run.real.counts).length;
  const processor = Math.round(100 * median(real.map((run) => run.processor)));
  const memory = Math.round(Math.max(...real.map((run) => run.memory)) / 1e6);
  const remark =
    missed === 0 ? "" : ` **${missed} of ${real.length} runs do not count: the machine was too busy for them.**`;
  return [
    `## ${title}`,
    markdownTable(
      "lrrrr",
      ["metric", "simulated", "real", "error", `error with ${messageCost.replace("us", "µs")} a message`],
      rowsOf(result),
    ),
    `On average the process was late by at most ${formatMetric(late, "ns")}. It took ${processor} % of a core and ${memory} MB.${remark}`,
    `\`\`\`sh\n${shellCommand(["npx", "gossipsim", "compare", file, ...sets.flatMap((set) => ["--set-both", set]), "--seeds", "3", "--real"])}\n\`\`\``,
  ].join("\n\n");
}

/** The largest error of the time until membership is complete, bytes and messages, in percent. */
function worstError(results) {
  const errors = results.flatMap(({ real, simulated }) =>
    ["bytes.total", "bytes.messages", "membership.time"].map((name) => {
      const measured = real.map(({ metrics }) => metrics);
      return Math.abs(median(valuesOf(simulated, name)) / median(valuesOf(measured, name)) - 1);
    }),
  );
  return (100 * Math.max(...errors)).toFixed(1);
}

/** The page; `results` has the metrics of all runs. */
export function pageOf(results) {
  const isFaulty = ({ sets }) => sets.some((set) => set.startsWith("faults"));
  const [calm, faulty] = [results.filter((result) => !isFaulty(result)), results.filter(isFaulty)].map(worstError);
  return `${[
    "# The simulation beside real servers",
    `The same clusters, simulated and as gRPC servers on one machine ([run --real](commands.md#a-scenario-on-real-servers)): the same code of the protocol and the same network, but real processors, timers and sockets. Time until membership is complete, protobuf bytes and messages differ by at most ${calm} %, and by at most ${faulty} % where there is a fault.`,
    `Each number is the median of three seeds, real ones also have their range. The error is that of the simulation. Made by \`npm run sim-to-real\` with Node.js ${process.versions.node.split(".")[0]} on ${availableParallelism()} cores; another machine gives other numbers. On a shared host that was about half as fast, the two errors above were 5 % and 18 %. There, infos took up to a third longer than simulated in clusters of up to 27 nodes, and the host could not keep up with 50.`,
    "## Where they differ, and why",
    [
      `- **Dissemination is slower on real servers.** A message takes a node of CockroachDB some 60 µs, which is what the simulation charges, and a node here longer, since it runs in JavaScript on Node.js' HTTP/2. With \`host.processing.message=400us\` the last column remains.`,
      "- **Bytes on the wire** are counted at the sockets. Node.js and Go frame what opens a connection differently, and send other pings. Protobuf bytes do not differ at all for a message with equal content (`test/grpc/real-run.test.ts`).",
      "- **Few events decide.** In two seconds of a partition some timer goes off a little earlier or later, and another connection is closed. Then the seeds differ from each other by more than the simulation does from the real servers.",
    ].join("\n"),
    ...results.map(sectionOf),
  ].join("\n\n")}\n`;
}
