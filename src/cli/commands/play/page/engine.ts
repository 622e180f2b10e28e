import type { PlayReply, PlayRequest } from "../messages.ts";

/** Stops a run that nobody agreed to and that the worker's own limits miss, such as one with very costly events. */
const unaskedMs = 30_000;

/** The simulator in a Web Worker. An idle worker is kept, since warm code runs several times as fast. */
export class PlayEngine {
  readonly #url: string;
  #worker: Worker | null = null;
  #isBusy = false;
  #timer: ReturnType<typeof setTimeout> | undefined;

  constructor(code: Uint8Array) {
    this.#url = URL.createObjectURL(new Blob([code.slice()], { type: "text/javascript" }));
  }

  /** Cancels the run before it. */
  run(request: PlayRequest, onReply: (reply: PlayReply) => void): void {
    this.cancel();
    const worker = this.#worker ?? new Worker(this.#url);
    [this.#worker, this.#isBusy] = [worker, true];
    const abandon = (kind: "large" | "failed", reason: string) => {
      this.cancel();
      onReply({ kind, reason });
    };
    worker.onmessage = ({ data }: MessageEvent<PlayReply>) => {
      // A run that was cut short may leave state behind, so its worker is not used again.
      if (data.kind === "large" || data.kind === "failed") return abandon(data.kind, data.reason);
      this.#isBusy = data.kind === "valid" || data.kind === "progress";
      if (!this.#isBusy) clearTimeout(this.#timer);
      onReply(data);
    };
    worker.onerror = ({ message }) => abandon("failed", message ?? "this browser does not start the engine");
    if (request.approvedNodes === 0)
      this.#timer = setTimeout(() => abandon("large", `over ${unaskedMs / 1000} s of work`), unaskedMs);
    worker.postMessage(request);
  }

  cancel(): void {
    clearTimeout(this.#timer);
    if (!this.#isBusy || this.#worker === null) return;
    this.#worker.onmessage = null;
    this.#worker.terminate();
    [this.#worker, this.#isBusy] = [null, false];
  }
}
