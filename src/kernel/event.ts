/** Stands for a node id in events of the whole run: starts, faults, changes of links, the stop condition. They are the first of their moment. */
export const noNode = 0;

/** Something that happens at a moment. Where there are many of a kind, a derived class makes event and data one object. */
export abstract class Event {
  /** It waits for its time; set by the queue. */
  isPosted = false;
  /** The node that posted it, which orders simultaneous events; set by the scheduler. */
  nodeId = noNode;

  abstract fire(): void;
}
