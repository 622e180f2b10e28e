/**
 * Fills in `{seq}`. There is one counter for each form of key in the run, so no two publications get the same key,
 * whichever nodes or items make them.
 */
export class SequenceNumbers {
  readonly #counts = new Map<string, number>();

  /** `form` has no other placeholder left. */
  next(form: string): string {
    if (!form.includes("{seq}")) return form;
    const count = (this.#counts.get(form) ?? 0) + 1;
    this.#counts.set(form, count);
    return form.replaceAll("{seq}", String(count));
  }
}
