import type { Request, Response } from "../wire/messages.ts";

/**
 * Traffic over some streams. Bytes are those of the protobuf messages alone.
 *
 * Rules: B.13.
 */
export class Metrics {
  infosSent = 0;
  infosReceived = 0;
  bytesSent = 0;
  bytesReceived = 0;
  connectionsRefused = 0;

  sent({ infoCount, length }: Request | Response): void {
    this.infosSent += infoCount;
    this.bytesSent += length;
  }

  /** Adds the counts of another object. */
  include(other: Metrics): void {
    this.infosSent += other.infosSent;
    this.infosReceived += other.infosReceived;
    this.bytesSent += other.bytesSent;
    this.bytesReceived += other.bytesReceived;
    this.connectionsRefused += other.connectionsRefused;
  }

  received({ infoCount, length }: Request | Response): void {
    this.infosReceived += infoCount;
    this.bytesReceived += length;
  }
}
