import { regionalWorlds } from "./worlds.ts";

regionalWorlds(1);
