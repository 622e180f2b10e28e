/** Whether 0.3.0 changed the definition of a metric, so that the same events can give another value than in 0.2.0. */
export function isRedefinedSince02(name: string): boolean {
  return /^(?:dissemination\.(?!published)|detection\.|steady\.|recovery\.|membership\.|bound\.(?:time|stretch))/.test(
    name,
  );
}
