// A link to the playground carries its state in the fragment. People keep links, so this is a stored format.

/** All that a visitor has made. A result follows from its text, so a pin is no more than that. */
export interface PlayState {
  readonly text: string;
  readonly pins: readonly string[];
}

export function linkTo({ text, pins }: PlayState): string {
  return `#${new URLSearchParams([["scenario", text], ...pins.map((pin): [string, string] => ["pin", pin])])}`;
}

export function linkedState(hash: string): PlayState | null {
  const fields = new URLSearchParams(hash.slice(1));
  const text = fields.get("scenario");
  return text === null ? null : { text, pins: fields.getAll("pin") };
}

/** The page lays out and runs what a link carries, which must not be huge. Firefox takes addresses of up to 1 MiB. */
export function fitsInLink(state: PlayState): boolean {
  const texts = [state.text, ...state.pins];
  return texts.length <= 50 && texts.every(({ length }) => length <= 100_000) && linkTo(state).length < 1e6;
}
