// kubectl create ingress.
import type { JsonObject } from '../../../sim/api/generated/types.ts';
import { KubectlError } from '../../errors.ts';
import { flag } from '../../flags.ts';
import type { Generator } from './generator.ts';

/** Matches `host/path=service:port`, optionally followed by `,tls` or `,tls=secret`. */
const RULE = /^[\w*\-.]*\/.*=[\w-]+:[\w-]+(?:,tls=?(?:[\w-]+)?)?/;

function backend(text: string): JsonObject {
  const [name = '', port = ''] = text.split(':');
  return { service: { name, port: /^\d+$/.test(port) ? { number: Number(port) } : { name: port } } };
}

function rulesOf(rules: readonly string[]): readonly JsonObject[] {
  const byHost = new Map<string, JsonObject[]>();
  for (const rule of rules) {
    const [place = '', service = ''] = (rule.split(',')[0] ?? '').split('=');
    const slash = place.indexOf('/');
    const path = place.slice(slash);
    const entry = { backend: backend(service), path: path.replace(/\*$/, ''), pathType: path.endsWith('*') ? 'Prefix' : 'Exact' };
    const host = place.slice(0, slash);
    byHost.set(host, [...(byHost.get(host) ?? []), entry]);
  }
  return [...byHost].map(([host, paths]) => ({ ...(host !== '' && { host }), http: { paths } }));
}

/** Groups hosts into one TLS entry per secret, listing each host once. */
function tlsOf(rules: readonly string[]): readonly JsonObject[] {
  const hostsOf = new Map<string, string[]>();
  const seen = new Set<string>();
  for (const rule of rules) {
    const [place = '', tls, ...more] = rule.split(',');
    const host = place.split('/')[0] ?? '';
    if (tls === undefined || more.length > 0 || seen.has(host)) continue;
    seen.add(host);
    const secret = tls.split('=')[1] ?? '';
    const known = hostsOf.get(secret);
    if (known) known.push(host);
    else if (host !== '' || secret !== '') hostsOf.set(secret, host === '' ? [] : [host]);
  }
  return [...hostsOf].map(([secretName, hosts]) => ({ ...(hosts.length > 0 && { hosts }), ...(secretName !== '' && { secretName }) }));
}

export const ingress: Generator = {
  name: 'create ingress',
  aliases: ['ing'],
  about: 'Create an ingress with the specified name.',
  refused: 'failed to create ingress:',
  flags: [flag('rule', 'array'), flag('class'), flag('default-backend'), flag('annotation', 'array')],
  make(name, { flags }) {
    const [rules, annotations, defaultBackend, className] = [
      flags.all('rule'),
      flags.all('annotation'),
      flags.text('default-backend'),
      flags.text('class'),
    ];
    if (defaultBackend === '' && rules.length === 0) {
      throw new KubectlError(
        'not enough information provided: every ingress has to either specify a default-backend (which catches all traffic) or a list of rules (which catch specific paths)',
      );
    }
    const wrong = rules.find((rule) => !RULE.test(rule));
    if (wrong !== undefined)
      throw new KubectlError(`rule ${wrong} is invalid and should be in format host/path=svcname:svcport[,tls[=secret]]`);
    const odd = annotations.find((annotation) => !annotation.includes('='));
    if (odd !== undefined) throw new KubectlError(`annotation ${odd} is invalid and should be in format key=[value]`);
    if (defaultBackend !== '' && defaultBackend.split(':').length !== 2)
      throw new KubectlError('default-backend should be in format servicename:serviceport');
    const tls = tlsOf(rules);
    const spec = {
      ...(defaultBackend !== '' && { defaultBackend: backend(defaultBackend) }),
      ...(className !== '' && { ingressClassName: className }),
      ...(rules.length > 0 && { rules: rulesOf(rules) }),
      ...(tls.length > 0 && { tls }),
    };
    const notes = Object.fromEntries(annotations.map((each) => [each.slice(0, each.indexOf('=')), each.slice(each.indexOf('=') + 1)]));
    return {
      apiVersion: 'networking.k8s.io/v1',
      kind: 'Ingress',
      metadata: { ...(annotations.length > 0 && { annotations: notes }), name },
      spec,
      status: { loadBalancer: {} },
    };
  },
};
