import { expect, it } from 'vitest';
import { describeUserError, readPort } from './cli-errors.ts';

it.each(['', '-1', '65536', '80.5', '0x50', 'http'])('rejects the port "%s"', (text) => {
  expect(() => readPort(text)).toThrow('expected a number from 0 to 65535');
});

it.each([
  [{ code: 'EACCES', syscall: 'listen', port: 80 }, 'not allowed to listen on port 80'],
  [{ code: 'EADDRNOTAVAIL', syscall: 'listen', address: '192.0.2.7' }, '--host 192.0.2.7: not an address of this machine'],
  [{ code: 'ENOTFOUND', syscall: 'getaddrinfo', hostname: 'typo.test' }, '--host typo.test: not an address of this machine'],
])('explains %o', (fields, message) => {
  expect(describeUserError(Object.assign(new Error('failed'), fields))).toContain(message);
});

it('does not disguise a bug as a usage error', () => {
  expect(describeUserError(new TypeError('x is undefined'))).toBeUndefined();
});
