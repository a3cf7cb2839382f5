import { encode } from 'iconv-lite';
import { expect, test } from 'vitest';
import { ZIP_FLAGS, type ZipEntry, unicodePathField, writeZip } from '#testing/zip-writer.ts';
import { filesInZip } from './zip.ts';

const REJECTED = 'rejected';
const bytes = (latin1: string): Buffer => Buffer.from(latin1, 'latin1');
const GBK = { 作业: '\xd7\xf7\xd2\xb5', 系统: '\xcf\xb5\xcd\xb3' };

async function unpack(zip: Blob): Promise<Record<string, string>> {
  const files: Record<string, string> = {};
  for await (const file of filesInZip(zip))
    files[file.path] = await file.read().then(
      (blob) => blob.text(),
      () => REJECTED,
    );
  return files;
}

test('reads the names of Chinese Windows, also one that is valid UTF-8 and one with a backslash', async () => {
  const zip = writeZip([
    { name: bytes(`${GBK.系统}/`), text: '', isStored: true },
    { name: bytes(`${GBK.系统}\\${GBK.作业}.json`), text: 'a' },
    { name: '张三.json', text: 'b', flags: ZIP_FLAGS.utf8 },
  ]);
  expect(await unpack(zip)).toEqual({ '系统/': '', '系统/作业.json': 'a', '张三.json': 'b' });
});

test('reads the names of Western Windows', async () => {
  expect(await unpack(writeZip([{ name: bytes('M\x81ller/Jos\x82.json'), text: 'a' }]))).toEqual({ 'Müller/José.json': 'a' });
});

test.each([
  ['big5', '作業/部署.yaml'],
  ['cp866', 'Задание/сервис.yaml'],
])('reads names in %s', async (encoding, name) => {
  expect(await unpack(writeZip([{ name: Buffer.from(encode(name, encoding)), text: 'a' }]))).toEqual({ [name]: 'a' });
});

test('reads the streams and unflagged UTF-8 names of macOS', async () => {
  const zip = writeZip([{ name: '作业/张三.json', text: 'a', flags: ZIP_FLAGS.dataDescriptor }]);
  expect(await unpack(zip)).toEqual({ '作业/张三.json': 'a' });
});

test('reads the streamed ZIP64 entries of Moodle', async () => {
  const name = '张三_17_assignsubmission_file/upload.json';
  const zip = writeZip([{ name, text: 'a', flags: ZIP_FLAGS.dataDescriptor | ZIP_FLAGS.utf8, isZip64: true }]);
  expect(await unpack(zip)).toEqual({ [name]: 'a' });
});

test('the Unicode path field gives the name, unless the file was renamed since', async () => {
  const lossy = bytes(`${GBK.作业}/??.json`);
  const zip = writeZip([
    { name: lossy, text: 'a', extra: unicodePathField(lossy, '作业/민수.json') },
    { name: 'renamed.json', text: 'b', extra: unicodePathField(lossy, 'stale.json') },
  ]);
  expect(await unpack(zip)).toEqual({ '作业/민수.json': 'a', 'renamed.json': 'b' });
});

test.each<[string, Partial<ZipEntry>]>([
  ['a wrong CRC', { crc: 1 }],
  ['a wrong CRC and no compression', { crc: 1, isStored: true }],
  ['more data than it declares', { size: 2 }],
  ['less data than it declares', { size: 200 }],
  ['a password', { flags: ZIP_FLAGS.encrypted }],
])('a file with %s is rejected, and the next is read', async (_fault, fault) => {
  const zip = writeZip([
    { name: 'bad', text: 'hand-in', ...fault },
    { name: '../good', text: 'a' },
  ]);
  expect(await unpack(zip)).toEqual({ bad: REJECTED, '../good': 'a' });
});

test('an archive that was cut off is refused', async () => {
  await expect(unpack(writeZip([{ name: 'a', text: 'a' }]).slice(0, 40))).rejects.toThrow('central directory');
});
