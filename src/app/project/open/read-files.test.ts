import { zipSync } from 'fflate';
import { encode } from 'iconv-lite';
import { describe, expect, test } from 'vitest';
import { configOf } from '#app/state/config.ts';
import { bytesOfText } from '#lib/base/byte-text.ts';
import { decodeText } from '#lib/base/decode-text.ts';
import { type PickedFile, listFiles } from './list-files.ts';
import { MAX_FILES, MAX_FILE_MB, MAX_TOTAL_MB, type ReadFiles, readFiles } from './read-files.ts';
import { type SessionFile, formatSessionFile } from '#app/state/files/session-file.ts';

const TEXT = '# 两个副本\nkind: ConfigMap\ndata:\n  greeting: 你好\n';
const BOM = '\uFEFF';
const utf16 = (text: string): Buffer => Buffer.from(text, 'utf16le');
const utf32 = (text: string): Buffer => Buffer.from(Uint32Array.from(Array.from(text, (each) => each.codePointAt(0) ?? 0)).buffer);
const latin1 = (text: string): Buffer => Buffer.from(text, 'latin1');

describe('decoding', () => {
  test.each([
    ['UTF-8', Buffer.from(TEXT)],
    ['UTF-8 with a mark', Buffer.from(BOM + TEXT)],
    ['UTF-8 with two marks', Buffer.from(BOM + BOM + TEXT)],
    ['files joined with their marks', Buffer.from(BOM + TEXT.replace('kind', `${BOM}kind`))],
    ['CRLF', Buffer.from(TEXT.replaceAll('\n', '\r\n'))],
    ['CR', Buffer.from(TEXT.replaceAll('\n', '\r'))],
    ['CRLF converted twice', Buffer.from(TEXT.replaceAll('\n', '\r\r\n'))],
    ['a final Ctrl+Z', Buffer.from(`${TEXT}\u001A`)],
    ['UTF-16LE with a mark and CRLF', utf16(BOM + TEXT.replaceAll('\n', '\r\n'))],
    ['UTF-16BE with a mark', utf16(BOM + TEXT).swap16()],
    ['UTF-16LE without a mark', utf16(TEXT)],
    ['UTF-16BE without a mark', utf16(TEXT).swap16()],
    ['UTF-32LE with a mark', utf32(BOM + TEXT)],
    ['UTF-32BE without a mark', utf32(TEXT).swap32()],
  ])('reads %s', (_name, bytes) => {
    expect(decodeText(bytes)).toEqual({ text: TEXT });
  });

  test('keeps the Windows line ends of a shell script, and of no other script', () => {
    expect(decodeText(Buffer.from('#!/usr/bin/env bash\r\nls\r\n'))).toEqual({ text: '#!/usr/bin/env bash\r\nls\r\n' });
    expect(decodeText(Buffer.from('#!/usr/bin/python3\r\npass\r\n'))).toEqual({ text: '#!/usr/bin/python3\npass\n' });
  });

  test.each([
    [TEXT, '# \xC1\xBD\xB8\xF6\xB8\xB1\xB1\xBE\r\nkind: ConfigMap\r\ndata:\r\n  greeting: \xC4\xE3\xBA\xC3\r\n'],
    ['# 3个Pod', '# 3\xB8\xF6Pod'],
  ])('reads %j in GBK', (text, bytes) => {
    expect(decodeText(latin1(bytes))).toEqual({ text, guessed: 'GBK' });
  });

  test.each([
    ['GBK', '欢迎光临图书馆，今天照常开放'],
    ['Big5', '歡迎光臨圖書館，今天照常開放'],
    ['Shift JIS', '図書館へようこそ、今日も開いています'],
    ['EUC-KR', '도서관에 오신 것을 환영합니다'],
    ['Windows-1251', 'Добро пожаловать в нашу библиотеку'],
  ])('reads a manifest in %s', (guessed, greeting) => {
    const text = `apiVersion: v1\nkind: ConfigMap\nmetadata:\n  name: site\ndata:\n  greeting: ${greeting}\n`;
    expect(decodeText(encode(text, guessed))).toEqual({ text, guessed });
  });

  test.each(['a: héllo', 'a: Einträge für später', 'a: éléphant', 'a: café\n', 'a: configuração'])('reads %j in Windows-1252', (text) => {
    expect(decodeText(latin1(text))).toEqual({ text, guessed: 'Windows-1252' });
  });

  test('reads one short comment in GBK among much English', () => {
    const text = `${'apiVersion: v1\nkind: Service\nmetadata:\n  name: web\n---\n'.repeat(40)}# 前端的两个副本\n`;
    expect(decodeText(encode(text, 'gbk'))).toEqual({ text, guessed: 'GBK' });
  });

  test('reads UTF-8 that follows much ASCII', () => {
    const text = `${'a: b\n'.repeat(60_000)}${TEXT}`;
    expect(decodeText(Buffer.from(text))).toEqual({ text });
  });

  test.each(['', 'a', 'a: +AGE-\n', 'BMC_HOST=db\n', 'MZ=1\n', 'color: "\u001B[31m"\n', `${TEXT}color: "\u001B[31m"\n`])(
    'reads %j as it is',
    (text) => {
      expect(decodeText(Buffer.from(text))).toEqual({ text });
    },
  );

  test.each([
    ['PNG', latin1('\x89PNG\r\n\x1A\n\0\0\0\rIHDR\0\0\0\x01\0\0\0\x01\x08\x06\0\0\0')],
    ['a Word document', latin1('PK\x03\x04\x14\0\x06\0\x08\0\0\0!\0\xDF\xA4')],
    ['PDF', latin1('%PDF-1.7\n')],
    ['zeros', Buffer.alloc(64)],
    ['UTF-16 that is cut off', utf16(BOM + TEXT).subarray(0, 9)],
  ])('rejects %s', (_name, bytes) => {
    expect(decodeText(bytes)).toBe('binary');
  });
});

const picked = (path: string, contents: BlobPart = 'a: b\n'): PickedFile => ({ path, blob: new Blob([contents]) });

const open = async (files: readonly PickedFile[]): Promise<ReadFiles | 'tooMany'> => readFiles(await listFiles(files));

async function namesOpened(files: readonly PickedFile[]): Promise<readonly string[]> {
  const read = await open(files);
  return read === 'tooMany' ? [] : read.files.map(({ name }) => name);
}

const MANIFEST = 'apiVersion: v1\nkind: Service\n';

test('opens the configuration files in a folder, and any individually picked file', async () => {
  const paths = ['app/web.yaml', 'app/base/db.YML', 'app/tour.mp4', 'app/.git/a.yaml', 'app/node_modules/a/package.json', 'Makefile'];
  const read = await open(paths.map((path) => picked(path)));
  expect(read).toMatchObject({ files: [{ name: 'Makefile' }, { name: 'app/base/db.YML' }, { name: 'app/web.yaml' }], skipped: 1 });
});

test('reports why a file is rejected, and opens the others', async () => {
  const read = await open([
    picked('a.yaml', new Uint8Array(MAX_FILE_MB * 1024 * 1024 + 1)),
    picked('b.yaml', new Uint8Array(9)),
    picked('c.yaml', String.raw`{\rtf1 kind: Pod}`),
    picked('d.rar'),
    picked('e.yaml'),
  ]);
  const refused = ['tooLarge', 'binary', 'richText', 'archive'].map((reason) => ({ reason }));
  expect(read).toMatchObject({ refused, files: [{ name: 'e.yaml', text: 'a: b\n' }] });
});

describe('a binary file', () => {
  const BYTES = Uint8Array.from({ length: 256 }, (_, index) => (index * 7) % 256);
  /** A key that is also text in GBK, with a Windows line end. */
  const KEY = Uint8Array.of(0xd7, 0xf7, 0xd2, 0xb5, 0x0d, 0x0a);

  test.each([
    ['keystore.jks', BYTES],
    ['GeoLite.mmdb', BYTES],
    ['aes.key', KEY],
    ['shop/tls/keystore.p12', BYTES],
    ['shop/web/logo.png', BYTES],
    ['shop/secrets/session-key', BYTES],
    ['shop/k8s/plugins.zip', BYTES],
    ['shop/chart/files/font.woff2', BYTES],
  ])('keeps its bytes as %s', async (path, bytes) => {
    const read = await open([
      picked('shop/k8s/kustomization.yaml', 'configMapGenerator:\n- name: a\n  files: [plugins.zip]\n'),
      picked('shop/chart/Chart.yaml'),
      picked(path, bytes),
    ]);
    const file = read === 'tooMany' ? undefined : read.files.find(({ name }) => name === path);
    expect(bytesOfText(file?.text ?? '')).toEqual(bytes);
  });

  test('is refused if it is a document, or too large for a Secret', async () => {
    const read = await open([picked('a.docx', BYTES), picked('b.png', new Uint8Array(2 ** 20 + 1))]);
    expect(read).toMatchObject({ files: [], refused: [{ reason: 'binary' }, { reason: 'binaryTooLarge' }] });
  });

  test('does not crowd a project, and pictures alone are none', async () => {
    const pictures = Array.from({ length: 50 }, (_, index) => picked(`shop/img/${index}.png`, BYTES));
    const names = await namesOpened([picked('shop/web.yaml', MANIFEST), ...pictures, picked('shop/z/z/store.jks', BYTES)]);
    expect(names).toHaveLength(21);
    expect(names).toContain('shop/z/z/store.jks');
    expect(await namesOpened(pictures)).toEqual([]);
  });
});

test('rejects too many files at once', async () => {
  expect(await open(Array.from({ length: MAX_FILES + 1 }, (_, index) => picked(`${index}.yaml`)))).toBe('tooMany');
});

describe('a project among source code', () => {
  const sources = (extension: string): readonly PickedFile[] =>
    Array.from({ length: MAX_FILES + 50 }, (_, index) => picked(`shop/web/src/${index}.${extension}`));

  test.each(['vue', 'json', 'yaml', 'html'])('is not refused for its many .%s files', async (extension) => {
    const manifests = [picked('shop/z/k8s/api.yaml', MANIFEST), picked('shop/z/k8s/db.json', '{"apiVersion": "v1", "kind": "Pod"}')];
    expect(await namesOpened([...sources(extension), ...manifests])).toEqual(expect.arrayContaining(manifests.map(({ path }) => path)));
  });

  test('keeps what a kustomization, a chart and a Dockerfile need', async () => {
    const needed = [
      picked('shop/k8s/kustomization.yaml', 'configMapGenerator:\n- name: a\n  files:\n  - main.lua=../scripts/限流.lua\n'),
      picked('shop/scripts/限流.lua'),
      picked('shop/chart/Chart.yaml'),
      picked('shop/chart/templates/_helpers.tpl'),
      picked('shop/web/Dockerfile', 'FROM node\nCOPY --chown=node yarn.* api/deep/er/go.sum ./\nCOPY . .\n'),
      picked('shop/web/yarn.lock'),
      picked('shop/api/deep/er/go.sum'),
      picked('shop/web/server.js'),
    ];
    const names = await namesOpened([...sources('vue'), picked('shop/api/Main.java'), picked('shop/web/logo.svg'), ...needed]);

    expect(names).toHaveLength(MAX_FILES);
    expect(names.filter((name) => !name.endsWith('.vue'))).toEqual(needed.map(({ path }) => path).toSorted());
  });
});

describe('a ZIP archive', () => {
  const zipOf = (files: Readonly<Record<string, string>>): Buffer<ArrayBuffer> =>
    Buffer.from(zipSync(Object.fromEntries(Object.entries(files).map(([path, text]) => [path, Buffer.from(text)]))));

  test('opens as its only folder, without what macOS adds', async () => {
    const zip = zipOf({ 'shop/': '', 'shop/api.yaml': `${BOM}a: b\r\n`, '__MACOSX/shop/._api.yaml': '\0', '.DS_Store': '\0' });
    expect(await open([picked('x.zip', zip)])).toMatchObject({ files: [{ name: 'shop/api.yaml', text: 'a: b\n' }], refused: [] });
  });

  test('without a folder of its own is named after the archive, and no path leaves it', async () => {
    const zip = zipOf({ 'api.yaml': MANIFEST, 'db\\db.yaml': MANIFEST, '../up.yaml': MANIFEST });
    expect(await namesOpened([picked('作业.ZIP', zip)])).toEqual(['作业/api.yaml', '作业/db/db.yaml', '作业/up.yaml']);
  });

  test('from Chinese Windows has its names read as GBK', async () => {
    const ascii = zipOf({ 'AAAA/api.yaml': MANIFEST, 'AAAA/BBBB.yaml': MANIFEST }).toString('latin1');
    const zip = Buffer.from(ascii.replaceAll('AAAA', '\xCF\xB5\xCD\xB3').replaceAll('BBBB', '\xB2\xBF\xCA\xF0'), 'latin1');
    expect(await namesOpened([picked('x.zip', zip)])).toEqual(['系统/api.yaml', '系统/部署.yaml']);
  });

  test('is limited by its unpacked size', async () => {
    /** Declares this size for every file, so that the test need not compress that much. */
    const declaring = (count: number, megabytes: number): PickedFile => {
      const zip = zipOf(Object.fromEntries(Array.from({ length: count }, (_, index) => [`a/${index}.yaml`, MANIFEST])));
      for (const { index } of zip.toString('latin1').matchAll(/PK\p{Cc}{2}/gu))
        if (zip[index + 2] === 1) zip.writeUInt32LE(megabytes * 1024 * 1024, index + 24);
      return picked('a.zip', zip);
    };
    expect(await open([declaring(1, MAX_FILE_MB + 1)])).toMatchObject({ refused: [{ name: 'a/0.yaml', reason: 'tooLarge' }] });
    expect(await open([declaring(MAX_TOTAL_MB / MAX_FILE_MB + 1, MAX_FILE_MB)])).toBe('tooMany');
  });

  test('that is cut off is reported', async () => {
    const zip = zipOf({ 'api.yaml': MANIFEST }).subarray(0, 60);
    expect(await open([picked('x.zip', zip)])).toMatchObject({ files: [], refused: [{ name: 'x.zip', reason: 'notUnpacked' }] });
  });
});

describe('a session file', () => {
  const config = configOf(2);
  const session = { version: config.format ?? 1, config, inputs: [], position: 5, nowUs: 9 } as const;
  const contents: SessionFile = {
    clusters: [{ name: '作业', lesson: { id: 'first-pod', task: 2 }, session }],
    files: [
      { name: 'a', text: TEXT },
      { name: 'b.jks', text: '\udcfe\udced\0\r\n' },
    ],
  };
  const text = formatSessionFile(contents);

  test('opens under any name, also after an editor saved it as UTF-16', async () => {
    expect(await open([picked('x (1).json', new Uint8Array(utf16(BOM + text)))])).toMatchObject({ sessions: [contents], files: [] });
  });

  test.each([
    ['damaged', text.slice(0, 200)],
    ['damaged', text.replace('"inputs":[]', '"inputs":[1]')],
    ['newer', text.replace('"version":1', '"version":2')],
  ])('is rejected as %s', async (reason, altered) => {
    expect(await open([picked('x.json', altered)])).toMatchObject({ refused: [{ reason }], sessions: [], files: [] });
  });
});

test('opens a packed subchart as base64, and a helper that is outside the folder templates', async () => {
  const picked = [
    { path: 'jars/Chart.yaml', blob: new Blob(['apiVersion: v2\nname: jars\nversion: 0.1.0\n']) },
    { path: 'jars/_helpers.tpl', blob: new Blob(['{{ define "a" }}{{ end }}']) },
    { path: 'jars/charts/lids-0.1.0.tgz', blob: new Blob([Uint8Array.of(0x1f, 0x8b, 8)]) },
  ];

  expect(await readFiles(await listFiles(picked))).toMatchObject({
    files: [{ name: 'jars/Chart.yaml' }, { name: 'jars/_helpers.tpl' }, { name: 'jars/charts/lids-0.1.0.tgz', text: 'H4sI\n' }],
    refused: [],
  });
});

describe('a project with thousands of source files', () => {
  test('keeps its settings and the source files that have an address', async () => {
    const file = (path: string, text: string): PickedFile => ({ path: `shop/api/${path}`, blob: new Blob([text]) });
    const kept = [
      file('Dockerfile', 'FROM maven\nCOPY . .'),
      file('src/main/resources/application.yml', 'server:\n  port: 8080\n'),
      file('src/main/java/shop/deep/down/Client.java', 'rest.get("http://orders:8080");'),
    ];
    const classes = Array.from({ length: 1000 }, (_, index) => file(`src/main/Class${index}.java`, 'class A {}'));

    const read = await readFiles(await listFiles([...classes, ...kept]));
    const names = read === 'tooMany' ? [] : read.files.map(({ name }) => name);
    expect(names).toHaveLength(MAX_FILES);
    expect(names).toEqual(expect.arrayContaining(kept.map(({ path }) => path)));
  });
});
