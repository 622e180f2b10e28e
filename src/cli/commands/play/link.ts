// A link to the playground carries its scenario in the fragment. People keep links, so this is a stored format.

export const linkTo = (scenario: string): string => `#${new URLSearchParams({ scenario })}`;

export const linkedScenario = (hash: string): string | null => new URLSearchParams(hash.slice(1)).get("scenario");
