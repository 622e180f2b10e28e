// Prints how many objects and records of the core a run holds at even intervals, as JSON: held-objects.mjs FILE COUNT

import { readFileSync } from "node:fs";
import { queryObjects } from "node:v8";
import { Gossip } from "../../dist/gossip/gossip.js";
import { InfoRecord } from "../../dist/gossip/info.js";
import { Client } from "../../dist/gossip/peers/client.js";
import { Event } from "../../dist/kernel/event.js";
import { Connection } from "../../dist/network/tcp/connection.js";
import { Stream } from "../../dist/network/tcp/stream.js";
import { driverOf } from "../../dist/runner/drivers.js";
import { parseScenario } from "../../dist/scenario/parse.js";
import { begin } from "../../dist/simulation/run.js";

const classes = { Client, Gossip, InfoRecord, Event, Connection, Stream };
const [, , file = "", count] = process.argv;
const scenario = parseScenario({ file, text: readFileSync(file, "utf8"), read: () => "" });
const counts = [];
const visit = () =>
  counts.push({
    ...Object.fromEntries(Object.entries(classes).map(([name, one]) => [name, queryObjects(one, { format: "count" })])),
    ...world.machine(world.live()[0]).host.system.records.sizes,
  });
const { scheduler, world } = begin(driverOf(scenario), {
  seed: 1,
  probes: [],
  inspection: { interval: scenario.duration / Number(count), visit },
});
scheduler.run(scenario.duration);
process.stdout.write(JSON.stringify(counts));
