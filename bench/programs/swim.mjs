// Membership with happn-swim, over UDP.
import Swim from "happn-swim";

/** @type {import("gossipsim").Program} */
export default function start(host) {
  const timing = { interval: 500, pingTimeout: 150, pingReqTimeout: 300, joinTimeout: 1000 };
  const swim = new Swim({ local: { host: `${host.address}:7946` }, ...timing });
  swim.on("update", (member) => host.sees(host.idOf(member.host), ["alive", "suspect", "dead"][member.state]));
  const seeds = host.seeds.map((seed) => `${seed}:7946`);
  const join = () => swim.join(seeds, (error) => error && join());
  swim.bootstrap([], () => setTimeout(join, 1000));
  return { stop: () => swim.leave() };
}
