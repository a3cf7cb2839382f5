import { expect, it } from 'vitest';
import { hasFormat, knownFormat } from './formats.ts';

it.each([
  ['byte', 'YQ==', 'YQ='],
  ['creditcard', '4111 1111 1111 1111', '4111 1111 1111 1112'],
  ['date', '2024-02-29', '2023-02-29'],
  ['date-time', '2024-01-01t10:00:00.5+01:00', '2024-01-01T24:00:00Z'],
  ['duration', '3 days', '3 years'],
  ['email', 'Al <a@b.c>', 'a..b@c'],
  ['hostname', 'a-b', 'ab-c'],
  ['hostname', 'ab-c.example', 'example.c0m'],
  ['ipv6', 'fe80::1', '1.2.3.4'],
  ['isbn10', '0-8044-2957-X', '0-8044-2957-1'],
  ['isbn13', '978-0321751041', '978-0321751042'],
  ['k8s-short-name', 'a-1', 'a.b'],
  ['mac', '0000.5e00.5301', '00:1a-2b:3c:4d:5e'],
  ['rgbcolor', 'rgb(0, 199 ,255)', 'rgb(0,0,256)'],
  ['ssn', '123-45 6789', '123456789'],
  ['uri', '/a%2F', 'a/b'],
  ['uuid4', '123e4567e89b42d3a456426614174000', '123e4567-e89b-42d3-c456-426614174000'],
])('the format %s accepts %s and refuses %s', (format, valid, invalid) => {
  expect([hasFormat(valid, format), hasFormat(invalid, format)]).toEqual([true, false]);
});

it('ignores a format that is unknown or does not suit the type', () => {
  expect(hasFormat('a', 'colour')).toBeUndefined();
  expect(['integer', 'number', 'string'].map((type) => knownFormat({ type, format: 'int32' }))).toEqual(['int32', '', '']);
});
