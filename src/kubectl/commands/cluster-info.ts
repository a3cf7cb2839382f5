// kubectl cluster-info.
import type { Namespace, Pod, Service } from '../../sim/api/generated/types.ts';
import type { ApiObject } from '../../sim/api/meta.ts';
import { listRequest } from '../../sim/client/requests.ts';
import type { Command } from '../command.ts';
import { KubectlError, isErrorResponse, serverError } from '../errors.ts';
import { flag } from '../flags.ts';
import { OUTPUT_FLAGS } from '../print.ts';
import { containersOf } from '../pods.ts';
import { printerOf } from '../printers.ts';
import type { Task } from '../program.ts';
import { ALL_NAMESPACES } from '../resources.ts';
import { attempt, fetch, send } from '../shell.ts';
import type { ListOf, Shell } from '../shell.ts';
import { podRequest } from '../pod-streams.ts';

const clusterInfo: Command = {
  name: 'cluster-info',
  about:
    "Display addresses of the control plane and services with label kubernetes.io/cluster-service=true. To further debug and diagnose cluster problems, use 'kubectl cluster-info dump'.",
  flags: [],
  *run(shell) {
    const { server, flags } = shell;
    const request = listRequest({ group: '', version: 'v1', resource: 'services' }, flags.text('namespace') || 'kube-system', {
      labelSelector: 'kubernetes.io/cluster-service=true',
    });
    const found = yield* attempt<ListOf<Service>>(shell, request);
    if (found instanceof KubectlError) shell.errors.push(found);
    else shell.print(`Kubernetes control plane is running at ${server}`);
    for (const service of found instanceof KubectlError ? [] : found.items)
      shell.print(
        `${service.metadata.labels?.['kubernetes.io/name'] || (service.metadata.name ?? '')} is running at ${linkTo(service, server)}`,
      );
    shell.print("\nTo further debug and diagnose cluster problems, use 'kubectl cluster-info dump'.");
  },
};

/** A Service's URL, through its load balancer or else the API server's proxy. */
function linkTo({ metadata: { name = '', namespace = '' }, spec, status }: Service, server: string): string {
  const ports = spec?.ports ?? [];
  const ingress = status?.loadBalancer?.ingress?.[0];
  if (ingress) return ports.map(({ port }) => `http://${ingress.ip || (ingress.hostname ?? '')}:${port} `).join('');
  const [first] = ports;
  const isSecure = first?.name === 'https' || first?.port === 443;
  const target = first ? [...(isSecure ? ['https'] : []), name, ...(isSecure || first.name ? [first.name ?? ''] : [])].join(':') : name;
  return `${server}/api/v1/namespaces/${namespace}/services/${target}/proxy`;
}

/** The resources that are dumped for each namespace. */
const DUMPED_RESOURCES = [
  ['', 'events'],
  ['', 'replicationcontrollers'],
  ['', 'services'],
  ['apps', 'daemonsets'],
  ['apps', 'deployments'],
  ['apps', 'replicasets'],
  ['', 'pods'],
] as const;

const dump: Command = {
  name: 'cluster-info dump',
  about:
    "Dump cluster information out suitable for debugging and diagnosing cluster problems.  By default, dumps everything to stdout. You can optionally specify a directory with --output-directory.  If you specify a directory, Kubernetes will build a set of files in that directory.  By default, only dumps things in the current namespace and 'kube-system' namespace, but you can switch to a different namespace with the --namespaces flag, or specify --all-namespaces to dump all namespaces.",
  flags: [
    { ...flag('output', 'string', { short: 'o' }), initial: 'json' },
    ...OUTPUT_FLAGS.slice(1),
    flag('output-directory'),
    flag('namespaces', 'strings'),
    ALL_NAMESPACES,
    flag('pod-running-timeout', 'duration', { initial: '20s' }),
  ],
  *run(shell) {
    const { flags, namespace } = shell;
    const directory = flags.text('output-directory');
    if (directory !== '' && directory !== '-')
      throw new KubectlError(
        `mkdir ${directory}: this kubectl has no directory to write to. Without --output-directory everything is printed.`,
      );
    yield* printList(shell, '', 'nodes', '');
    const everywhere = flags.on('all-namespaces')
      ? yield* fetch<ListOf<Namespace>>(shell, listRequest({ group: '', version: 'v1', resource: 'namespaces' }, '', {}))
      : undefined;
    const named = flags.all('namespaces').length > 0 ? flags.all('namespaces') : ['kube-system', namespace];
    for (const each of everywhere?.items.map(({ metadata }) => metadata.name ?? '') ?? named) {
      let pods: readonly Pod[] = [];
      for (const [group, resource] of DUMPED_RESOURCES) pods = yield* printList(shell, group, resource, each) as Task<readonly Pod[]>;
      for (const pod of pods) for (const { name } of containersOf(pod)) yield* dumpLog(shell, pod, name);
    }
  },
};

function* printList(shell: Shell, group: string, resource: string, namespace: string): Task<readonly ApiObject[]> {
  const list = yield* fetch<ListOf<ApiObject>>(shell, listRequest({ group, version: 'v1', resource }, namespace, {}));
  const items = list.items.map(({ kind: _kind, apiVersion: _version, ...object }) => object);
  const separator = shell.flags.text('output') === 'yaml' && shell.stdout !== '' ? '---\n' : '';
  shell.stdout += separator + (printerOf(shell, { isTyped: true })?.({ ...list, items: items.length === 0 ? null : items }) ?? '');
  return list.items;
}

function* dumpLog(shell: Shell, pod: Pod, container: string): Task {
  const of = `container ${container} of pod ${pod.metadata.namespace ?? ''}/${pod.metadata.name ?? ''} ====`;
  const response = yield* send(shell, podRequest(pod, 'log', { container }));
  const text = isErrorResponse(response)
    ? `Request log error: ${serverError(response).message}\n`
    : (response.body as unknown as { readonly plainText: string }).plainText;
  shell.stdout += `==== START logs for ${of}\n${text}==== END logs for ${of}\n`;
}

export const CLUSTER_COMMANDS: readonly Command[] = [clusterInfo, dump];
