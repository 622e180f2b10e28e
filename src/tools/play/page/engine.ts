import type { PlayOutcome, PlayProgress, PlayRequest } from "../messages.ts";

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

  /** Cancels the run before it, whose promise never settles. */
  run(request: PlayRequest, onProgress: (progress: PlayProgress) => void): Promise<PlayOutcome> {
    this.cancel();
    const worker = this.#worker ?? new Worker(this.#url);
    [this.#worker, this.#isBusy] = [worker, true];
    worker.postMessage(request);
    return new Promise((resolve) => {
      const finish = (outcome: PlayOutcome) => {
        // A run that was cut short may leave state behind, so its worker is not used again.
        this.#isBusy = outcome.kind === "large" || outcome.kind === "failed";
        this.cancel();
        resolve(outcome);
      };
      worker.onmessage = ({ data }: MessageEvent<PlayProgress | PlayOutcome>) =>
        data.kind === "valid" || data.kind === "progress" ? onProgress(data) : finish(data);
      worker.onerror = ({ message = "this browser does not start the engine" }) =>
        finish({ kind: "failed", problem: `The run failed: ${message}` });
      const problem = `This is a large run (over ${unaskedMs / 1000} s of work). It may take minutes.`;
      if (!request.isApproved) this.#timer = setTimeout(() => finish({ kind: "large", problem }), unaskedMs);
    });
  }

  cancel(): void {
    clearTimeout(this.#timer);
    if (!this.#isBusy || this.#worker === null) return;
    this.#worker.onmessage = null;
    this.#worker.terminate();
    [this.#worker, this.#isBusy] = [null, false];
  }
}
