// Remedies for rejections whose message only says what is wrong.
import i18next from 'i18next';

type Remedy = 'stopped' | 'immutable' | 'namespace' | 'unknownField' | 'asText' | 'asNumber' | 'name';

const remedies: readonly (readonly [RegExp, Remedy])[] = [
  [/connection to the server \S+ was refused|(?:from server for|error when \w+).*: unexpected EOF$/, 'stopped'],
  [/field is immutable/, 'immutable'],
  [/namespaces "(.+?)" not found/, 'namespace'],
  [/unknown field "(.+?)"/, 'unknownField'],
  [/cannot unmarshal (?:bool|number) into Go struct field .* of type string/, 'asText'],
  [/unrecognized type: int|cannot unmarshal string into Go struct field .* of type int/, 'asNumber'],
  [/resource name may not be empty/, 'name'],
];

/** Returns a translated remedy, or undefined if the message already has one or none is known. */
export function remedyFor(errorMessage: string): string | undefined {
  for (const [pattern, remedy] of remedies) {
    const match = pattern.exec(errorMessage);
    if (match) return i18next.t(`remedy.${remedy}`, { ns: 'advice', what: match[1] });
  }
  return undefined;
}
