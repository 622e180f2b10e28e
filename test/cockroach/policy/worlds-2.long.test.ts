import { worlds } from "../../tools/explore/worlds.ts";

worlds(1, "regional");
