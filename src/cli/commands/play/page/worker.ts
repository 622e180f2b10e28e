import type { PlayRequest } from "../messages.ts";
import { playRun } from "../play-run.ts";

addEventListener("message", ({ data }: MessageEvent<PlayRequest>) => playRun(data, (reply) => postMessage(reply)));
