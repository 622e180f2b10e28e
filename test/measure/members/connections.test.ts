import { expect, test } from "vitest";
import { connectivityProbe } from "../../../src/measure/members/connectivity.ts";
import { openConnections } from "../../../src/measure/members/open-connections.ts";
import { connect, dialled, hungUp, ids, message, start } from "../rig.ts";

const anonymous = message(0, [], { kind: "request-first", nodeId: 0 });
const steps = {
  dial: (probe) => probe.connection(0, 1, dialled(2)),
  "hang-up": (probe) => probe.connection(0, 1, hungUp(2)),
  "hang-up-elsewhere": (probe) => probe.connection(0, 1, hungUp(3)),
  anonymous: (probe) => probe.messageReceived(0, 2, anonymous, 1),
  named: (probe) => probe.messageReceived(0, 2, { ...anonymous, nodeId: 1 }, 1),
  delta: (probe) => probe.messageReceived(0, 2, { ...anonymous, kind: "request-delta" }, 1),
  "server-without-id": (probe) => probe.nodeUp(0, 2, { nodeId: 0 }),
  "dial-self": (probe) => [probe.connection(0, 1, dialled(1)), probe.messageReceived(0, 1, anonymous, 1)],
  "client-down": (probe) => probe.nodeDown(0, 1),
  "server-down": (probe) => probe.nodeDown(0, 2),
};

test.for([
  ["dial accepted hang-up-elsewhere duplicate", "open", 1, 1],
  ["dial accepted hang-up hang-up", "open, client closed", 1, 1],
  ["dial accepted left", "open, server closed", 0, 1],
  ["dial accepted left accepted", "open, server closed, open", 1, 2],
  ["dial accepted client-down server-down", "open, client down, server down", 0, 0],
  ["dial accepted dial hang-up", "open", 1, 1],
  ["accepted left", "open, server closed", 0, 0],
  ["dial anonymous anonymous culled accepted refused", "open", 1, 1],
  ["dial anonymous hang-up", "open, client closed, server closed", 0, 0],
  ["dial anonymous refused", "open, server refused", 0, 1],
  ["dial anonymous duplicate", "open, server duplicate", 0, 1],
  ["dial named delta refused left dial-self", "", 0, 0],
  ["dial hang-up anonymous dial client-down anonymous", "", 0, 0],
  ["server-without-id dial anonymous", "", 0, 0],
])("'%s' reports '%s', and leaves %i open and %i held", ([script, reported, open, held]) => {
  const seen: string[] = [];
  const probe = openConnections({
    opened: () => seen.push("open"),
    released: (_, __, end, why) => seen.push(`${end} ${why}`),
  });
  for (const type of script.split(" ")) {
    if (type in steps) steps[type](probe);
    else probe.connection(0, 2, { type, peerId: 1 });
  }
  expect([seen.join(", "), probe.all().length, [...probe.of(2)].length]).toEqual([reported, open, held]);
});

test("the overlay lists what servers hold, and its diameter is that of the live nodes", () => {
  const probe = connectivityProbe({ nodes: 4, bin: 10 });
  expect(probe.measurement().overlay.diameter).toBeNull();
  start(probe, ids(4));
  connect(probe, 1, 3, 4);
  connect(probe, 10, 3, 2);
  connect(probe, 11, 1, 2);
  connect(probe, 12, 4, 1);
  probe.nodeDown(25, 1);
  probe.ended(45);
  const { overlay, series, opened } = probe.measurement();
  expect([opened, overlay.edges.join(" ")]).toEqual([4, "1,2 3,2 3,4"]);
  expect(overlay).toMatchObject({ diameter: 2, degrees: [1, 2, 2, 1] });
  expect(series.map(({ time, open }) => `${time}: ${open}`)).toEqual(["10: 2", "20: 4", "30: 3", "40: 3", "45: 3"]);
});

test.for([
  [dialled(2), null],
  [dialled(2, "forward"), "forwarded"],
  [dialled(2, "tighten"), "tightened"],
  [dialled(1, "policy"), null],
  [hungUp(2), "closed"],
  [hungUp(2, { peerId: 0, code: "notAdmitted" }), "failed"],
  [{ type: "refused" }, "refused"],
  [{ type: "duplicate" }, "duplicate"],
  [{ type: "culled" }, "culled"],
  [{ type: "left" }, null],
])("%j counts as %s", ([event, counter]) => {
  const probe = connectivityProbe({ nodes: 2, bin: 10 });
  for (const time of [3, 5]) probe.connection(time, 1, event);
  expect(Object.entries(probe.counts()).filter(([, count]) => count !== 0)).toEqual(counter ? [[counter, 2]] : []);
});

test.for(["refused", "duplicate"])("a client without an id that is then %s was never opened", (type) => {
  const probe = connectivityProbe({ nodes: 2, bin: 10 });
  steps.dial(probe);
  steps.anonymous(probe);
  probe.connection(1, 2, { type, peerId: 1 });
  expect(probe.counts()).toMatchObject({ opened: 0, [type]: 1 });
});

test("a connection is open at the moment when it is accepted, but not at that when it closes", () => {
  const probe = connectivityProbe({ nodes: 2, bin: 10 });
  start(probe, ids(2));
  connect(probe, 5, 1, 2);
  probe.connection(8, 2, { type: "left", peerId: 1 });
  const open = { client: 1, server: 2 };
  expect([4, 5, 7, 8].map((time) => probe.openAt(time))).toMatchObject([[], [open], [open], []]);
});
