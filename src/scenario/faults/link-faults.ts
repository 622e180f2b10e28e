import type * as z from "zod";
import { assertDefined } from "../../kernel/assert.ts";
import { nodeNames } from "../cluster/node-fields.ts";
import type { NodeNames } from "../cluster/node-names.ts";
import type { Context } from "../context.ts";
import { enumOf, hasKey, isMapping, listOf, mapping, oneOf, paragraphs, positiveDurationOr } from "../fields.ts";
import { whyNoLink } from "../network/links.ts";
import { regionNames } from "../network/regions.ts";
import type { NetworkSettings } from "../network/settings.ts";
import { indexOfName } from "../spelling.ts";
import type { FieldPath } from "../written.ts";
import { degradationFields, resolveDegradation } from "./degradation.ts";
import { timeFields } from "./fault-fields.ts";
import type { FaultTimes, LinkFault, LinkReach } from "./settings.ts";

/** The kinds of faults that befall what is between hosts. */
export function linkFaultFields() {
  const when = {
    ...timeFields(),
    for: positiveDurationOr("never").exactOptional().describe("Duration (default: the rest of the run)."),
  };
  return {
    degrade: mapping({
      degrade: reachSchema(degradationFields()).describe(
        "Degrades links. Where faults overlap, factors multiply, losses combine, and the lowest rate applies.",
      ),
      ...when,
    }),
    linkDown: mapping({
      linkDown: reachSchema({
        only: enumOf("udp")
          .exactOptional()
          .describe("`udp` drops datagrams and lets TCP through, as a firewall rule might."),
      }).describe("Drops all packets on these links."),
      ...when,
    }),
  };
}

type LinkFaults = ReturnType<typeof linkFaultFields>;
type DeclaredDegrade = z.output<LinkFaults["degrade"]>;
type DeclaredLinkDown = z.output<LinkFaults["linkDown"]>;
type DeclaredReach = DeclaredLinkDown["linkDown"];

function reachSchema<Worse extends z.ZodRawShape>(worse: Worse) {
  return oneOf(
    {
      both: mapping({
        between: listOf(nodeNames(), "a list of two sides", 2).describe(
          paragraphs(
            "Two sides, in both directions; the same nodes twice mean the links among them.",
            "In a graph, two sites mean their link and all paths over it; see `network.reroute`.",
          ),
        ),
        ...worse,
      }),
      one: mapping({
        from: nodeNames().describe("The senders, for one direction only."),
        to: nodeNames().describe("The receivers."),
        ...worse,
      }),
      nodes: mapping({
        nodes: nodeNames().describe("Affects all links of these nodes."),
        ...worse,
      }),
    },
    (value) => {
      if (hasKey(value, "between")) return "both";
      if (hasKey(value, "nodes")) return "nodes";
      return isMapping(value) ? "one" : { expected: "a mapping such as { between: [eu, us] }" };
    },
  );
}

export function resolveLinkFault(
  fault: DeclaredDegrade | DeclaredLinkDown,
  times: FaultTimes,
  path: FieldPath,
  world: { names: NodeNames; network: NetworkSettings; context: Context },
): LinkFault {
  const lasts = { ...times, for: fault.for ?? Number.POSITIVE_INFINITY };
  if ("linkDown" in fault) {
    const { only } = fault.linkDown;
    const reach = resolveReach(fault.linkDown, [...path, "linkDown"], world);
    return { kind: "linkDown", ...lasts, reach, ...(only && { only }) };
  }
  const place = [...path, "degrade"];
  return {
    kind: "degrade",
    ...lasts,
    reach: resolveReach(fault.degrade, place, world),
    ...resolveDegradation(fault.degrade, (problem) => world.context.problems.add(place, problem)),
  };
}

function resolveReach(
  reach: DeclaredReach,
  path: FieldPath,
  { names, network, context }: { names: NodeNames; network: NetworkSettings; context: Context },
): LinkReach {
  const { problems } = context;
  if ("nodes" in reach) return { kind: "nodes", nodes: names.findAll(reach.nodes, [...path, "nodes"]) };
  const oneWay = !("between" in reach);
  const sides = "between" in reach ? reach.between : [reach.from, reach.to];
  if (sides.length > 2) problems.add([...path, "between"], `expected two sides, found ${sides.length}`);
  const [sender, receiver] = [assertDefined(sides[0]), assertDefined(sides[1])];
  const senderPath: FieldPath = oneWay ? [...path, "from"] : [...path, "between", 0];
  const receiverPath: FieldPath = oneWay ? [...path, "to"] : [...path, "between", 1];
  const siteOf = (side: typeof sender) => (typeof side === "string" ? indexOfName(regionNames(network), side) : -1);
  const [from, to] = [siteOf(sender), siteOf(receiver)];
  if (network.links !== null && from >= 0 && to >= 0 && from !== to) {
    const problem = whyNoLink(network, from, to);
    if (problem !== null) problems.add(receiverPath, problem);
    return { kind: "link", from, to, oneWay };
  }
  const senders = names.findAll(sender, senderPath);
  const receivers = names.findAll(receiver, receiverPath);
  const shared = senders.find((id) => receivers.includes(id));
  const isOneGroup =
    senders.length > 1 && new Set([...senders, ...receivers]).size === Math.min(senders.length, receivers.length);
  if (shared !== undefined && !isOneGroup) problems.add(receiverPath, `node ${shared} is on both sides`);
  return { kind: "between", from: senders, to: receivers, oneWay };
}
