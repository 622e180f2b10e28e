import { describe, expect, test } from "vitest";
import { AddressIndex } from "../../src/gossip/peers/address-index.ts";
import { Bootstrap } from "../../src/gossip/peers/bootstrap.ts";
import { FakeEnvironment, second } from "./support.ts";

function makeBootstrap(addresses: readonly string[] = ["a", "b", "c"]) {
  const environment = new FakeEnvironment();
  const state = { needed: true, started: [] as string[], checks: 0 };
  const bootstrap = new Bootstrap({
    addresses: new AddressIndex(),
    environment,
    interval: second,
    node: {
      mayBootstrapAt: (address) => environment.resolves(address),
      needsConnection: () => state.needed,
      startClient: (address) => state.started.push(address),
      checkStatus: () => state.checks++,
    },
  });
  bootstrap.setResolvers(addresses);
  /** All addresses that have been dialled when this much more time has passed. */
  const startedAfter = (duration: number) => {
    environment.advance(duration);
    return state.started;
  };
  return { bootstrap, environment, state, startedAfter };
}

describe("addresses", () => {
  test("D.2 23, T2: are dialled in order, each after the previous attempt has ended", () => {
    const { bootstrap } = makeBootstrap();
    expect([1, 2, 3, 4].map(() => bootstrap.nextAddress())).toEqual(["a", "b", "c", null]);
    bootstrap.ended("b");
    expect([bootstrap.nextAddress(), bootstrap.nextAddress()]).toEqual(["b", null]);
    bootstrap.ended("forwarded to");
    expect(bootstrap.nextAddress()).toBeNull();
  });

  test("T2: start again after the last one", () => {
    const { bootstrap } = makeBootstrap();
    const next = () => {
      const address = bootstrap.nextAddress()!;
      bootstrap.ended(address);
      return address;
    };
    expect([1, 2, 3, 4, 5].map(next)).toEqual(["a", "b", "c", "a", "b"]);
  });

  test("T2: learned ones are appended once", () => {
    const { bootstrap } = makeBootstrap(["a"]);
    expect(bootstrap.nextAddress()).toBe("a");
    for (const address of ["b", "a", "c", "b"]) bootstrap.addResolver(address);
    expect([1, 2, 3].map(() => bootstrap.nextAddress())).toEqual(["b", "c", null]);
  });

  test("T2: without addresses there is nothing to dial", () => {
    const { bootstrap } = makeBootstrap([]);
    expect([bootstrap.hasResolvers, bootstrap.nextAddress()]).toEqual([false, null]);
  });
});

describe("the loop", () => {
  test("T1: dials immediately, pauses, and then waits for a signal", () => {
    const { bootstrap, environment, state, startedAfter } = makeBootstrap();
    bootstrap.start();
    expect(state.started).toEqual(["a"]);
    expect(startedAfter(10 * second)).toEqual(["a"]);
    bootstrap.signalStalled();
    environment.settle();
    expect(state.started).toEqual(["a", "b"]);
  });

  test("T1: a signal during the pause takes effect after it, and two signals count as one", () => {
    const { bootstrap, startedAfter } = makeBootstrap();
    bootstrap.start();
    bootstrap.signalStalled();
    bootstrap.signalStalled();
    expect(startedAfter(second - 1)).toEqual(["a"]);
    expect(startedAfter(1)).toEqual(["a", "b"]);
    expect(startedAfter(10 * second)).toEqual(["a", "b"]);
  });

  test("T1: a signal before the start takes effect after the first pause", () => {
    const { bootstrap, startedAfter } = makeBootstrap();
    bootstrap.signalStalled();
    bootstrap.start();
    expect(startedAfter(second - 1)).toEqual(["a"]);
    expect(startedAfter(1)).toEqual(["a", "b"]);
  });

  test("T1: the second dial comes one pause after the first, regardless of the number of signals", () => {
    const { bootstrap, environment, startedAfter } = makeBootstrap();
    bootstrap.start();
    environment.advance(5 * second);
    bootstrap.signalStalled();
    environment.settle();
    bootstrap.signalStalled();
    expect(startedAfter(second - 1)).toEqual(["a", "b"]);
    expect(startedAfter(1)).toEqual(["a", "b", "c"]);
  });

  test("T1: does not dial when no connection is needed, but still pauses", () => {
    const { bootstrap, environment, state, startedAfter } = makeBootstrap();
    state.needed = false;
    bootstrap.start();
    bootstrap.signalStalled();
    state.needed = true;
    environment.settle();
    expect(state.started).toEqual([]);
    expect(startedAfter(second)).toEqual(["a"]);
  });

  test("T1, Q4: checks the status when there is no address left", () => {
    const { bootstrap, environment, state } = makeBootstrap(["a"]);
    bootstrap.start();
    bootstrap.signalStalled();
    environment.advance(second);
    expect([state.started, state.checks]).toEqual([["a"], 1]);
  });
});
