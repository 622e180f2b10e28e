import { worlds } from "../explore/worlds.ts";

worlds(0, "regional");
