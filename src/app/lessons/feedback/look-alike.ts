// A student who has typed `-q0-` for `-qO-` cannot see the difference when both are quoted, so the characters are named.

const GROUPS = [
  ['0', 'O', 'o'],
  ['1', 'I', 'l'],
] as const;

type Character = (typeof GROUPS)[number][number];

/** Returns the one pair of characters in which two words differ, if they look alike. */
export function findLookAlike(typed: string, meant: string): { readonly typed: Character; readonly meant: Character } | undefined {
  const [index, ...others] = typed.split('').flatMap((character, at) => (character === meant[at] ? [] : at));
  if (index === undefined || others.length > 0 || typed.length !== meant.length) return undefined;

  for (const group of GROUPS) {
    const [wrong, right] = [typed, meant].map((word) => group.find((character) => character === word[index]));
    if (wrong && right) return { typed: wrong, meant: right };
  }
  return undefined;
}
