import dns from "node:dns";
import { afterEach, describe, expect, test, vi } from "vitest";
import { Introductions } from "../../../src/node/process/introductions.ts";
import { NameLookup } from "../../../src/node/process/name-lookup.ts";
import { watch } from "./watch.ts";

afterEach(() => {
  vi.useRealTimers();
  vi.restoreAllMocks();
});

describe("a lookup", () => {
  test("doubles its timeout for each unanswered one, however many were answered", async () => {
    vi.useFakeTimers({ now: 0 });
    const resolver = vi.spyOn(dns.promises, "lookup").mockReturnValue(new Promise(() => {}));
    for (let pair = 0; pair < 5; pair++) resolver.mockResolvedValueOnce([]).mockRejectedValueOnce(new Error("refused"));
    const seconds: number[] = [];
    const lookup = new NameLookup("seeds.test", () => {
      seconds.push(Date.now() / 1000);
      return 1000;
    });
    await vi.advanceTimersByTimeAsync(60_000);
    lookup.stop();
    expect(seconds).toEqual([0, 1, 2, 3, 4, 5, 6, 7, 8, 9, 10 + 5, 16 + 10, 27 + 20]);
  });

  test("that hangs is retried with backoff, and its late answer counts", async () => {
    vi.useFakeTimers();
    const answers: ((records: never) => void)[] = [];
    vi.spyOn(dns.promises, "lookup").mockImplementation(() => new Promise((resolve) => answers.push(resolve)));
    const lookup = new NameLookup("peer.test", () => 1000);
    await vi.advanceTimersByTimeAsync(5000);
    expect(lookup).toMatchObject({ isUnknown: true, failure: "no answer from the resolver within 5 s" });
    await vi.advanceTimersByTimeAsync(11_500);
    expect(answers).toHaveLength(2);
    answers[0]!([{ address: "127.0.0.1" }] as never);
    await vi.advanceTimersByTimeAsync(0);
    expect(lookup).toMatchObject({ isUnknown: false, failure: null, hosts: ["127.0.0.1"] });
    lookup.stop();
    answers[1]!([] as never);
    await vi.advanceTimersByTimeAsync(0);
    expect(vi.getTimerCount()).toBe(0);
  });

  test.each([
    ["ENOTFOUND", false],
    ["ENODATA", false],
    ["EAI_AGAIN", true],
    ["EMFILE", true],
  ])("that fails with %s leaves the name unknown: %s", async (code, isUnknown) => {
    vi.useFakeTimers();
    vi.spyOn(dns.promises, "lookup").mockRejectedValue(Object.assign(new Error(code), { code }));
    const lookup = new NameLookup("peer.test", () => 1000);
    await vi.advanceTimersByTimeAsync(0);
    expect(lookup).toMatchObject({ isUnknown, failure: code });
  });
});

describe("introductions", () => {
  const answer = (fields: object) => JSON.stringify({ foundedAt: [], founders: [], seeds: [], ...fields });
  const starting = (more = {}) => {
    const gossip = { registerCallback() {}, outgoing: { size: 0 }, server: { isConnected: () => false } };
    const addresses = { address: "self", join: ["seed"], remembered: ["stored"], knownAddresses: ["former"] };
    return new Introductions(
      {
        ...addresses,
        gossip,
        reachability: { served() {}, failed() {} },
        elapsed: () => 0,
        timing: { ping: 2 },
        probeHangUp: async () => null,
        joinList: { doubt: null },
        clusterId: new Uint8Array(16),
        ...more,
      } as never,
      true,
    );
  };

  test.each([
    ["other", answer({ foundedAt: [5, 100] }), true],
    ["other", answer({ foundedAt: [200], founders: ["first"] }), true],
    ["other", answer({ foundedAt: [200], seeds: ["seed"] }), true],
    ["other", answer({ foundedAt: [200], seeds: ["self"] }), true],
    ["other", answer({ seeds: ["former"] }), true],
    ["seed", answer({ foundedAt: [200] }), true],
    ["other", "introduction?", true],
    ["other", answer({ seeds: 1 }), true],
    ["other", answer({ foundedAt: [200], seeds: ["former"] }), false],
    ["other", answer({ foundedAt: [200], founders: ["other"] }), false],
    ["other", answer({ seeds: ["stranger"] }), false],
    ["stored", answer({ foundedAt: [200] }), false],
  ])("a node that has found its cluster may gossip at %s with %s: %s", (address, text, may) => {
    const introductions = starting();
    introductions.introduced("seed", answer({ foundedAt: [100], founders: ["first"] }), true);
    const meet = expect(() => introductions.introduced(address, text, true));
    (may ? meet.not : meet).toThrow("belongs to another cluster");
  });

  test("only a refusal at a join address is a doubt, until it serves or nothing listens there", () => {
    const introductions = starting();
    introductions.failed("stored", "no", "replied");
    expect(introductions.doubt()).toBeNull();
    for (const clear of [() => introductions.served("seed"), () => introductions.failed("seed", "down", "none")]) {
      introductions.failed("seed", "no", "replied");
      introductions.reached("seed");
      expect([introductions.doubt(), JSON.parse(introductions.introduction()).isWaiting]).toEqual(["seed: no", true]);
      clear();
      expect(introductions.doubt()).toBeNull();
    }
  });

  test("an empty proxy is no doubt while it is dialled again, until something answers there", async () => {
    const introductions = starting({ probeHangUp: async () => "close" });
    introductions.failed("seed", "connection lost", "silent");
    await new Promise(setImmediate);
    introductions.reached("seed");
    expect(introductions.doubt()).toBeNull();
    introductions.failed("seed", "cluster id mismatch", "replied");
    expect(introductions.doubt()).toContain("mismatch");
  });

  test("a reply outweighs a probe that began before it", async () => {
    const introductions = starting({ probeHangUp: async () => "close" });
    introductions.failed("seed", "connection lost", "silent");
    introductions.failed("seed", "HTTP 503", "replied");
    await new Promise(setImmediate);
    expect(introductions.doubt()).toBe("seed: HTTP 503");
  });

  test.each([
    ["the same join list", { joinHash: "old" }, true],
    ["another list that names a member", { seeds: ["former"] }, true],
    ["another list, and the same past", { foundedAt: [100] }, true],
    ["another list", { seeds: ["stranger"] }, false],
  ])("a member gossips with a seed that comes back with %s", (_, fields, may) => {
    const introductions = starting({ isAdmitted: true });
    introductions.lineage.inherit({ foundedAt: [100] });
    introductions.lineage.sawJoinHash("seed", "old");
    const text = answer({ foundedAt: [200], joinHash: "new", ...fields });
    const meet = expect(() => introductions.introduced("seed", text, true));
    (may ? meet.not : meet).toThrow("belongs to another cluster");
  });

  test("resets are a doubt until they have lasted a failure timeout, which is reported once", async () => {
    const [elapsed, probeHangUp, advise] = [vi.fn(), vi.fn(), vi.fn()];
    const introductions = starting({ elapsed, probeHangUp, advise, timing: { failureTimeout: 12e9 } });
    const doubted: number[] = [];
    for (const second of [0, 5, 6, 17, 18, 19]) {
      elapsed.mockReturnValue(second * 1e9);
      probeHangUp.mockResolvedValue(second === 5 ? null : "reset");
      introductions.failed("seed", "read ECONNRESET", "silent");
      await new Promise(setImmediate);
      if (introductions.doubt() !== null) doubted.push(second);
    }
    expect(doubted).toEqual([0, 5, 6, 17]);
    expect(advise.mock.calls).toEqual([["seed has reset connections for 12 s, and now counts as having no cluster"]]);
  });

  test("a waiting seed is dialled again when its answer is a ping interval old", () => {
    const [elapsed, dial] = [vi.fn(() => 0), vi.fn()];
    const introductions = starting({ elapsed, dial });
    introductions.introduced("seed", answer({ isWaiting: true }), true);
    const dials = [1, 2, 3, 4].map((now) => {
      elapsed.mockReturnValue(now);
      introductions.doubt();
      return dial.mock.calls.length;
    });
    expect(dials).toEqual([0, 1, 1, 2]);
  });

  test.each([
    [["seed", "far"], true, ["self", "seed", "far"]],
    [["seed", "self"], false, []],
    [[..."abcdefghijklmnop"], true, []],
  ])("the only seed's doubt by way of %j is shared (%s), and passed on as %j", (waitingNodes, isShared, passed) => {
    const introductions = starting();
    introductions.introduced("seed", answer({ isWaiting: true, waitingNodes }), true);
    expect(introductions.doubt() !== null).toBe(isShared);
    // Asking again changes nothing.
    if (isShared) introductions.reached("seed");
    const passedOn = JSON.parse(introductions.introduction());
    expect(passedOn).toMatchObject({ isWaiting: passed.length > 0, waitingNodes: passed });
  });

  test("a seed's doubt is shared, but not passed on while another seed has none", () => {
    const introductions = starting({ join: ["seed", "other"] });
    introductions.introduced("seed", answer({ isWaiting: true }), true);
    expect(introductions.doubt()).toBe("seed is still looking for the cluster");
    expect(JSON.parse(introductions.introduction()).isWaiting).toBe(false);
    introductions.introduced("seed", answer({}), false);
    expect(introductions.doubt()).toBeNull();
  });
});

test("a simulated node that reaches only its full seed is ready once that has taken it", () => {
  const groups = [
    { name: "inside", nodes: 7 },
    { name: "outside", nodes: 1, startDelay: "2 s" },
  ];
  const scenario = {
    cluster: { groups },
    protocol: { incomingSlack: 0 },
    faults: [{ at: "0 s", partition: [["2-7"], [8]] }],
  };
  const { nodes, sizeAt } = watch({ ...scenario, duration: "6 s" }, (node) => {
    if (node.id === 8) node.ready().then(() => node.addInfo("links", node.metrics().gauges.outgoingConnections));
  });
  expect([sizeAt(2), nodes.get(2)!.getInfo("links")]).toEqual([8, 1]);
});

test.each([{}, { persistAddresses: true }])("with %j, a restarted first node reads the cluster's values", (host) => {
  const read: unknown[] = [];
  const faults = [{ at: "8 s", crash: 1, restart: "100 ms" }];
  watch({ duration: "14 s", cluster: { nodes: 2 }, host, faults }, (node) => {
    if (node.id === 2) node.addInfo("limit", 10);
    else node.ready().then(() => void read.push(node.getInfo("limit")));
  });
  expect(read).toEqual([undefined, 10]);
});
