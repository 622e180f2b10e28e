import assert from "node:assert/strict";
import { once } from "node:events";
import { readFileSync, writeFileSync } from "node:fs";
import { Gossip } from "gossipsim/gossip";

const options = { listen: "127.0.0.1:0", failureTimeout: "60 s", log() {} };
const first = await Gossip.start({ ...options, mayFound: true });
const joined = once(first, "join");
let calls = 0;
const removed = () => (calls += 100);
first.once("join", () => calls++);
first.on("join", removed);
first.removeListener("join", removed);
const second = await Gossip.start({ ...options, join: [first.address], mayFound: false });
await second.ready({ signal: AbortSignal.timeout(60_000) });
await joined;
second.addInfo("limit", 10);
const { gauges, counters } = second.metrics();
for (const name of ["ready", "members", "keys", "infos", "incomingConnections", "outgoingConnections"] as const)
  assert.equal(typeof gauges[name], "number", name);
for (const name of [
  "bytesSent",
  "bytesReceived",
  "infosSent",
  "infosReceived",
  "writes",
  "membersJoined",
  "membersLeft",
  "membersFailed",
  "connectionsForwarded",
  "errors",
] as const) {
  assert.equal(typeof counters[name], "number", name);
}
assert.deepEqual([gauges.ready, counters.writes], [1, 1]);

// The stored address and lineage files, with their one address replaced by that of a node of this program.
function stored(name: string, edit: (text: string) => string) {
  for (const end of ["", ".lineage"])
    writeFileSync(
      name + end,
      edit(readFileSync(`addresses.json${end}`, "utf8").replaceAll("127.0.0.1:0", first.address)),
    );
  return name;
}
const { startedAt } = first.members().find(({ id }) => id === first.id) ?? {};
const third = await Gossip.start({
  ...options,
  mayFound: false,
  addressFile: stored("ours.json", (text) => text.replace(/\d{13}/, `${Number(startedAt)}`)),
});
await third.ready({ timeout: "60 s" });
await new Promise((resolve) => third.subscribe("limit", resolve));
assert.equal(calls, 1);

// Founded at another time, and the member at that address had another join list: the first node is a stranger.
const stranger = await Gossip.start({
  ...options,
  mayFound: false,
  addressFile: stored("theirs.json", (text) => text.replace("e3b0c442", "00000000")),
});
await assert.rejects(stranger.ready({ signal: AbortSignal.timeout(2000) }), "the lineage file was ignored");
await Promise.all([stranger.stop(), third.stop(), second[Symbol.asyncDispose]()]);
assert.equal(second.metrics().gauges.ready, 0);
await first.stop();
