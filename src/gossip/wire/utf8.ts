import protobuf from "protobufjs/light.js";

/**
 * The UTF-8 form of a string. The core has no `TextEncoder`: it needs nothing but the language.
 *
 * Rules: A.2.
 */
export function encodeUtf8(text: string): Uint8Array {
  const bytes = new Uint8Array(protobuf.util.utf8.length(text));
  protobuf.util.utf8.write(text, bytes, 0);
  return bytes;
}
