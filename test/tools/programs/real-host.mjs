// @ts-check
// Runs a program in a real process, and sends the result of its method `ask` to the parent.

import { pathToFileURL } from "node:url";

const [file = "", host = ""] = process.argv.slice(2);
const { default: start } = await import(pathToFileURL(file).href);
const node = await start(JSON.parse(host));
process.on("disconnect", () => process.exit()).send?.(await node.ask());
