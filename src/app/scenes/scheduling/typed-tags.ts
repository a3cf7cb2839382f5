// Reads a label or a taint that a user has typed, and names the part that Kubernetes would refuse.
import type { Tag } from './node-edits.ts';

export interface TagMistake {
  readonly code: 'notation' | 'key' | 'prefix' | 'value' | 'length' | 'effect';
  readonly part: string;
}

const NAME = /^[A-Za-z\d](?:[\w.-]*[A-Za-z\d])?$/;
const PREFIX_PART = /^[a-z\d](?:[a-z\d-]*[a-z\d])?$/;
const EFFECTS: readonly string[] = ['NoSchedule', 'PreferNoSchedule', 'NoExecute'];
const NAME_LENGTH_MAX = 63;
const PREFIX_LENGTH_MAX = 253;

interface TypedTag {
  /** As kubectl writes it. A taint without an effect gets NoSchedule. */
  readonly text: string;
  readonly mistake?: TagMistake;
}

/** Splits a text at the first occurrence of a character. */
function splitAt(text: string, separator: string): readonly [string, string | undefined] {
  const at = text.indexOf(separator);
  return at < 0 ? [text, undefined] : [text.slice(0, at), text.slice(at + 1)];
}

function mistakeIn(tag: Tag, text: string): TagMistake | undefined {
  const [pair, effect] = tag === 'taints' ? splitAt(text, ':') : [text, undefined];
  const [key, value] = splitAt(pair, '=');
  if (key === '' || (value === undefined && tag === 'labels')) return { code: 'notation', part: text };

  const [first, second] = splitAt(key, '/');
  const [prefix, name] = second === undefined ? [undefined, first] : [first, second];
  const isPrefix = (each: string): boolean => each.length <= PREFIX_LENGTH_MAX && each.split('.').every((part) => PREFIX_PART.test(part));
  if (prefix !== undefined && !isPrefix(prefix)) return { code: 'prefix', part: prefix };

  const long = [name, value ?? ''].find((each) => each.length > NAME_LENGTH_MAX);
  if (long !== undefined) return { code: 'length', part: long };
  if (!NAME.test(name)) return { code: 'key', part: key };
  if (value && !NAME.test(value)) return { code: 'value', part: value };
  return effect === undefined || EFFECTS.includes(effect) ? undefined : { code: 'effect', part: effect };
}

export function readTypedTag(tag: Tag, typed: string): TypedTag {
  const withEffect = typed.trim() + (tag === 'taints' && !typed.includes(':') ? ':NoSchedule' : '');
  // kubectl writes a taint without a value as `key:effect`.
  const text = tag === 'taints' ? withEffect.replace(/^([^=]+)=:/, '$1:') : withEffect;
  const mistake = mistakeIn(tag, text);
  return mistake ? { text, mistake } : { text };
}
