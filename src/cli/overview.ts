import { assertDefined } from "../kernel/assert.ts";
import { type Command, nameOf } from "./command.ts";

/** Each command in a few words; its own help has the full summary. */
const groups: Readonly<Record<string, Readonly<Record<string, string>>>> = {
  "Run, chart and gate": {
    run: "Run a scenario: convergence, traffic, faults",
    compare: "Chart the convergence of several scenarios",
    check: "Gate bandwidth and time in CI",
    sweep: "Run a grid of settings or topologies",
    tune: "Find the best settings that meet expect",
  },
  "Write scenarios": {
    play: "Try settings and faults in the browser",
    init: "Write a scenario to start from",
    list: "List the built-in scenarios",
    validate: "Check scenarios without running them",
    schema: "Print the JSON Schema for editors",
  },
  "Investigate a run": {
    explain: "Show why an update arrived when it did",
    explore: "Search for the worst case",
    verify: "Check that a run is deterministic",
    view: "Regenerate an HTML report",
  },
  "Real clusters and more": {
    import: "Write a scenario from a cluster's state",
    tap: "Listen to a running cluster",
    node: "Run a real gossip node",
    worker: "Process a sweep's runs from a queue",
    completion: "Print the completion script for bash and zsh",
  },
};

/** Example commands, which work in this order in an empty folder. */
const examples = [
  "npx gossipsim init && npx gossipsim run scenario.yaml",
  "npx gossipsim compare scenario.yaml --set cluster.overlay=ring",
  "npx gossipsim check --update && npx gossipsim check",
];

/** The program's help: one screen. yargs cannot group commands, so it lays out only the help of each. */
export function overview(commands: readonly Command[]): string {
  const usages = new Map(commands.map((command) => [nameOf(command), command.usage]));
  const width = Math.max(...commands.map(({ usage }) => usage.length)) + 2;
  const listed = Object.entries(groups).flatMap(([title, members]) => [
    `${title}:`,
    ...Object.entries(members).map(
      ([name, words]) => `  gossipsim ${assertDefined(usages.get(name)).padEnd(width)}${words}`,
    ),
  ]);
  return [
    "gossipsim <command>: simulate gossip, and measure its time and bandwidth",
    "",
    ...listed,
    "Options: -h, --help (also after a command); -v, --version",
    "Examples:",
    ...examples.map((example) => `  ${example}`),
    "",
  ].join("\n");
}
