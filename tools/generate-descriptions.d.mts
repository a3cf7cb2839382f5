/** Writes the descriptions for `kubectl explain`, unless they are current. */
export function generateDescriptions(): void;
