import { describe, expect, it } from 'vitest';
import type { NameAnswer } from '../../wire/network.ts';
import { answerName, serverFor } from './answers.ts';
import { readCorefile } from './corefile.ts';

describe('a Corefile', () => {
  it('parses into server blocks by zone, each with its plugins', () => {
    expect(
      readCorefile(
        '# ours\n.:53 {\n  health { # here\n    lameduck 5s\n  }\n  cache 30\n}\nexample.org corp.:1053 {\n  whoami\n}\n',
        'Corefile',
      ),
    ).toEqual({
      ok: true,
      servers: [
        {
          zones: ['.'],
          port: 53,
          directives: [
            { name: 'health', args: [], block: [['lameduck', '5s']] },
            { name: 'cache', args: ['30'], block: [] },
          ],
        },
        { zones: ['example.org'], port: 53, directives: [{ name: 'whoami', args: [], block: [] }] },
        { zones: ['corp'], port: 1053, directives: [{ name: 'whoami', args: [], block: [] }] },
      ],
    });
  });

  it.each([
    ['.:53 {\n  errors\n  foward . /etc/resolv.conf\n}\n', "Corefile:3 - Error during parsing: Unknown directive 'foward'"],
    [
      '.:53 {\n  kubernetes cluster.local {\n    pod insecure\n  }\n}\n',
      "plugin/kubernetes: Corefile:3 - Error during parsing: unknown property 'pod'",
    ],
    ['.:53 {\n  health {\n    lameduck 5s\n', 'Corefile:3 - Error during parsing: Unexpected EOF'],
    ['.:53 {\n  errors\n', "Corefile:2 - Syntax error: Unexpected token 'errors', expecting '}'"],
  ])('rejects %j', (text, message) => expect(readCorefile(text, 'Corefile')).toEqual({ ok: false, message }));
});

describe('a DNS query', () => {
  const names = { isSynced: true, service: () => undefined, slices: () => [], servicesAt: () => [] };
  function ask(plugins: string, name: string): Pick<NameAnswer, 'rcode' | 'name' | 'addresses'> {
    const corefile = readCorefile(`.:53 {\n${plugins}\n}\nstub.local {\n  hosts {\n    10.9.9.9 a.stub.local\n  }\n}\n`, 'Corefile');
    if (!corefile.ok) throw new Error(corefile.message);
    const server = serverFor(name, corefile.servers);
    if (!server) throw new Error('no server');
    const { rcode, name: found, addresses } = answerName(name, server, names);
    return { rcode, name: found, addresses };
  }
  const HOSTS = 'hosts {\n  10.0.0.1 a.example b.example\n  10.0.0.2 a.example\n  fallthrough\n}\nforward . /etc/resolv.conf\n';

  it.each([
    [HOSTS, 'a.example', 'NOERROR', 'a.example', ['10.0.0.1', '10.0.0.2']],
    [HOSTS, 'c.example', 'NXDOMAIN', 'c.example', []],
    [HOSTS.replace('fallthrough', ''), 'c.example', 'SERVFAIL', 'c.example', []],
    ['errors', 'a.example', 'SERVFAIL', 'a.example', []],
    [HOSTS, 'a.stub.local', 'NOERROR', 'a.stub.local', ['10.9.9.9']],
    [`rewrite name old.example b.example\n${HOSTS}`, 'old.example', 'NOERROR', 'old.example', ['10.0.0.1']],
    [`rewrite name suffix .old .example\n${HOSTS}`, 'b.old', 'NOERROR', 'b.example', ['10.0.0.1']],
    [`rewrite stop name regex (.*)\\.dev\\.$ {1}.example answer auto\n${HOSTS}`, 'b.dev', 'NOERROR', 'b.dev', ['10.0.0.1']],
    [
      `rewrite continue name prefix x. b.\nrewrite name substring exam.ple example\n${HOSTS}`,
      'x.exam.ple',
      'NOERROR',
      'b.example',
      ['10.0.0.1'],
    ],
  ])('%j: %s', (plugins, question, rcode, name, addresses) => expect(ask(plugins, question)).toEqual({ rcode, name, addresses }));
});
