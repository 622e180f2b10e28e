import type { Time } from "../../kernel/time.ts";
import type { Scenario } from "../../scenario/scenario.ts";
import type { Probe } from "../../simulation/trace.ts";
import { type OverlayEdge, openConnections } from "../open-connections.ts";
import { CutOffWatch } from "./cut-off.ts";
import type { FaultImpact } from "./fault-impact.ts";
import { Noticing } from "./noticing.ts";
import type { ActiveFault } from "./strike.ts";

/** What faults do to the overlay: when they are noticed, and whom they cut off. */
export class OverlayWatch {
  readonly #nodes: Scenario["cluster"]["nodes"];
  readonly #cutOff = new CutOffWatch();
  readonly #noticing = new Map<ActiveFault, Noticing>();
  readonly #unnoticed = new Set<Noticing>();
  readonly #blocking = new Set<ActiveFault>();
  /** Held by both ends, of which both run, with nothing in between that blocks them. */
  readonly #working = new Set<OverlayEdge>();
  readonly #connections = openConnections({
    opened: (time, connection) => this.#review(time, [connection]),
    released: (time, connection, end) => {
      this.#review(time, [connection]);
      this.#tell((noticing) => noticing.released(time, connection, end));
    },
  });

  constructor({ cluster }: Scenario) {
    this.#nodes = cluster.nodes;
  }

  readonly probe: Probe = {
    borrowsMessages: true,
    messageReceived: this.#connections.messageReceived,
    nodeUp: (time, node, ...rest) => {
      this.#connections.nodeUp(time, node, ...rest);
      this.#runs(time, node);
    },
    nodeDown: (time, node) => {
      this.#halts(time, node);
      this.#connections.nodeDown(time, node);
    },
    paused: (time, node) => this.#halts(time, node),
    resumed: (time, node) => this.#runs(time, node),
    connection: (time, node, event) => {
      if (event.type === "hung-up" && event.peerId !== 0 && /timed out|reset/.test(event.reason))
        this.#tell((noticing) => noticing.broke(time, node, event.peerId));
      this.#connections.connection(time, node, event);
    },
    ended: (time) => this.#cutOff.ended(time),
  };

  began(strike: ActiveFault): void {
    const { effect, from } = strike;
    const near = "nodes" in effect ? effect.nodes : this.#nodes.map((_, index) => index + 1);
    const connections = new Set(near.flatMap((node) => [...this.#connections.of(node)]));
    const noticing = new Noticing(strike, connections, (node) => this.#cutOff.graph.has(node));
    this.#noticing.set(strike, noticing);
    this.#unnoticed.add(noticing);
    if (strike.action === "blocks") this.#blocking.add(strike);
    this.#review(from, connections);
    this.#cutOff.changed(strike);
  }

  ended(time: Time, strike: ActiveFault): void {
    this.#review(time, this.#blocking.delete(strike) ? this.#connections.all() : []);
    this.#cutOff.changed(strike);
  }

  of(strike: ActiveFault): Pick<FaultImpact, "detection" | "cutOff"> {
    const detection = this.#noticing.get(strike)?.measurement() ?? { severs: false, connections: 0, time: null };
    return { detection, cutOff: this.#cutOff.of(strike) };
  }

  #runs(time: Time, node: number): void {
    // Nodes of another cluster are meant to stay apart.
    if (this.#nodes[node - 1]?.cluster !== this.#nodes[0]?.cluster || this.#cutOff.graph.has(node)) return;
    this.#cutOff.advance(time);
    this.#cutOff.graph.add(node);
    this.#review(time, this.#connections.of(node));
  }

  #halts(time: Time, node: number): void {
    if (!this.#cutOff.graph.has(node)) return;
    this.#cutOff.advance(time);
    for (const connection of this.#connections.of(node)) this.#set(connection, false);
    this.#cutOff.graph.remove(node);
  }

  #review(time: Time, connections: Iterable<OverlayEdge>): void {
    const { graph } = this.#cutOff;
    this.#cutOff.advance(time);
    for (const connection of connections) {
      const { client, server, heldBy } = connection;
      const isHeld = heldBy.client && heldBy.server && graph.has(client) && graph.has(server);
      this.#set(connection, isHeld && ![...this.#blocking].some(({ hits }) => hits(client, server)));
    }
  }

  #set(connection: OverlayEdge, works: boolean): void {
    if (works === this.#working.has(connection)) return;
    if (works) {
      this.#working.add(connection);
      this.#cutOff.graph.connect(connection.client, connection.server);
    } else {
      this.#working.delete(connection);
      this.#cutOff.graph.disconnect(connection.client, connection.server);
    }
  }

  #tell(event: (noticing: Noticing) => void): void {
    for (const noticing of this.#unnoticed) {
      event(noticing);
      if (noticing.isOver) this.#unnoticed.delete(noticing);
    }
  }
}
