// Tells by a setting's name what its value is.

/** Turns `spring.datasource.dbPassword` into `spring datasource db password`. */
const wordsOf = (name: string): string =>
  name
    .replaceAll(/(?<=[a-z\d])(?=[A-Z])/g, ' ')
    .toLowerCase()
    .replaceAll(/[^\p{L}]+/gu, ' ')
    .trim();

const PASSWORD = /passw(?:or)?d|passphrase|(?:require|db|pg)pass|masterauth|apikey|token$|密码|(?:^| )(?:pass|pwd?|token|salt|pin)(?: |$)/;
/** The value of `secret: shop-tls` is a name, and that of `JWT_SECRET` is not. */
const PASSWORD_OR_NAME = /(?:secrets?|credentials?)(?: |$)|(?:^| )auth(?:orization)?$| keys?(?: |$)|(?:access|secret|private)key/;
/** Matches `PASSWORD_FILE`, `secretName`, `TOKEN_TTL` and `topologyKey`. */
const ABOUT_A_PASSWORD = new RegExp(
  ' (?:file|path|dir|name|namespace|ref|ttl|length|size|type|method|mode|policy|enabled|required|header|prefix|algorithm|encoder|' +
    'encryption|expir\\w*|ms|seconds|minutes|hours|days|timeout|stdin|plugin|provider|issuer|class|serializer|usages?|host|port|service|server|endpoint|ur[il])$|' +
    '(?:topology|label|partition|routing|sort|public) keys?$|^(?:existing|image pull) ',
);
const ADDRESS = /host|port$|user|login$|name$|database|db$|ur[il]s?$|addr|dsn|conn|server|endpoint|broker|profile|email|dir$|path$/;
/** The path of such an address is a credential. */
const SECRET_ADDRESS = /web ?hook|dsn$/;

/** Only the last part of a dotted name counts, or its last two if that is `key`, as in `api.key`. */
const ownWordsOf = (name: string): string => wordsOf(/[^.]*(?:\.key)?$/i.exec(name)?.[0] ?? name);

/** Returns `password` for `DB_PASSWORD`, `unknown` for `API_KEY`, and undefined for a setting that holds no secret value. */
export function secretKindOf(name: string): 'password' | 'unknown' | undefined {
  const words = ownWordsOf(name);
  if (ABOUT_A_PASSWORD.test(words)) return undefined;
  if (PASSWORD.test(words)) return 'password';
  return PASSWORD_OR_NAME.test(words) ? 'unknown' : undefined;
}

/** Whether a setting says where a call goes, or as which user. */
export const isAddressName = (name: string): boolean => ADDRESS.test(ownWordsOf(name));

export const isSecretAddressName = (name: string): boolean => SECRET_ADDRESS.test(ownWordsOf(name));
