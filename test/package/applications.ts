import { cpSync, symlinkSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { describe, expect, test } from "vitest";
import { install, namedBlocks, run } from "./support.ts";

/** The blocks of the library's pages that are run here. */
export const applicationBlocks = ["load.mjs", "load.yaml", "prometheus.mjs", "two-nodes.mjs"];

const consumer = `
  import { simulate, type Scenario } from "gossipsim";
  import { type App, Gossip, type InfoStatus, type Member, protobufCodec } from "gossipsim/gossip";
  declare class Load { requests: number; static encode(load: { requests?: number }): { finish(): Uint8Array }; static decode(bytes: Uint8Array): Load; }
  declare const scenario: Scenario;
  const codec = protobufCodec(Load);
  const node: Gossip = await Gossip.start({ join: ["127.0.0.1:7946"] });
  node.addInfo("load", { requests: 1 }, { codec, ttl: "1 min" });
  // @ts-expect-error: a codec has a type
  node.addInfo("load", { requests: "many" }, { codec });
  export const requests: number | undefined = node.getInfo("load", { codec })?.requests;
  node.subscribe("load", (_, load) => load?.requests.toFixed(), { codec });
  node.on("leave", (member: Member, reason: "left" | "failed") => [member, reason]);
  export async function briefly(signal: AbortSignal): Promise<number> {
    await using brief = await Gossip.start();
    await brief.ready({ signal });
    return brief.metrics().gauges.members;
  }
  export const status: InfoStatus = node.status();
  const app: App<{ zone: string }> = (own, host) => own.addInfo("zone", host.options.zone);
  node.run(app, { zone: "eu" });
  simulate(scenario, { app });
  simulate(scenario, { app: (own, host) => void host.every("1 s", () => own.addInfo("zone", host.options.zone ?? "")) });
`;

/** Tests `gossipsim/gossip` and the example in `project`, where the package is installed. */
export function describeApplications(project: string): void {
  const example = join(project, "service-registry");
  const tool = (name: string) => join(project, "node_modules", name);
  const copyExample = () => cpSync(tool("gossipsim/examples/service-registry"), example, { recursive: true });

  describe("applications", () => {
    test("the manual's run on real and on simulated nodes", async () => {
      const page = new Map([...namedBlocks("docs/library.md"), ...namedBlocks("docs/api.md")]);
      for (const name of applicationBlocks) writeFileSync(join(project, name), page.get(name)!);
      expect(await run(project, "node", ["two-nodes.mjs"])).toEqual({ code: 0, out: "{ max: 10 }\n", err: "" });
      const args = ["run", "load.yaml", "--allow-code", "--no-charts", "--no-html"];
      const simulated = await run(project, "node", [tool("gossipsim/dist/bundle/gossipsim.js"), ...args]);
      expect(simulated).toMatchObject({ code: 0, out: expect.stringContaining("bytes.infos of load:*") });
    });

    test("the manual's export their metrics with prom-client", async () => {
      const folder = join(project, "../prometheus");
      await install(folder, { type: "module" }, ["prom-client@15.1.3"]);
      symlinkSync(tool("gossipsim"), join(folder, "node_modules/gossipsim"), "junction");
      writeFileSync(join(folder, "prometheus.mjs"), namedBlocks("docs/library.md").get("prometheus.mjs")!);
      const { code, out, err } = await run(folder, "node", ["prometheus.mjs"]);
      expect({ code, err }).toEqual({ code: 0, err: "" });
      expect(out).toContain("# TYPE gossip_members gauge\ngossip_members 1\n");
      expect(out).toContain("# TYPE gossip_writes_total counter\ngossip_writes_total 1\n");
    });

    test("the service registry runs as three real processes", async () => {
      copyExample();
      const { code, out, err } = await run(example, "node", ["three-processes.mjs"]);
      expect({ code, err }).toEqual({ code: 0, err: "" });
      expect(out.trim().split("\n").at(-1)).toBe("web: knows web at http://127.0.0.1:8003");
    });

    test("the service registry passes its gate on 200 simulated nodes", async () => {
      copyExample();
      const { code, out, err } = await run(example, "node", [tool("vitest/vitest.mjs"), "run", "registry.test.mjs"]);
      expect(code, out + err).toBe(0);
    });

    test("the types compile strictly, in a program and in the example", async () => {
      copyExample();
      writeFileSync(join(project, "application.ts"), consumer);
      const compilerOptions = {
        strict: true,
        noEmit: true,
        allowJs: true,
        module: "nodenext",
        target: "es2025",
        types: [],
      };
      const files = ["application.ts", "service-registry/registry.mjs"];
      writeFileSync(join(project, "tsconfig.application.json"), JSON.stringify({ compilerOptions, files }));
      const { code, out } = await run(project, "node", [tool("typescript/bin/tsc"), "-p", "tsconfig.application.json"]);
      expect({ code, out }).toEqual({ code: 0, out: "" });
    });
  });
}
