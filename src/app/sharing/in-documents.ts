// Finds the secret values in manifests and in files of settings.
import { decodeBytes } from '#lib/base/base64.ts';
import { hasKeyName } from '#lib/base/binary-file.ts';
import { isObject } from '#lib/base/is-object.ts';
import { isEnvFile } from '#app/project/images/file-kinds.ts';
import { type SettingReaders, inAddress, inLogin, inNamedValue, inPem, inQuotes, inSecretValue, inText, inWords } from './in-text.ts';
import { secretKindOf } from './setting-names.ts';
import { type Hide, fromBase64, isReadable, toBase64 } from './stand-ins.ts';
import { mapYaml } from './yaml-values.ts';

/** `secret` is inside a Secret, and `base64` inside its `data`. */
type Scope = 'open' | 'secret' | 'base64';

interface Place {
  readonly path: readonly string[];
  readonly scope: Scope;
  /** The paths of the values that a chart puts into a Secret, such as `mail.login`. */
  readonly secretPaths: readonly string[];
}

const OPEN_FIELDS_OF_SECRET = new Set(['apiVersion', 'kind', 'metadata', 'type', 'immutable']);
const NAME_FIELDS = new Set(['name', 'namespace', 'image', 'serviceName', 'secretName', 'repository']);
/** Below these, `key` names an entry or a label. */
const HAS_KEY_NAME = /^(?:spec|data|items)$|ref$|selector$|secret|tolerations|taints|affinity|topology/i;
const LABEL_FIELDS = new Set(['labels', 'matchLabels', 'selector', 'nodeSelector', 'commonLabels']);
const STRUCTURED_FILE = /\.(?:ya?ml|json)$|^(?:patch|patches|patchesStrategicMerge|kubeconfig)$/i;
const SETTINGS_FILE = /\.(?:properties|ini|cnf|cfg|toml)$/i;
/** A server or a shell reads these, so they cannot be replaced as a whole. */
const PROGRAM_FILE = /\.(?:conf|sh|sql|html?|xml|template)$/i;
const SETTING_LINE = /^(\s*(?:export )?["']?([\w.-]+)["']?[ \t]*[:=])(.*)$/s;
const SECRET_KIND = /kind["']?\s*[:：]\s*["']?Secret\b|stringData/i;

const isStructured = (name: string, text: string): boolean => STRUCTURED_FILE.test(name) || /^\s*(?:\{\s*"|\[\s*\{|apiVersion:)/.test(text);

/** Hides the values of a file of `NAME=value` lines. Of a secret file, comments and other lines are not kept. */
export function inSettingsFile(text: string, isSecret: boolean, hide: Hide): string {
  return text.replaceAll(/.+/g, (line) => {
    const [, start, name = '', value = ''] = SETTING_LINE.exec(line) ?? [];
    if (start !== undefined) return start + inQuotes(value, (inner) => (isSecret ? inSecret : inSetting)(name, inner, hide));
    if (!isSecret) return inText(line, hide);
    return /^\s*(?:\[[\w .-]*\]|[A-Z_][A-Z\d_]{0,40})?\s*$/.test(line) ? line : hide(line, 'comment', '');
  });
}

/** Hides a value of a Secret, which may be a whole file. */
export function inSecret(key: string, value: string, hide: Hide): string {
  if (!isReadable(value)) return hide(value, 'password', key);

  const isLogin = key === 'auth' && decodeBytes(value).ok && /^[^:\n]*:.*$/.test(fromBase64(value)) && isReadable(fromBase64(value));
  if (isLogin) return inLogin(value, hide);

  const place: Place = { path: [], scope: 'secret', secretPaths: [] };
  const structured = isStructured(key, value)
    ? mapYaml(
        value,
        (tree) => inTree(tree, place, hide),
        (comments) => hide(comments, 'comment', key),
      )
    : undefined;
  if (structured !== undefined) return structured;

  const blocks = value.match(/-----BEGIN [^]*?-----END [A-Z\d ]+-----\s*/g);
  const hiddenBlocks = blocks && inPem(blocks.join(''), /./, key, hide);
  if (hiddenBlocks) return hiddenBlocks === blocks.join('') ? value : hiddenBlocks;

  const hasSettings = isEnvFile(key) || SETTINGS_FILE.test(key) || /^(?:[\w.-]+=[^=\n].*\n+)+[\w.-]+=[^=\n].*\s*$/.test(value);
  if (hasSettings && /^\s*[\w. -]+[:=]/m.test(value)) return inSettingsFile(value, true, hide);

  const isProgram = PROGRAM_FILE.test(key) && /\S\s+\S/.test(value);
  if (!isProgram) return value.trim().includes('\n') ? hide(value, 'password', key) : inSecretValue(key, value, hide);

  const unusualWords = /(?<![\w$-])(?=[\w-]*(?:\d|[A-Z]-|-[A-Z]))[\w-]{8,}/g;
  return inText(value, hide, key).replaceAll(unusualWords, (word) => inAddress(word, key, hide));
}

/** Hides the secret values in a setting outside a Secret, which may be a whole file. */
export function inSetting(name: string, value: string, hide: Hide): string {
  if (hasKeyName(name) && /\n|\P{ASCII}/u.test(value)) return inSecret(name, value, hide);
  if (!isReadable(value) || /\.(?:html?|css|svg)$/i.test(name)) return value;

  const isFile = value.trim().includes('\n') || isStructured('', value);
  if (isFile) return secretKindOf(name) && !name.includes('.') ? inSecret(name, value, hide) : inDocument(name, value, hide);
  return inNamedValue(name, value, hide) ?? hide(inText(value, hide, name), 'plain', name);
}

/** A value that is not base64 gets a stand-in that is not either, and one that only happens to be, such as `password`, likewise. */
function inBase64(key: string, encoded: string, hide: Hide): string {
  const isValid = decodeBytes(encoded).ok;
  const value = isValid ? fromBase64(encoded) : encoded;
  if (isValid && isReadable(value)) {
    const hidden = inSecret(key, value, hide);
    return hidden === value ? encoded : toBase64(hidden);
  }

  const standIn = hide(encoded, 'password', key);
  if (standIn === encoded) return encoded;
  return isValid
    ? standIn.trim().padEnd(Math.ceil(standIn.trim().length / 4) * 4, 'x')
    : standIn.replace(/(?<=stand)(?=in)|(?<=^99)/i, '-');
}

/** A chart's value is secret if a template puts it into a Secret, or if it is listed under a key such as `secrets`. */
function inChartValue(path: readonly string[], value: string, secretPaths: readonly string[], hide: Hide): string {
  const [key = '', parent = ''] = path.toReversed();
  const isInSecret = secretPaths.some((each) => `${path.join('.')}.`.startsWith(`${each}.`));
  const isListed = path[0] !== 'spec' && /^secret(?:s|Env|Data)?$/.test(parent) && !/name$/i.test(key);
  return (isInSecret || isListed ? inSecret : inSetting)(key, value, hide);
}

/** The readers for a command's arguments, which also know files and charts. */
export const readersFor = (secretPaths: readonly string[]): SettingReaders => ({
  inSetting,
  inSecret,
  inJson: (text, isSecret, hide) => {
    const asSecret = (tree: unknown): unknown => inFields(tree, { path: [], scope: 'open', secretPaths }, hide, isSecret);
    return mapYaml(text, asSecret, (comment) => comment) ?? inLooseYaml(text, hide);
  },
  inChartValue: (path, value, hide) => inChartValue(path.split('.'), value, secretPaths, hide),
});

function inString(value: string, { path, scope, secretPaths }: Place, hide: Hide): string {
  const [key = '', parent = ''] = path.toReversed();
  if (scope === 'base64') return inBase64(key, value, hide);
  if (scope === 'secret') return inSecret(key, value, hide);

  if (key === 'literals') {
    const read = path.includes('secretGenerator') ? inSecret : inSetting;
    return value.replace(
      /^([^=]*)=(.*)$/s,
      (_, name: string, text: string) => `${name}=${inQuotes(text, (inner) => read(name, inner, hide))}`,
    );
  }
  if (path[0] === 'secretGenerator' || LABEL_FIELDS.has(parent)) return hide(value, 'name', key);
  const isEncodedKey = parent === 'binaryData' ? hasKeyName(key) : key.endsWith('-data') && secretKindOf(key) !== undefined;
  if (isEncodedKey) return inBase64(key, value, hide);

  if (key === 'key' && !path.some((each) => HAS_KEY_NAME.test(each))) return inSecret(key, value, hide);

  const isName = parent !== 'data' && (key === 'key' || NAME_FIELDS.has(key));
  return isName ? hide(value, 'name', key) : inChartValue(path, value, secretPaths, hide);
}

/** Reads an entry of `env`, or an operation of a JSON patch. Returns undefined for another object. */
function inPair(entry: Readonly<Record<string, unknown>>, place: Place, hide: Hide, isOfSecret: boolean): unknown {
  const { name, op, path, value } = entry;
  if (typeof name === 'string' && typeof value === 'string' && place.scope === 'open') {
    const isSecret = place.secretPaths.includes(place.path.join('.'));
    return { ...entry, name: hide(name, 'name', name), value: (isSecret ? inSecret : inSetting)(name, value, hide) };
  }
  if (typeof op !== 'string' || typeof path !== 'string' || value === undefined) return undefined;

  const fields = path.split('/').slice(1);
  const isEncoded = typeof value === 'string' && decodeBytes(value).ok && isReadable(fromBase64(value));
  const scope = fields[0] === 'stringData' ? 'secret' : fields[0] === 'data' && (isOfSecret || isEncoded) ? 'base64' : 'open';
  return { ...entry, value: inTree(value, { ...place, path: fields, scope }, hide) };
}

function inFields(tree: unknown, place: Place, hide: Hide, isSecret: boolean): unknown {
  if (Array.isArray(tree)) return tree.map((item) => inFields(item, place, hide, isSecret));
  if (!isObject(tree)) return inTree(tree, place, hide);

  const scopeOf = (key: string): Scope => {
    if (place.scope !== 'open' || !isSecret || OPEN_FIELDS_OF_SECRET.has(key)) return key === 'stringData' ? 'secret' : place.scope;
    return key === 'data' ? 'base64' : 'secret';
  };
  const inField = (key: string, value: unknown): unknown => {
    const isPatchOfSecret = key === 'patch' && isObject(tree['target']) && tree['target']['kind'] === 'Secret';
    if (isPatchOfSecret && typeof value === 'string') return readersFor([]).inJson?.(value, true, hide);

    const isCommand = (key === 'command' || key === 'args') && Array.isArray(value) && value.every((word) => typeof word === 'string');
    if (!isCommand || scopeOf(key) !== 'open')
      return inTree(value, { ...place, path: [...place.path, hide(key, 'name', key)], scope: scopeOf(key) }, hide);

    const before = key === 'args' ? [tree['command'] ?? []].flat().map(String) : [];
    return inWords([...before, ...value], hide, readersFor([])).slice(before.length);
  };
  return inPair(tree, place, hide, isSecret) ?? Object.fromEntries(Object.entries(tree).map(([key, value]) => [key, inField(key, value)]));
}

function inTree(tree: unknown, place: Place, hide: Hide): unknown {
  if (typeof tree === 'string') return inString(tree, place, hide);
  if (Array.isArray(tree)) return tree.map((item) => inTree(item, place, hide));
  if (!isObject(tree)) return tree;

  // A reference to a Secret has its kind too, and no data.
  const isSecret = String(tree['kind']).toLowerCase() === 'secret' && ('metadata' in tree || 'data' in tree);
  return inFields(tree, place, hide, isSecret);
}

/** Hides the secret values of an API object, or of any other data. */
export const inData = <T>(data: T, hide: Hide): T => inTree(data, { path: [], scope: 'open', secretPaths: [] }, hide) as T;

/** In a template, `{{ "walnut" | b64enc }}` and `{{ .Values.password | default "walnut" }}` have a value. */
function inAction(key: string, action: string, hide: Hide): string {
  const literals = /(?<=(?:\{\{-?|default|b64enc) ?\(?")[^"]+(?=")/g;
  return action.replaceAll(literals, (value) => inSecretValue(key, value, hide));
}

/** Reads the lines below a Secret's `data` without a parser. They may be indented wrongly, or be comments. */
function inSecretLines(text: string, hide: Hide, readAtStart?: typeof inSecret): string {
  let read = readAtStart;
  let key = '';
  const inValue = (value: string): string =>
    value.includes('{{') ? inAction(key, value, hide) : inQuotes(value, (inner) => (read ?? inSetting)(key, inner, hide));

  return text.replaceAll(/.+/g, (line) => {
    const [, start = '', name, value = ''] = /^([\s#]*(?:["']?([\w.-]+)["']?\s*[:：=])?)(.*?)(?=\s+#.*|[\s,]*$)/.exec(line) ?? [];
    const rest = line.slice(start.length + value.length);
    key = name ?? key;

    if (/^(?:string)?data$/i.test(name ?? '')) {
      read = name === 'data' ? inBase64 : inSecret;
      const flowPairs = /([\w.-]+)(["']?: *)("[^"]*"|'[^']*'|[^\s,{}]+)/g;
      return (
        start + value.replaceAll(flowPairs, (_, own: string, colon: string, each: string) => (key = own) + colon + inValue(each)) + rest
      );
    }
    const endsData = /^[ #]{0,2}\S/.test(line) && (OPEN_FIELDS_OF_SECRET.has(name ?? '') || /^(?:EO[FT]|END|YAML)$/.test(line));
    if (endsData) read = undefined;

    const isSentence = start.includes('#') && (name === undefined || /\S\s|^\/\//.test(value));
    if (!read || isSentence || /^\s*[|>][+-]?$|^\s*-----/.test(value)) return line;
    return start + (name === undefined && !value.includes('{{') ? hide(value, 'unknown', key) : inValue(value)) + rest;
  });
}

/** Finds a variable by the `name` before its `value`, however the two are indented. */
function inVariables(text: string, hide: Hide): string {
  const variables =
    /(name["']?:[ \t]*["']?([\w.-]+)["']?[\s,#]+["']?value["']?:[ \t]*)("(?:[^"\\\n]|\\.)*"|'[^'\n]*'|\{\{.*\}\}|[^\s,}]+)/g;
  return text.replaceAll(variables, (whole, start: string, name: string, value: string) => {
    if (!secretKindOf(name) || /^[&*]/.test(value)) return whole;
    return (
      start + (value.includes('{{') ? inAction(name, value, hide) : inQuotes(value, (inner) => inNamedValue(name, inner, hide) ?? inner))
    );
  });
}

/** Reads YAML that no parser accepts: a file with a mistake, a chart's template, a comment, or a script with a manifest in it. */
export function inLooseYaml(text: string, hide: Hide): string {
  const documents = inPem(inVariables(text, hide), /PRIVATE KEY/, 'PRIVATE KEY', hide).split(/^(?=[ #]*---(?!-)|.*<<)/m);
  return inText(documents.map((each) => (SECRET_KIND.test(each) ? inSecretLines(each, hide) : each)).join(''), hide);
}

/** A comment often repeats a password, as in `password: d2FsbnV0 # walnut`. */
function inComments(comments: string, isInSecret: boolean, hide: Hide): string {
  const text = inLooseYaml(isInSecret ? inSecretLines(comments, hide, inSecret) : comments, hide);
  return text.replaceAll(/[^\s#"'():|]+/g, (word) => hide(word, 'plain', ''));
}

/** Hides the secret values of a file that is not itself secret. */
export function inDocument(name: string, text: string, hide: Hide, secretPaths: readonly string[] = []): string {
  if (!isReadable(text) || /\.(?:html?|css|svg|tgz)$/i.test(name)) return text;
  if (isEnvFile(name) || SETTINGS_FILE.test(name)) return inSettingsFile(text, false, hide);

  const isTemplate = /(?:^|\/)templates\//.test(name) && text.includes('{{');
  if (isTemplate || !(isStructured(name, text) || /^(?:apiVersion|kind):/m.test(text))) return inLooseYaml(text, hide);

  const inValues = (tree: unknown): unknown => {
    const isApiObject = isObject(tree) && 'apiVersion' in tree;
    return inTree(tree, { path: [], scope: 'open', secretPaths: isApiObject ? [] : secretPaths }, hide);
  };
  const hasSecret = SECRET_KIND.test(text);
  const parsed = mapYaml(text, inValues, (comments) => inComments(comments, hasSecret, hide));
  return parsed === undefined ? inLooseYaml(text, hide) : inVariables(parsed, hide);
}

/** Hides the secret values in the code of a Markdown text, and keeps its lines. */
export function inMarkdown(text: string, hide: Hide): string {
  const code = /^([ \t>]*(`{3,}(?!`)|~{3,}(?!~)).*\n)([^]*?)(?=^[ \t>]*\2|(?![^]))(.*)|`([^`\n]+)`|^(?: {4}|\t|\$ )(?:.*\\\r?\n)*.*/gm;
  return text.replaceAll(code, (whole, opening?: string, _fence?: string, block = '', closing = '', span?: string) => {
    if (span !== undefined) return `\`${hide(inText(span, hide), 'plain', '')}\``;
    if (opening === undefined) return inText(whole, hide);

    const parsed = inDocument('', String(block), hide);
    const hasSameLines = parsed.split('\n').length === String(block).split('\n').length;
    return opening + (hasSameLines ? parsed : inLooseYaml(String(block), hide)) + String(closing);
  });
}
