import type { Command } from "../../cli/command.ts";
import { setOption } from "../../cli/scenario-arguments.ts";

/** `play`: writes the playground, a page that simulates in the browser. */
export const play: Command = {
  usage: "play [file]",
  summary: "Write a playground: one offline page that simulates as you change the settings",
  positional: { name: "file", describe: "The scenario that it starts with (default: a grid of 50 nodes)" },
  options: {
    set: setOption,
    out: { type: "string", describe: 'The file to write (default "playground.html")' },
    open: { type: "boolean", describe: "Open it in the browser" },
  },
  examples: [
    ["play --open", "try protocols, topologies and faults in the browser"],
    ["play small-cluster --set cluster.nodes=30 --out my.html", "a page to share, which starts with this scenario"],
  ],
  prepare: (given) => {
    const request = {
      file: given.text("file"),
      overrides: given.list("set"),
      out: given.text("out"),
      open: given.flag("open"),
    };
    return async (io) => (await import("./write-playground.ts")).writePlayground(request, io);
  },
};
