// Prints how many objects of the core a run holds after each quarter of its time, as JSON: held-objects.mjs FILE

import { readFileSync } from "node:fs";
import { queryObjects } from "node:v8";
import { Client } from "../../dist/gossip/client.js";
import { Gossip } from "../../dist/gossip/gossip.js";
import { StampUpdate } from "../../dist/gossip/high-water.js";
import { Info } from "../../dist/gossip/info.js";
import { PeerView } from "../../dist/gossip/peer-view.js";
import { Event } from "../../dist/kernel/event-queue.js";
import { Connection } from "../../dist/network/tcp/connection.js";
import { Stream } from "../../dist/network/tcp/stream.js";
import { parseScenario } from "../../dist/scenario/parse.js";
import { run } from "../../dist/simulation/run.js";

const classes = { Client, Gossip, Info, StampUpdate, PeerView, Event, Connection, Stream };
const [, , file = ""] = process.argv;
const scenario = parseScenario({ file, text: readFileSync(file, "utf8"), read: () => "" });
const counts = [];
const visit = () =>
  counts.push(
    Object.fromEntries(Object.entries(classes).map(([name, one]) => [name, queryObjects(one, { format: "count" })])),
  );
run(scenario, { seed: 1, probes: [], inspection: { interval: scenario.duration / 4, visit } });
process.stdout.write(JSON.stringify(counts));
