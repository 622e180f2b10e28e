import { worlds } from "../../tools/explore/worlds.ts";

worlds(0, "regional");
