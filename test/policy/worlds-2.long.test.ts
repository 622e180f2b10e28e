import { worlds } from "../explore/worlds.ts";

worlds(1, "regional");
