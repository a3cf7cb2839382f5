import { describe, expect, it } from 'vitest';
import { readTokenFile } from './users.ts';

describe('a --token-auth-file', () => {
  it('has one user per line, with quoted groups', () => {
    expect(readTokenFile('hush,anna,u1,"dev,ops"\r\n\nadmin-token,admin,,"system:masters"\nt,"Bob ""B"" Ray",u3\n,nobody,\n')).toEqual([
      { token: 'hush', person: { name: 'anna', groups: ['dev', 'ops'] }, uid: 'u1' },
      { token: 'admin-token', person: { name: 'admin', groups: ['system:masters'] }, uid: '' },
      { token: 't', person: { name: 'Bob "B" Ray', groups: [] }, uid: 'u3' },
    ]);
  });

  it('reports the line that has too few fields', () => {
    expect(() => readTokenFile('a,b,c\n\nhush,anna')).toThrow('token-auth-file, line 3: expected at least a token');
  });
});
