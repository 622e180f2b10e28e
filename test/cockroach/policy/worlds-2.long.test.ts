import { worlds } from "../../studies/explore/worlds.ts";

worlds(1, "regional");
