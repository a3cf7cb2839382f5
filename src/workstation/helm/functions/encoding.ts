// Template functions that encode, decode and hash.
import { sha1 } from '@noble/hashes/legacy.js';
import { sha256 } from '@noble/hashes/sha2.js';
import { bytesToHex } from '@noble/hashes/utils.js';
import { decodeBytes } from '#lib/base/base64.ts';
import { bytesOfText } from '#lib/base/byte-text.ts';
import { parseGoJson, plainJson } from '#lib/go/json.ts';
import { isList, isMap } from '#lib/go/template/data.ts';
import type { TemplateFunction, TemplateFunctions, Value } from '#lib/go/template/data.ts';
import { fromBase64, fromJson, readYaml, toBase64, toJsonText, toYaml, unmarshalError } from '../encodings.ts';
import { HelmError } from '../errors.ts';
import type { Json } from '#lib/base/json.ts';
import { fixed } from './define.ts';

function readJson(text: string): Json {
  const parsed = parseGoJson(text);
  if (!parsed.ok) throw new HelmError(parsed.message);
  return plainJson(parsed.document.value);
}

/** A text that cannot be decoded is no error: the result holds the message. */
function decoder(read: (text: string, context: string) => Json, shape: 'map' | 'list'): TemplateFunction {
  function decode(text: string): Value {
    const json = read(text, '') ?? (shape === 'map' ? {} : []);
    const value = fromJson(json);
    if (shape === 'map' ? isMap(value) : isList(value)) return value;
    throw unmarshalError('', json, `value of type ${shape === 'map' ? 'map[string]' : '[]'}interface {}`);
  }

  return fixed(['string'], (text) => {
    try {
      return decode(text);
    } catch (error) {
      if (!(error instanceof HelmError)) throw error;
      return shape === 'map' ? { Error: error.message } : [error.message];
    }
  });
}

function decodeBase64(text: string): string {
  const outcome = decodeBytes(text);
  return outcome.ok ? fromBase64(outcome.text) : `illegal base64 data at input byte ${outcome.offset}`;
}

export const sha256sum = (text: string): string => bytesToHex(sha256(bytesOfText(text)));

export const ENCODING_FUNCTIONS: TemplateFunctions = {
  toYaml: fixed(['any'], toYaml),
  toJson: fixed(['any'], (value) => toJsonText(value)),
  toRawJson: fixed(['any'], (value) => toJsonText(value, { escapesHtml: false })),
  toPrettyJson: fixed(['any'], (value) => toJsonText(value, { indent: '  ' })),
  fromYaml: decoder(readYaml, 'map'),
  fromYamlArray: decoder(readYaml, 'list'),
  fromJson: decoder(readJson, 'map'),
  fromJsonArray: decoder(readJson, 'list'),
  b64enc: fixed(['string'], toBase64),
  b64dec: fixed(['string'], decodeBase64),
  sha1sum: fixed(['string'], (text) => bytesToHex(sha1(bytesOfText(text)))),
};
