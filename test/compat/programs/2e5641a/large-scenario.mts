// A generated scenario of 270 kB.
import { parseScenario } from "gossipsim";

const rows = Array.from(
  { length: 300 },
  (_, i) => `  - { key: "setting:${i}", from: 1, size: 64 B } # ${"generated ".repeat(85)}\n`,
);
parseScenario(
  `name: a\nduration: 5 s\ncluster: { nodes: 3 }\nnetwork: { sites: { latency: 1 ms } }\nworkload:\n${rows.join("")}`,
);
