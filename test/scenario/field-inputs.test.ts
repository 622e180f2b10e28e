import { expect, test } from "vitest";
import { base, refusal } from "./support.ts";

test.each([
  ["kill: 1", 'expected "crash", "stop" or "powerOff", found "kill"'],
  ["restart: 1", 'expected what takes the node down, as in { at: 5 s, crash: 1, restart: 10 s }, found "restart"'],
  ["delay: 5 ms", "degrade: { between: [1, 2], loss: 5 % }"],
  ["isolate: 1", 'expected "partition" or "linkDown", found "isolate"'],
  ["freeze: 1", 'expected "pause", found "freeze"'],
])("the fault { at: 5 s, %s } has a better name here", (fault, message) => {
  expect(refusal(`${base}faults: [{ at: 5 s, ${fault} }]`)).toContain(message);
});

test.each([
  ["loss: 3 %\n", 'unknown key "loss" here; it belongs to "network"'],
  ["cluster: 3\n", "did you mean { nodes: 3 }?"],
  ["network: { sites: { latency: m.csv } }\n", "expected { rtt: m.csv }, found { latency: m.csv }"],
  ["network: { sites: { gml: m.gml } }\n", "expected { graphml: m.gml }, found { gml: m.gml }"],
  ["workload: { use: cockroach-2.1 }\n", "a list with one item is written [{ … }]"],
  ["faults: [{ at: 2 s, crash: 1, duration: 3 s }]\n", 'unknown key "duration"; did you mean "restart"?'],
  ["faults: [{ at: 2 s, pause: 1, duration: 3 s }]\n", 'unknown key "duration"; did you mean "for"?'],
])("%s is answered with what was meant", (text, hint) => {
  expect(refusal(`name: x\nduration: 9 s\n${text}`)).toContain(hint);
});
