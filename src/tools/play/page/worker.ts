import type { PlayRequest } from "../messages.ts";
import { playRun } from "../play-run.ts";

addEventListener("message", ({ data }: MessageEvent<PlayRequest>) => postMessage(playRun(data, postMessage)));
