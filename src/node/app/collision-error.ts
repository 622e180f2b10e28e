/** Two live nodes have one id. The one that started later stops. */
export class IdCollisionError extends Error {
  override readonly name = "IdCollisionError";
  readonly id: number;
  /** The address of the other node. */
  readonly address: string;
  /** Whether this node is the one that stops. */
  readonly stops: boolean;

  constructor(id: number, address: string, stops: boolean) {
    super(`the node at ${address} has the id ${id} too; ${stops ? "this" : "that"} node started later, and stops`);
    this.id = id;
    this.address = address;
    this.stops = stops;
  }
}
