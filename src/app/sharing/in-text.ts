// Finds the secret values in a command and in text of no known format, such as a script or a server's configuration.
import { baseName } from '#lib/shell/paths.ts';
import { quote } from '#lib/shell/quote.ts';
import { isAddressName, isSecretAddressName, secretKindOf } from './setting-names.ts';
import { type Hide, fromBase64, isDistinctive, isReadable, toBase64 } from './stand-ins.ts';

const PEM_BLOCK = /(-----BEGIN ([A-Z\d ]+)-----)([^]*?)(?=-----END|$)/g;
const PEM_LINE_LENGTH = 20;
/** The user and the password of `postgres://shop:walnut@db`, and of Go's `shop:walnut@tcp(db)`. */
const USER_INFO = /(:\/\/[^\s:/@"']{0,200}:)([^\s"']{1,500})(?=@)|(\b\w{1,60}:)([^\s"'/]{1,200})(?=@tcp\()/g;
/** Each of these has the value in its second group. */
const PASSWORDS = [
  /(https?:\/\/)([^\s:/@"']{20,200})(?=@)/g,
  /(\b(?:requirepass|masterauth)[ \t]+["']?)([^\s"']+)/g,
  /(\b(?:IDENTIFIED (?:WITH \w+ )?BY|PASSWORD)[ \t]+')([^'\n]+)(?=')/gi,
  /(\bBearer )([\w.~+/=-]{8,})/g,
  /(<\w{0,30}password>)([^<\n]+)(?=<\/)/gi,
  // The tokens of GitHub, GitLab, Slack, Stripe and AWS, and a JSON Web Token
  /(^|[^\w-])((?:gh[pousr]_|github_pat_|glpat-|xox[abps]-|sk[-_]|AKIA|eyJ[\w-]{10,}\.)[\w.-]{16,})/g,
];
/** A name and what separates it from its value: `DB_PASSWORD=`, `"token": `, `ENV API_KEY ` or `add_header X-Token `. */
const NAME = /(?<![\w.-])(?:([\w.-]{1,80})["']?[ \t]*([:=])|(?:ENV|\w{0,20}_header) ([\w-]{1,80})( ))[ \t]*/g;
const QUOTED = /^(["'])((?:(?!\1)[^\\\n]|\\.)*)\1/;
const UNTIL_NEXT_PAIR = /^(?:[^\s"'`;&,\\]|[;&,](?![\w. -]{1,40}=|[\s"']|$))+/;
const LAST_OF_LINE = /^[^\s"'`]+?(?=[ \t]*(?:[,;}]?[ \t]*(?:#.*)?\r?$))|^[^\s"'`,}]+(?=,| ?\})/m;
/** `os.getenv("KEY")` and `settings[key]` are code, and `|` begins a block of YAML. */
const EXPRESSION = /^(?:[\w.]+[([](?:$|[\w.]*[)\]])|[|>][+-]?$)/;
const VARIABLE = /^(?:\$[({]|\{\{)/;
const PATH = /^(?:\/[a-z\d._-]+){2,}\/?$/;
const VALUE_LENGTH_MAX = 10_000;
const SHELL_WORD = /(?:'[^'\n]*'|"(?:[^"\\\n]|\\.)*"|\\.|[^\s'"\\])+/g;

/** The flags after which these programs take a password. */
const PASSWORD_FLAGS: readonly (readonly [program: RegExp, flag: string])[] = [
  [/^(?:redis|valkey)-cli$/, '-a'],
  [/^(?:login|mongo\w*|sshpass)$/, '-p'],
  [/^sqlcmd$/, '-P'],
];
const MYSQL_CLIENT = /^(?:mysql|mariadb)[\w-]*$/;

export const isAddress = (value: string): boolean =>
  /^(?:jdbc:)?[\w+:]+:\/\/\S+$|@tcp\(|^(?:[\w ]+=[^;\n]*;)+(?:[\w ]+=[^;\n]*)?$/.test(value.trim());

/** Hides the blocks whose type matches `types`. Each keeps its number of lines, and begins with the `M` of a well-formed key. */
export function inPem(text: string, types: RegExp, label: string, hide: Hide): string {
  return text.replaceAll(PEM_BLOCK, (block, begin: string, type: string, body: string) => {
    // In a string, the lines may be joined by `\n`.
    const parts = body.split(/(\s+|\\n)/);
    const isLine = (part: string, index: number): boolean => index % 2 === 0 && part !== '';
    const value = parts.filter(isLine).join('');
    const standIn = types.test(type) && !/^M(?:your)?standin/i.test(value) ? hide(value, 'password', label) : value;
    if (standIn === value) return block;

    const firstLine = `M${standIn}`.slice(0, PEM_LINE_LENGTH).padEnd(PEM_LINE_LENGTH, 'x');
    const first = parts.findIndex(isLine);
    return begin + parts.map((part, index) => (index === first ? firstLine : isLine(part, index) ? 'xxxx' : part)).join('');
  });
}

/** A password in a URL has its special characters escaped. */
function inEscaped(password: string, hide: Hide, label: string): string {
  const value = new URLSearchParams(`v=${password.replaceAll('+', '%2B').replaceAll('&', '%26')}`).get('v') ?? password;
  const standIn = hide(value, 'password', label);
  return standIn === value ? password : standIn;
}

/** Hides the words of an address that nothing else shows. Its scheme and the names of its parameters stay. */
export function inAddress(address: string, label: string, hide: Hide): string {
  const words = /\$\(\w+\)|\$\{\w+\}|[\w+:]+:\/\/|(?<=^|[?&;])[\w. ]+=|([\p{L}\p{N}_-]+)/gu;
  return inText(address, hide, label).replaceAll(words, (part, word?: string) => (word ? hide(word, 'word', label) : part));
}

/** Hides the value of a setting that is not in a Secret, if its name says that it is secret. Returns undefined for any other. */
export function inNamedValue(name: string, value: string, hide: Hide): string | undefined {
  const kind = secretKindOf(name);
  const isUrl = kind === 'password' ? /^[\w+]+:\/\//.test(value) : isAddress(value);
  if (isUrl) return kind === 'unknown' || isSecretAddressName(name) ? inAddress(value, name, hide) : undefined;
  if (!kind || VARIABLE.test(value) || PATH.test(value) || /^(?:Basic|Bearer) /.test(value)) return undefined;
  return value.includes('-----BEGIN') ? inPem(value, /./, name, hide) : hide(value, kind, name);
}

/** Hides a value of one line in a Secret. */
export function inSecretValue(key: string, value: string, hide: Hide): string {
  const kind = secretKindOf(key);
  if (kind === 'password') return hide(value, kind, key);
  if (/user|login|email/i.test(key) && isDistinctive(value.trim()) && !isAddress(value)) return hide(value, 'unknown', key);
  if (isAddress(value) || PATH.test(value) || (!kind && isAddressName(key))) return inAddress(value, key, hide);

  // The address of a Service may stand under any key.
  if (!kind && /^[a-z\d.-]+(?::\d+$|\.svc\b)/.test(value)) return inAddress(value, key, hide);
  return hide(value, kind ?? 'unknown', key);
}

/** Applies `change` to a value, or to what is between its quotes. */
export function inQuotes(value: string, change: (inner: string) => string): string {
  const [, before = '', mark = '', inner = '', after = ''] = /^(\s*)(["']?)(.*?)(\2\s*)$/s.exec(value) ?? [];
  return before + mark + change(inner) + after;
}

function inPairs(text: string, hide: Hide): string {
  let [result, done] = ['', 0];
  for (const { 0: start, index, 1: pairName, 2: separator, 3: spacedName } of text.matchAll(NAME)) {
    const [name, from] = [pairName ?? spacedName ?? '', index + start.length];
    if (index < done || !(secretKindOf(name) ?? isSecretAddressName(name))) continue;

    // After a colon, only a value that ends its line is one, because a sentence may also begin with `Password:`.
    const [line = ''] = text.slice(from, from + VALUE_LENGTH_MAX).split('\n', 1);
    const bare = (separator === '=' ? UNTIL_NEXT_PAIR : LAST_OF_LINE).exec(line)?.[0];
    const written = QUOTED.exec(line)?.[0] ?? bare ?? '';
    if (EXPRESSION.test(written) || /^(?:Basic|Bearer)$/.test(written)) continue;

    result += text.slice(done, from) + inQuotes(written, (value) => inNamedValue(name, value, hide) ?? value);
    done = from + written.length;
  }
  return result + text.slice(done);
}

/** Changes the value of `NAME=value`. Returns undefined for another word. */
function inAssignment(word: string, change: (name: string, value: string) => string): string | undefined {
  const [, name, value = ''] = /^([\w.[\]-]+)=(.*)$/s.exec(word) ?? [];
  return name === undefined ? undefined : `${name}=${change(name, value)}`;
}

/** Finds the secret values in settings, and in the documents that a command's arguments may be. */
export interface SettingReaders {
  readonly inSetting: (name: string, value: string, hide: Hide) => string;
  readonly inSecret: (key: string, value: string, hide: Hide) => string;
  /** Reads a patch, or a value that Helm's `--set` gives. */
  readonly inJson?: (text: string, isSecret: boolean, hide: Hide) => string;
  readonly inChartValue?: (path: string, value: string, hide: Hide) => string;
}

const PLAIN_READERS: SettingReaders = {
  inSetting: (name, value, hide) => inNamedValue(name, value, hide) ?? hide(inPlainText(value, hide, name), 'plain', name),
  inSecret: inSecretValue,
};

/** Facts about a whole command that decide how its flags are read. */
interface CommandFacts {
  readonly isOfSecret: boolean;
  readonly isCurl: boolean;
  readonly isMysql: boolean;
  readonly passwordFlags: readonly string[];
}

function factsOf(words: readonly string[]): CommandFacts {
  const programs = [...new Set(words.map(baseName))];
  const has = (program: RegExp): boolean => programs.some((each) => program.test(each));
  return {
    isOfSecret: words.some((word) => /^secrets?(?:\/|$)/.test(word)),
    isCurl: has(/^curl$/),
    isMysql: has(MYSQL_CLIENT),
    passwordFlags: PASSWORD_FLAGS.flatMap(([program, flag]) => (has(program) ? flag : [])),
  };
}

/** Returns undefined if the flag says nothing about its value. */
function inFlagValue(flag: string, value: string, facts: CommandFacts, hide: Hide, readers: SettingReaders): string | undefined {
  const { inSetting, inSecret, inJson, inChartValue = inSetting } = readers;
  const inPair = (pair: string, read: SettingReaders['inSetting']): string =>
    inAssignment(pair, (name, text) => read(name, text, hide)) ?? pair;

  if (flag === '--from-literal' && !facts.isOfSecret) return inPair(value, inSetting);
  if (flag === '--from-literal') {
    // A key may be invalid or missing.
    const [, start = '', key = flag, text = ''] = /^(([^=]*)=)?(.*)$/s.exec(value) ?? [];
    return start + inSecret(key, text, hide);
  }
  if (/^--set(?:-string|-literal|-json)?$/.test(flag)) {
    const pairs = value.split(/,(?=[\w.[\]-]+=)/);
    return pairs.map((pair) => inPair(pair, inChartValue)).join();
  }
  if (/^--docker-(?:username|email)$/.test(flag)) return inAddress(value, flag, hide);
  if (inJson && /^\s*[[{]|^(?:stringD|d)ata:/.test(value)) return inJson(value, facts.isOfSecret, hide);
  if (facts.isCurl && /^(?:-u|--user)$/.test(flag)) return value.replace(/(?<=:).+/, (password) => hide(password, 'password', flag));

  // `docker run -p 27017:27017 mongo` publishes a port, and `--secret id=key,src=key.txt` names a file.
  if (facts.passwordFlags.includes(flag) && !/^[\d.]+:\d|^\//.test(value)) return hide(value, 'password', flag);
  return flag.startsWith('--') && !/^(?:-|id=|type=)/.test(value) ? inNamedValue(flag.slice(2), value, hide) : undefined;
}

/** `before` has the two words before this one. */
function inWord(word: string, before: readonly string[], facts: CommandFacts, hide: Hide, readers: SettingReaders): string {
  const [, flag, attached = ''] = /^(--?[\w.-]+)=(.*)$/s.exec(word) ?? [];
  if (flag !== undefined) return `${flag}=${inFlagValue(flag, attached, facts, hide, readers) ?? inOperand(attached, hide, readers)}`;
  if (facts.isMysql && /^-p(?![\d.]+:\d)./.test(word)) return `-p${hide(word.slice(2), 'password', '-p')}`;

  const previous = before.at(-1) ?? '';
  const ofFlag = /^--?[\w.-]+$/.test(previous) ? inFlagValue(previous, word, facts, hide, readers) : undefined;
  const hidden = ofFlag ?? inOperand(word, hide, readers);
  return before.some((each) => /^(?:echo|printf|grep)$/.test(each)) ? hide(hidden, 'plain', '') : hidden;
}

function inOperand(word: string, hide: Hide, { inSetting }: SettingReaders): string {
  // `PGPASSWORD=walnut psql -h db` is a script, and not one value with spaces.
  const isSetting = !isAddress(word) && !/ (?:-\w|&&|psql\b|mysql\b)/.test(word);
  const ofSetting = isSetting ? inAssignment(word, (name, value) => inSetting(name, value, hide)) : undefined;
  return ofSetting ?? (/\s/.test(word) ? inText(word, hide) : inPlainText(word, hide, ''));
}

/** Hides the secret values among the words of a command. */
export function inWords(words: readonly string[], hide: Hide, readers = PLAIN_READERS): readonly string[] {
  const facts = factsOf(words);
  return words.map((word, index) => inWord(word, words.slice(Math.max(0, index - 2), index), facts, hide, readers));
}

const unquoted = (written: string): string =>
  written.replaceAll(/'([^']*)'|"((?:[^"\\]|\\.)*)"|\\(.)/g, (_, single?: string, double?: string, escaped?: string) => {
    return single ?? double?.replaceAll(/\\(["\\$`])/g, '$1') ?? escaped ?? '';
  });

/** Writes a changed word as the old one was written: `--password='a b'` keeps its quotes. */
function requoted(written: string, before: string, after: string): string {
  let [start, end] = [0, 0];
  while (start < before.length && before[start] === after[start]) start++;
  while (end < Math.min(before.length, after.length) - start && before.at(-1 - end) === after.at(-1 - end)) end++;

  const at = written.lastIndexOf(before.slice(start, before.length - end));
  const edited = written.slice(0, at) + after.slice(start, after.length - end) + written.slice(at + before.length - end - start);
  return at >= 0 && unquoted(edited) === after ? edited : quote(after);
}

/** Reads each line that has a flag as a command. A backslash continues it. */
function inCommands(text: string, hide: Hide): string {
  return text.replaceAll(/(?:.*\\\r?\n)*.*/g, (line) => {
    if (!/\s--?[a-z]|\| *base64/i.test(line)) return line;

    const words = (line.match(SHELL_WORD) ?? []).map(unquoted);
    const hidden = inWords(words, hide);
    let index = -1;
    return line.replaceAll(SHELL_WORD, (written) => {
      const [before = '', after = ''] = [words[++index], hidden[index]];
      return before === after ? written : requoted(written, before, after);
    });
  });
}

function inPlainText(given: string, hide: Hide, label: string): string {
  let text = inPem(given, /PRIVATE KEY/, label || 'PRIVATE KEY', hide);
  text = text.replaceAll(USER_INFO, (_, url?: string, inUrl?: string, go?: string, inGo?: string) =>
    url === undefined ? `${go}${hide(inGo ?? '', 'password', label || 'URL')}` : url + inEscaped(inUrl ?? '', hide, label || 'URL'),
  );
  text = text.replaceAll(/(?<=\bBasic )[A-Za-z\d+/]{8,}={0,2}/g, (encoded) => inLogin(encoded, hide));
  for (const pattern of PASSWORDS)
    text = text.replaceAll(pattern, (_, start: string, value: string) => start + hide(value, 'password', label || start.trim() || 'token'));
  return inPairs(text, hide);
}

/** Hides `user:password` in base64, as a registry's login and HTTP's basic authentication have it. */
export function inLogin(encoded: string, hide: Hide): string {
  const login = fromBase64(encoded);
  const [, user, password = ''] = (isReadable(login) ? /^([^:]*):(.*)$/s.exec(login) : undefined) ?? [];
  if (user === undefined) return encoded;

  const hidden = `${inAddress(user, 'auth', hide)}:${hide(password, 'password', 'auth')}`;
  return hidden === login ? encoded : toBase64(hidden);
}

/** Hides the secret values in a text, and keeps its lines. `label` names the text for the user. */
export const inText = (text: string, hide: Hide, label = ''): string => inPlainText(inCommands(text, hide), hide, label);
