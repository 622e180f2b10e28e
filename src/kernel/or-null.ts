/** The result of `action`, or null if it throws. For failures whose reason does not matter. */
export function orNull<Result>(action: () => Result): Result | null {
  try {
    return action();
  } catch {
    return null;
  }
}
