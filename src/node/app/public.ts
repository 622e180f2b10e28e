/** What `gossipsim/gossip` exports beside the real node: all that an application needs, wherever it runs. */
export { IdCollisionError } from "./collision-error.ts";
export type {
  App,
  AppHost,
  AppOptions,
  Cancel,
  GossipNode,
  InfoStatus,
  InfoValue,
  Member,
  NodeEvents,
  NodeMetrics,
  ReadyOptions,
  TimeSpan,
  ValueCodec,
  WriteOptions,
} from "./interface.ts";
export { limits } from "./limits.ts";
export { type ProtobufType, protobufCodec } from "./protobuf-codec.ts";
