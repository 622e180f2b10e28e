import assert from "node:assert/strict";
import { execFileSync } from "node:child_process";
import { readFileSync } from "node:fs";
import { Gossip } from "gossipsim/gossip";

// A throwaway certificate that names no address, so that only tlsServerName can make it fit.
const request =
  "req -x509 -newkey ec -pkeyopt ec_paramgen_curve:P-256 -nodes -days 1 -subj /CN=node -addext subjectAltName=DNS:gossip.test";
execFileSync("openssl", [...request.split(" "), "-keyout", "node.key", "-out", "node.crt"], { stdio: "ignore" });
const cert = readFileSync("node.crt", "utf8");
const tls = { ca: cert, cert, key: readFileSync("node.key", "utf8") };
const options = {
  tls,
  tlsServerName: "gossip.test",
  failureTimeout: "60 s",
  protocol: { incomingSlack: 4, maxHops: 6, batchDelay: "1 ms" },
};
const first = await Gossip.start({ ...options, cluster: "stored" });
assert.throws(() => first.setTls({ ...tls, key: "none" }));
first.setTls(tls);
const second = await Gossip.start({ ...options, join: [first.address] });
await second.ready({ timeout: "60 s" });
second.addInfo("last", "write");
await second.stop();
assert.equal(first.getInfo("last"), "write");
await first.stop();
