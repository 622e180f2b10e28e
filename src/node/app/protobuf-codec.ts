import type { ValueCodec } from "./interface.ts";

/** A message type of protobufjs: a reflected `Type`, or a class of generated code. */
export interface ProtobufType<Read, Written> {
  encode(message: Written): { finish(): Uint8Array };
  decode(bytes: Uint8Array): Read;
  verify?(message: never): string | null;
}

/**
 * A codec for the messages of a protobufjs type. Encoding throws a `TypeError` for a message that the type's `verify`
 * refuses.
 *
 * @example
 * node.addInfo("load:1", { requests: 300 }, { codec: protobufCodec(root.lookupType("Load")) });
 */
export function protobufCodec<Read, Written = Read>(type: ProtobufType<Read, Written>): ValueCodec<Read, Written> {
  return {
    encode(message) {
      const problem = type.verify?.(message as never) ?? null;
      if (problem !== null) throw new TypeError(`not a valid message: ${problem}`);
      return type.encode(message).finish();
    },
    decode: (bytes) => type.decode(bytes),
  };
}
