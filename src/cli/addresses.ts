import { UserError } from "../kernel/user-error.ts";
import { type HostPort, parseAddress } from "../node/grpc/address.ts";

/** Parses an option or argument that is an address. Throws `UserError`. */
export function readAddress(name: string, text: string): HostPort {
  const address = parseAddress(text);
  if (address !== null) return address;
  throw new UserError(`${name}: expected HOST:PORT, such as 127.0.0.1:26257, found ${JSON.stringify(text)}`);
}
