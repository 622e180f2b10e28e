import type { Cancel, GossipNode, InfoValue, NodeEvents, ValueCodec, WriteOptions } from "../node/app/interface.ts";
import type { ScenarioLayer, WholeScenario, WithShortForms } from "../scenario/definition.ts";

type Optional<Fields, Key extends keyof Fields> = Fields extends unknown
  ? Omit<Fields, Key> & Partial<Pick<Fields, Key>>
  : never;

/** The fields of a scenario file, of which `name` and `duration` may be left out. */
export type SimulationDefinition = WithShortForms<Optional<WholeScenario, "name" | "duration"> | ScenarioLayer>;

/** An entry of a scenario's `faults`. Without `at` it begins now. */
export type FaultDefinition = Optional<NonNullable<WholeScenario["faults"]>[number], "at">;

/** An id, a range such as `"1-100"`, the name of a group, site or region, `"all"`, or a list of these. */
export type NodeSelection = number | string | readonly (number | string)[];

/** What the nodes of memberlist and of a protocol's module offer. Only the size of the value matters. */
export interface PublishingNode {
  publish(key: string, value: InfoValue, options?: Pick<WriteOptions, "ttl">): void;
}

type Promised<Node> = {
  readonly [Name in keyof Node as Node[Name] extends (...values: never[]) => unknown
    ? Name
    : never]: Node[Name] extends (...values: infer Values) => infer Result
    ? (...values: Values) => Promise<Awaited<Result>>
    : never;
};

interface Decoding<Read> {
  readonly codec?: ValueCodec<Read, never>;
}

/** A mapped type would lose their type parameters. */
interface GenericMethods {
  addInfo<Written = InfoValue>(
    key: string,
    value: Written,
    options?: WriteOptions & { readonly codec?: ValueCodec<unknown, Written> },
  ): Promise<void>;
  getInfo<Read = InfoValue>(key: string, options?: Decoding<Read>): Promise<Read | undefined>;
  getInfos<Read = InfoValue>(prefix: string, options?: Decoding<Read>): Promise<Map<string, Read>>;
  subscribe<Read = InfoValue>(
    prefix: string,
    callback: (key: string, value: Read | undefined) => void,
    options?: Decoding<Read>,
  ): Promise<Cancel>;
  on<Event extends keyof NodeEvents>(event: Event, listener: NodeEvents[Event]): Promise<Cancel>;
  once<Event extends keyof NodeEvents>(event: Event, listener: NodeEvents[Event]): Promise<Cancel>;
}

/** The methods of a node, each returning a promise. */
export type SimulatedNode<Node = GossipNode> = { readonly id: number } & (Node extends GossipNode
  ? Promised<Omit<Node, keyof GenericMethods>> & GenericMethods & { readonly address: string }
  : Promised<Node>);
