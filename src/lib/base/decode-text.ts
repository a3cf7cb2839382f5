// Decodes a text file to the same string, regardless of which editor or operating system saved it.
// The detector is a large download, so the page imports this module only when it reads a file.
import { binary, cp437, utf32, utf32be, utf32le } from 'iconv-lite/codecs';
import { chardet } from 'jschardet';

export interface DecodedText {
  readonly text: string;
  /** The name of the encoding, if the file is not Unicode, so that it had to be guessed. */
  readonly guessed?: string;
}

interface Decoder {
  decode(bytes: Uint8Array): string;
}

const strict = (label: string): Decoder => ({ decode: (bytes) => new TextDecoder(label, { fatal: true }).decode(bytes) });

/** The decoders, by the detector's names for the encodings. TextDecoder has neither UTF-32 nor code page 437. */
const DECODERS: Readonly<Record<string, Decoder>> = {
  ascii: strict('utf-8'),
  'utf-8': strict('utf-8'),
  'utf-16-le': strict('utf-16le'),
  'utf-16-be': strict('utf-16be'),
  'utf-32': utf32,
  'utf-32-le': utf32le,
  'utf-32-be': utf32be,
  gb18030: strict('gb18030'),
  big5hkscs: strict('big5'),
  cp932: strict('shift_jis'),
  cp949: strict('euc-kr'),
  cp1251: strict('windows-1251'),
  cp1252: strict('windows-1252'),
  cp866: strict('ibm866'),
  cp437,
};

/** Without `utf-16`, the detector names the byte order. */
const UNICODE = ['ascii', 'utf-8', 'utf-16-le', 'utf-16-be', 'utf-32', 'utf-32-le', 'utf-32-be'];

/** The other encodings, with the names that editors give them. */
const WINDOWS_ENCODINGS: Readonly<Record<string, string>> = {
  gb18030: 'GBK',
  big5hkscs: 'Big5',
  cp932: 'Shift JIS',
  cp949: 'EUC-KR',
  cp1251: 'Windows-1251',
  cp1252: 'Windows-1252',
};

/** The encodings among which the detector chooses. Windows writes the names in a ZIP archive in the code pages of DOS. */
const CANDIDATES = {
  contents: { includeEncodings: [...UNICODE, ...Object.keys(WINDOWS_ENCODINGS)], noMatchEncoding: 'cp1252' },
  names: { includeEncodings: ['ascii', 'utf-8', 'gb18030', 'big5hkscs', 'cp866', 'cp437'], noMatchEncoding: 'cp437' },
} as const;

/** The build leaves out the detector's models of all other encodings. */
export const DETECTED_ENCODINGS: readonly string[] = Object.keys(DECODERS);

/** Plain ASCII lines are the same in all these encodings, and a manifest has so many that the detector would always choose English. */
function withoutAsciiLines(bytes: Uint8Array): Uint8Array {
  const lines = binary.decode(bytes).split('\n');
  return binary.encode(lines.filter((line) => /\P{ASCII}/u.test(line) || line.includes('\0')).join('\n'));
}

/** Decodes a file's contents or the names of files, and leaves line ends alone. Returns undefined if the bytes are no text, or are cut off. */
export function decodeCharacters(bytes: Uint8Array, kind: keyof typeof CANDIDATES = 'contents'): DecodedText | undefined {
  const { encoding } = chardet.detect(withoutAsciiLines(bytes), { ...CANDIDATES[kind], compatNames: false });
  const [decoder, guessed] = [DECODERS[encoding ?? ''], WINDOWS_ENCODINGS[encoding ?? '']];
  if (!decoder) return undefined;

  try {
    return { text: decoder.decode(bytes), ...(guessed !== undefined && { guessed }) };
  } catch {
    return undefined;
  }
}

/** Decodes the names of files that one system wrote. They are decoded together, because a short name such as 系统 in GBK is also UTF-8. */
export function decodeNames(names: readonly Uint8Array[]): readonly string[] | undefined {
  const lineFeed = 0x0a;
  const lines = Uint8Array.from(names.flatMap((name) => [lineFeed, ...name.map((byte) => (byte === lineFeed ? 0x20 : byte))]));
  return decodeCharacters(lines, 'names')?.text.split('\n').slice(1);
}

const END_OF_FILE = '\u001A';
/** A shell script keeps its Windows line ends, because they stop it in a container. */
const WINDOWS_SCRIPT = /^#!.*\b(?:a|ba|da)?sh\b.*\r\n/;

/** Decodes a file with `\n` line ends and no byte-order marks. Returns `binary` or `richText` if it is not plain text. */
export function decodeText(bytes: Uint8Array): DecodedText | 'binary' | 'richText' {
  const decoded = decodeCharacters(bytes);
  if (!decoded || decoded.text.startsWith('%PDF-')) return 'binary';
  if (decoded.text.startsWith(String.raw`{\rtf`)) return 'richText';

  // `copy a.yaml+b.yaml` on Windows appends Ctrl+Z, and concatenating files leaves their BOMs at the start of lines. Remove both.
  const whole = decoded.text.endsWith(END_OF_FILE) ? decoded.text.slice(0, -1) : decoded.text;
  const text = whole.replaceAll(/\r{1,2}\n|\r/g, WINDOWS_SCRIPT.test(whole) ? '\r\n' : '\n').replaceAll(/^\uFEFF+/gm, '');
  return { ...decoded, text };
}
