// Reads the kubeconfig files on a machine, and checks where they lead.
import type { Json } from '../../api/generated/types.ts';
import type { BareMachine } from '../../wire/setup.ts';
import { resolveHost } from './disk.ts';
import type { Disk } from './disk.ts';
import { fieldsOf, isObject, readObject, textOf } from './yaml-fields.ts';

/** The fields of the current context, its cluster and its user. Returns '' for a field that is not set. */
export type Kubeconfig = (field: string) => string;

const API_PORT = '6443';
const FILE_FIELDS = { 'client-certificate': 'client-cert', 'client-key': 'client-key', 'certificate-authority': 'certificate-authority' };

function entryNamed(list: Json | undefined, name: string, key: string): object {
  const entry: unknown = Array.isArray(list) ? list.find((each) => isObject(each) && each['name'] === name) : undefined;
  return isObject(entry) && isObject(entry[key]) ? entry[key] : {};
}

/** Returns client-go's error if the file cannot be used. */
export function readKubeconfig(disk: Disk, path: string): Kubeconfig | string {
  if (!disk.has(path)) return `stat ${path}: no such file or directory`;
  const file = readObject(disk.read(path) ?? '');
  if (typeof file === 'string') return `error loading config file "${path}": ${file}`;
  const context = fieldsOf(entryNamed(file['contexts'], textOf(file['current-context']), 'context'));
  const entry = (key: string): ReadonlyMap<string, Json> => fieldsOf(entryNamed(file[`${key}s`], textOf(context.get(key)), key));
  const fields = new Map([...context, ...entry('cluster'), ...entry('user')]);
  const config: Kubeconfig = (field) => textOf(fields.get(field));
  if (config('server') === '')
    return 'invalid configuration: no configuration has been provided, try setting KUBERNETES_MASTER environment variable';
  for (const [field, name] of Object.entries(FILE_FIELDS)) {
    const [named, owner] = [config(field), config(field.startsWith('client') ? 'user' : 'cluster')];
    if (named !== '' && !disk.has(named))
      return `invalid configuration: unable to read ${name} ${named} for ${owner} due to open ${named}: no such file or directory`;
  }
  return config;
}

/** Returns the error of a connection to `server` if the API server does not listen there. */
export function serverError(disk: Disk, server: string, bare: BareMachine | undefined): string | undefined {
  const [, host = '', port = '443'] = /^https:\/\/([^:/]+)(?::(\d+))?\/?$/.exec(server) ?? [];
  if (host === '') return 'Client sent an HTTP request to an HTTPS server';
  const address = resolveHost(disk, host);
  const target = address.startsWith('127.') ? bare?.report?.name : address;
  const machine = bare?.directory?.machines.find((each) => each.name === target || each.address === target);
  const isKnown = bare ? machine !== undefined : host === 'wheelhouse';
  if (!isKnown) return /^[\d.]+$/.test(address) ? `dial tcp ${address}:${port}: i/o timeout` : `dial tcp: lookup ${host}: no such host`;
  // A machine knows of its own CA before the others do.
  const isControlPlane = !bare || (machine?.name === bare.report?.name ? bare.ownsCa : machine?.ownsCa);
  return isControlPlane && port === API_PORT ? undefined : `dial tcp ${address}:${port}: connect: connection refused`;
}
