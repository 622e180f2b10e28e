import { expect, it } from "vitest";
import { formatPoint } from "../../../src/studies/sweep/report/words.ts";
import { names, numbers } from "./support.ts";

const nodes = numbers("cluster.nodes", [27]);
const stamps = names("stamps", ["full", "delta"]);
const delay = numbers("delay", [0, 5]);

it("names a point by the axes that distinguish it", () => {
  expect(formatPoint({ axes: [nodes, stamps, delay] }, [0, 1, 0])).toBe("stamps delta · delay 0");
  expect(formatPoint({ axes: [nodes, stamps, delay] }, [0, 1, null])).toBe("stamps delta");
  expect(formatPoint({ axes: [nodes, stamps] }, [0, null])).toBe("");
});

it("names a single point by all axes", () => {
  expect(formatPoint({ axes: [nodes, names("stamps", ["full"])] }, [0, 0])).toBe("cluster.nodes 27 · stamps full");
});
