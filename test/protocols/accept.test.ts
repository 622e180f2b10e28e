// When a module's `accept` is called. Node 2 dials node 1 at 1 s, so TCP's handshake ends there at 1,030 ms.
import { expect, test } from "vitest";
import { simulate } from "../../src/index.ts";
import type { Protocol, Stream } from "../../src/protocols/protocol.ts";
import { scenarioOf } from "./support.ts";

function eventsOf({ dialled = (_: Stream) => {}, faults = "", listens = true }) {
  const events: string[] = [];
  const protocol: Protocol = {
    name: "greeting",
    start(host) {
      const log = (what: unknown) => void events.push(`${Math.floor(host.now() / 1e6)} ms, node ${host.id}: ${what}`);
      const listener = { receive: log, closed: (reason: string | null) => log(reason ?? "closed") };
      const accept = (stream: Stream) => {
        log("accept");
        stream.send("welcome", 7);
        return listener;
      };
      return { publish: () => dialled(host.connect(1, listener)), ...(listens && { accept }) };
    },
  };
  const scenario = scenarioOf(`name: accept
duration: 5 s
cluster: { nodes: 2 }
network: { sites: { latency: 10 ms } }
workload: [{ key: value, size: 8 B, from: 2, at: 1 s }]
faults: [${faults}]`);
  simulate(scenario, { protocol });
  return events;
}

const greeting = ["1030 ms, node 1: accept", "1040 ms, node 2: welcome"];

test("the accepting end may speak first", () => expect(eventsOf({})).toEqual(greeting));

test("accepting does not wait for a long first message", () => {
  const events = eventsOf({ dialled: (stream) => stream.send("long", 1e6) });
  expect(events).toEqual([...greeting, expect.stringContaining("node 1: long")]);
});

test("a connection that is closed unused is accepted and closed, and an aborted one is neither", () => {
  expect(eventsOf({ dialled: (stream) => stream.close() })).toEqual([greeting[0], "1030 ms, node 1: closed"]);
  expect(eventsOf({ dialled: (stream) => stream.abort() })).toEqual([]);
});

test("a node without `accept` refuses a silent peer", () => {
  expect(eventsOf({ listens: false })).toEqual(["1040 ms, node 2: connection refused"]);
});

test("a paused node accepts when it resumes", () => {
  expect(eventsOf({ faults: "{ pause: 1, at: 0.5 s, for: 1.5 s }" })[0]).toBe("2000 ms, node 1: accept");
});

test("a partition at the end of the handshake only delays it", () => {
  const events = eventsOf({ faults: "{ partition: [[1], [2]], at: 1015 ms, for: 1 s }" });
  expect(events).toEqual([expect.stringMatching(/^[2-4]\d{3} ms, node 1: accept/), expect.stringContaining("welcome")]);
});

test.each(["crash", "powerOff"])("after a %s, a node accepts no connection to its former life", (kind) => {
  const events = eventsOf({ faults: `{ ${kind}: 1, at: 1022 ms, restart: 2 ms }` });
  expect(events).toEqual([expect.stringMatching(/node 2: (connection reset|closed)/)]);
});
