import { worlds } from "../../studies/explore/worlds.ts";

worlds(0, "regional");
