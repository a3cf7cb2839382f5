// The colour and the mark of each version of a workload. The first version has neither, and the later ones take turns.

/** The marks are drawn around the origin, in a square of 20 units. */
const MARKS = ['M0-10 10 0 0 10-10 0Z', 'M0-8.5a8.5 8.5 0 1 0 .01 0Z', 'M0-9 10 8h-20Z'] as const;

/** Returns the value of `data-version-color`, which sets `--version` as tokens.css says. */
export const versionColor = (version = 0): number | undefined => (version > 0 ? ((version - 1) % MARKS.length) + 1 : undefined);

export const versionMark = (version = 0): string | undefined => (version > 0 ? MARKS[(version - 1) % MARKS.length] : undefined);
