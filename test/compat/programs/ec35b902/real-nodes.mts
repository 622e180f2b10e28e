import assert from "node:assert/strict";
import { readFileSync, writeFileSync } from "node:fs";
import { Gossip } from "gossipsim/gossip";

const first = await Gossip.start({ listen: "127.0.0.1:0", cluster: "stored", failureTimeout: "30 s" });
const joined = new Promise((resolve) => first.on("join", resolve));
const second = await Gossip.start({ join: [first.address], cluster: "stored", failureTimeout: "30 s" });
await second.ready({ timeout: "30 s" });
second.addInfo("config:limit", { max: 10 }, { ttl: "1 min" });
await new Promise((resolve) => first.subscribe("config:", resolve));
await joined;
assert.deepEqual(first.getInfo("config:limit"), { max: 10 });
assert.ok(first.members().some(({ address }) => address === second.address));

// The stored address file, with its one address replaced by that of a node of this program.
writeFileSync("peers.json", readFileSync("addresses.json", "utf8").replace("127.0.0.1:0", first.address));
const third = await Gossip.start({ addressFile: "peers.json", cluster: "stored", failureTimeout: "30 s" });
await new Promise((resolve) => third.subscribe("config:", resolve));
const removed = new Promise<void>((resolve) =>
  third.subscribe("config:", (_, value) => value === undefined && resolve()),
);
first.removeInfo("config:limit");
await removed;
await Promise.all([first.stop(), second.stop(), third.stop()]);
