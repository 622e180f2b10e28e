import { setFlagsFromString } from "node:v8";
import { runInNewContext } from "node:vm";

setFlagsFromString("--expose-gc");

/** Runs a full garbage collection. The flag exposes `gc` only in contexts created after it is set. */
export const collectGarbage = runInNewContext("gc") as () => void;
