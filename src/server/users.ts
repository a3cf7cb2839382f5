// Parses the command-line options that define the users of a served cluster.
import type { CertificateUser } from './pki.ts';
import type { WorldServerOptions } from './world-server.ts';

/** A command-line error. Only its message is shown. */
export class UsageError extends Error {}

export interface TokenOf {
  readonly token: string;
  readonly person: CertificateUser;
  readonly uid: string;
}

/** Parses a user and its groups, such as `anna=dev,ops`. */
export function parseUser(text: string, option: string): CertificateUser {
  const [name = '', groups = ''] = text.split('=', 2);
  if (name === '') throw new UsageError(`--${option} ${text}: expected NAME[=GROUP,...]`);
  return { name, groups: groups.split(',').filter((group) => group !== '') };
}

/** Parses tokens with their users, such as `secret=anna=dev,ops`. A further `=` adds the user's UID. */
export function readTokens(texts: readonly string[]): readonly TokenOf[] {
  return texts.map((text) => {
    const equals = text.indexOf('=');
    if (equals <= 0) throw new UsageError(`--token ${text}: expected TOKEN=NAME[=GROUP,...]`);
    const [name = '', groups = '', uid = ''] = text.slice(equals + 1).split('=');
    return { token: text.slice(0, equals), person: parseUser(`${name}=${groups}`, 'token'), uid };
  });
}

/** Parses a --token-auth-file. Each line has a token, a name, a UID, and the groups as one field (models apiserver's tokenfile). */
export function readTokenFile(text: string): readonly TokenOf[] {
  return text.split(/\r?\n/).flatMap((line, index) => {
    const [token = '', name = '', uid, groups = ''] = csvFields(line);
    if (line !== '' && uid === undefined)
      throw new UsageError(`token-auth-file, line ${index + 1}: expected at least a token, a user name and a user UID`);
    return token === '' ? [] : [{ token, person: { name, groups: groups.split(',').filter((group) => group !== '') }, uid: uid ?? '' }];
  });
}

function csvFields(line: string): readonly string[] {
  const fields = `,${line}`.matchAll(/,(?:"((?:[^"]|"")*)"|([^,]*))/g);
  return Array.from(fields, ([, quoted, plain]) => quoted?.replaceAll('""', '"') ?? plain ?? '');
}

/** Builds the API server's map of users by token. */
export function tokenUsers(tokens: readonly TokenOf[]): NonNullable<WorldServerOptions['tokens']> {
  return Object.fromEntries(
    tokens.map(({ token, person: { name, groups }, uid }) => [token, { user: name, groups, ...(uid !== '' && { uid }) }]),
  );
}
