import { Console } from "node:console";
import { writeToStandardError } from "./write-whole.ts";

// A console that is not asked to ignore a stream's errors calls only its `write`.
const stdout = { write: writeToStandardError } as unknown as NodeJS.WritableStream;

/** The `console` of users' modules. It writes to standard error, since standard output may be a report. */
export const errorConsole = Object.assign(new Console({ stdout, ignoreErrors: false }), { Console });
