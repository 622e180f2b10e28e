import { fileError } from "../../node/files/file-error.ts";

/** Runs `action`, and turns an error of the operating system into a `UserError` about the path `shown`. */
export function writingTo<Result>(shown: string, action: () => Result): Result {
  try {
    return action();
  } catch (error) {
    throw fileError(error, `cannot write to ${shown}`);
  }
}
