type Outcome<T> = { readonly value: T } | { readonly error: unknown };

/**
 * A promise whose callbacks run at the moment it settles. Those of a `Promise` wait for the engine's microtasks, which
 * do not run before a simulation has ended.
 */
export class Latch<T> implements PromiseLike<T> {
  readonly #unhandled: (error: unknown) => void;
  #outcome: Outcome<T> | null = null;
  #waiting: ((outcome: Outcome<T>) => void)[] = [];

  /** `unhandled` takes what a callback throws. */
  constructor(unhandled: (error: unknown) => void) {
    this.#unhandled = unhandled;
  }

  resolve(value: T): void {
    this.#settle({ value });
  }

  reject(error: unknown): void {
    this.#settle({ error });
  }

  // biome-ignore lint/suspicious/noThenProperty: it is meant to be a thenable.
  then<A = T, B = never>(
    onValue?: ((value: T) => A | PromiseLike<A>) | null,
    onError?: ((error: unknown) => B | PromiseLike<B>) | null,
  ): PromiseLike<A | B> {
    const next = new Latch<A | B>(this.#unhandled);
    const follow = (outcome: Outcome<T>): void => {
      if ("value" in outcome) next.#adopt(() => (onValue ? onValue(outcome.value) : (outcome.value as unknown as A)));
      else if (onError) next.#adopt(() => onError(outcome.error));
      else next.reject(outcome.error);
    };
    if (this.#outcome === null) this.#waiting.push(follow);
    else follow(this.#outcome);
    return next;
  }

  #adopt(callback: () => T | PromiseLike<T>): void {
    let result: T | PromiseLike<T>;
    try {
      result = callback();
    } catch (error) {
      this.#unhandled(error);
      this.reject(error);
      return;
    }
    if (result instanceof Latch) result.then(this.resolve.bind(this), this.reject.bind(this));
    else this.resolve(result as T);
  }

  #settle(outcome: Outcome<T>): void {
    if (this.#outcome !== null) return;
    this.#outcome = outcome;
    for (const follow of this.#waiting.splice(0)) follow(outcome);
  }
}
