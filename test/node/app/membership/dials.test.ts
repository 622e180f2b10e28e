import { describe, expect, test } from "vitest";
import { Dials } from "../../../../src/node/app/membership/dials.ts";
import { Rig } from "../rig.ts";

describe.each(["cancel", "keepOnly"] as const)("%s", (end) => {
  test.each([
    ["stays if that node has called and will hang up", 7, 7, true],
    ["ends if that node has called and will stay", 3, 3, false],
    ["ends if another node has called", 3, 7, false],
  ])("node 5's dial %s", (_, dialled, caller, stays) => {
    const rig = new Rig(5).withMembers({ 3: 0, 7: 0 });
    const dials = new Dials(rig);
    dials.add(rig.roster.get(dialled)!);
    const incoming = rig.link(caller, { address: rig.roster.get(caller)!.address });
    dials[end](incoming);
    expect(rig.linkTo(dialled) !== undefined).toBe(stays);
    expect(rig.extension.links).toContain(incoming);
  });
});
