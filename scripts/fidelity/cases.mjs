/** What is run. `file` in scenarios/reference; `set` as with --set; metrics of the steady state over `window` seconds from 10 s on. */
export const recordedCases = [
  { id: "3", title: "3 nodes, in phase", file: "in-phase-3.yaml", nodes: 3, start: "in phase", seeds: 50 },
  { id: "9", title: "9 nodes, in phase", file: "in-phase-9.yaml", nodes: 9, start: "in phase", seeds: 50 },
  { id: "27", title: "27 nodes, in phase", file: "in-phase-27.yaml", nodes: 27, start: "in phase", seeds: 50 },
  { id: "9-staggered", title: "9 nodes, staggered", file: "staggered-9.yaml", nodes: 9, start: "staggered", seeds: 50 },
].map((one) => ({ ...one, set: [], window: 60 }));
