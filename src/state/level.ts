// The level of detail of playback. It is stored in `?level=`, so it survives a reload.

export const LEVELS = ['story', 'requests', 'messages'] as const;
export type Level = (typeof LEVELS)[number];

const PARAMETER = 'level';

export function levelFromAddress(): Level {
  const asked = new URLSearchParams(globalThis.location?.search).get(PARAMETER);
  return LEVELS.find((level) => level === asked) ?? 'story';
}

export function rememberLevel(level: Level): void {
  const address = new URL(globalThis.location.href);
  if (level === 'story') address.searchParams.delete(PARAMETER);
  else address.searchParams.set(PARAMETER, level);
  globalThis.history.replaceState(globalThis.history.state, '', address);
}
