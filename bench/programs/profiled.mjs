// The gossipsub example under V8's sampling profiler. Node 1 prints the simulator's share just before the end.
import { Session } from "node:inspector";

/** @type {import("gossipsim").Program} */
export default async function start(host) {
  if (host.id === 1) {
    const session = new Session();
    session.connect();
    session.post("Profiler.enable");
    session.post("Profiler.start");
    const print = (_, { profile }) =>
      console.log(`${(100 * shareOf(profile)).toFixed(1)} % of the samples are the simulator's`);
    setTimeout(() => session.post("Profiler.stop", print), (Number(host.options.seconds) - 1) * 1000);
  }
  return (await import("./node.mjs")).default(host);
}

/**
 * Time in Node.js itself belongs to whoever called it, except for the program's microtasks and signatures, which the
 * simulator only passes on. Loading modules counts as the simulator's; garbage collection is left out.
 *
 * @param {import("node:inspector").Profiler.Profile} profile
 */
function shareOf({ nodes }) {
  const byId = new Map(nodes.map((node) => [node.id, node]));
  const hits = { simulator: 0, program: 0, neither: 0 };
  const visit = ({ callFrame: { url }, hitCount, children = [] }, caller) => {
    const isProgram = /node_modules|^wasm|task_queues|crypto\/sig/.test(url);
    const owner = /dist\/bundle|acorn|eslint-scope|estraverse/.test(url) ? "simulator" : isProgram ? "program" : caller;
    hits[owner] += hitCount;
    for (const id of children) visit(byId.get(id), owner);
  };
  visit(nodes[0], "neither");
  return hits.simulator / (hits.simulator + hits.program);
}
