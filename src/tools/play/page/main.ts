import "../../../report/web/style.css";
import "../../../report/web/results.css";
import "./playground.css";
import { notNull } from "../../../kernel/assert.ts";
import { blockBytes, readBlock } from "../../../report/web/page-data.ts";
import type { PlaygroundData } from "../messages.ts";
import { PlayEngine } from "./engine.ts";
import { Playground } from "./playground.ts";

const playground = new Playground(
  notNull(document.getElementById("playground")),
  notNull(readBlock<PlaygroundData>("start")).header,
  new PlayEngine(notNull(blockBytes("engine"))),
);
playground.open(location.hash);
addEventListener("hashchange", ({ newURL }) => playground.open(new URL(newURL).hash));
