// Containers of pods and of pod templates (models kubectl's describeContainers).
import { by } from '../../base/order.ts';
import type {
  Container,
  ContainerPort,
  ContainerState,
  ContainerStatus,
  EnvVar,
  Pod,
  Probe,
  ResourceFieldSelector,
  ResourceRequirements,
} from '../../sim/api/generated/types.ts';
import { goQuote } from '../../go/format.ts';
import { milliValue, value } from '../../sim/api/quantity.ts';
import { amountLines, date, yesOrNo } from './page.ts';
import type { Lines } from './page.ts';

/** The containers' owner. A pod supplies statuses and fieldRef values; a template's lines are prefixed with `space`. */
export interface ContainerOwner {
  readonly pod?: Pod;
  readonly statuses?: readonly ContainerStatus[] | undefined;
  readonly space: string;
}

export function containerLines(title: string, containers: readonly Container[], of: ContainerOwner): Lines {
  return [
    `${of.space}${title}:${containers.length === 0 ? ' <none>' : ''}`,
    containers.flatMap((container) => [
      `${of.space === '' ? '' : ' '}${container.name}:`,
      oneContainer(
        container,
        of.statuses?.findLast(({ name }) => name === container.name),
        of.pod,
      ),
    ]),
  ];
}

function oneContainer(container: Container, status: ContainerStatus | undefined, pod: Pod | undefined): Lines {
  const { image = '', ports = [], command = [], args = [], securityContext, volumeDevices = [] } = container;
  return [
    ...(status ? [`Container ID:\t${status.containerID ?? ''}`] : []),
    `Image:\t${image}`,
    ...(status ? [`Image ID:\t${status.imageID}`] : []),
    portLine(
      'Port',
      ports.map((port) => portText(port, port.containerPort)),
    ),
    portLine(
      'Host Port',
      ports.map((port) => portText(port, port.hostPort ?? 0)),
    ),
    ...seccompLines(securityContext?.seccompProfile, true),
    ...(command.length > 0 ? ['Command:', command.flatMap((each) => each.split('\n'))] : []),
    ...(args.length > 0 ? ['Args:', args.flatMap((each) => each.split('\n'))] : []),
    ...(status ? statusLines(status) : []),
    ...resourceLines(container.resources),
    ...probeLine('Liveness', container.livenessProbe),
    ...probeLine('Readiness', container.readinessProbe),
    ...probeLine('Startup', container.startupProbe),
    ...sourceLines(container),
    ...variableLines(container, pod),
    ...mountLines(container),
    ...(volumeDevices.length > 0
      ? [
          `Devices:${noMounts(container)}`,
          volumeDevices.toSorted(by(({ devicePath }) => devicePath)).map(({ devicePath, name }) => `${devicePath} from ${name}`),
        ]
      : []),
  ];
}

const portText = ({ protocol, name }: ContainerPort, port: number): string => `${port}/${protocol ?? ''}${name ? ` (${name})` : ''}`;
const portLine = (title: string, ports: readonly string[]): string =>
  `${title}${ports.length > 1 ? 's' : ''}:\t${ports.join(', ') || '<none>'}`;

export function seccompLines(profile: { readonly type: string; readonly localhostProfile?: string } | undefined, isNested: boolean): Lines {
  if (!profile) return [];
  const local = profile.type === 'Localhost' ? [`LocalhostProfile:\t${profile.localhostProfile ?? ''}`] : [];
  return [`SeccompProfile:\t${profile.type}`, ...(isNested ? [local] : local)];
}

// ---- status ----

function statusLines({ state, lastState, ready, restartCount }: ContainerStatus): Lines {
  return [
    ...stateLines('State', state),
    ...(lastState?.terminated ? stateLines('Last State', lastState) : []),
    `Ready:\t${yesOrNo(ready)}`,
    `Restart Count:\t${restartCount}`,
  ];
}

function stateLines(title: string, { running, waiting, terminated }: ContainerState = {}): Lines {
  if (running) return [`${title}:\tRunning`, [`Started:\t${date(running.startedAt)}`]];
  if (waiting || !terminated) return [`${title}:\tWaiting`, waiting?.reason ? [`Reason:\t${waiting.reason}`] : []];
  const { reason, message, exitCode, signal = 0, startedAt, finishedAt } = terminated;
  return [
    `${title}:\tTerminated`,
    [
      ...(reason ? [`Reason:\t${reason}`] : []),
      ...(message ? [`Message:\t${message}`] : []),
      `Exit Code:\t${exitCode}`,
      ...(signal > 0 ? [`Signal:\t${signal}`] : []),
      `Started:\t${date(startedAt)}`,
      `Finished:\t${date(finishedAt)}`,
    ],
  ];
}

export const resourceLines = (resources: ResourceRequirements | undefined): Lines => [
  ...amountLines('Limits', resources?.limits),
  ...amountLines('Requests', resources?.requests),
];

// ---- probes ----

const probeLine = (title: string, probe: Probe | undefined): Lines => (probe ? [`${title}:\t${probeText(probe)}`] : []);

function probeText(probe: Probe): string {
  const {
    initialDelaySeconds = 0,
    timeoutSeconds = 0,
    periodSeconds = 0,
    successThreshold = 0,
    failureThreshold = 0,
    exec,
    httpGet,
    tcpSocket,
    grpc,
  } = probe;
  const rhythm = `delay=${initialDelaySeconds}s timeout=${timeoutSeconds}s period=${periodSeconds}s #success=${successThreshold} #failure=${failureThreshold}`;
  if (exec) return `exec [${(exec.command ?? []).join(' ')}] ${rhythm}`;
  if (httpGet) return `http-get ${urlOf(httpGet)} ${rhythm}`;
  if (tcpSocket) return `tcp-socket ${tcpSocket.host ?? ''}:${tcpSocket.port} ${rhythm}`;
  return grpc ? `grpc <pod>:${grpc.port} ${grpc.service ?? ''} ${rhythm}` : `unknown ${rhythm}`;
}

/** Formats the URL as Go does: a `?` in the path is escaped rather than treated as a query. */
function urlOf({ scheme, host = '', port, path = '' }: NonNullable<Probe['httpGet']>): string {
  const escapedPath = path === '*' ? path : encodeURI(path).replace(/[?#!'()*]/g, (c) => `%${c.charCodeAt(0).toString(16).toUpperCase()}`);
  return `${(scheme ?? '').toLowerCase()}://${host.includes(':') ? `[${host}]` : host}:${port}${path === '' || path.startsWith('/') ? '' : '/'}${escapedPath}`;
}

// ---- environment ----

function sourceLines({ envFrom = [] }: Container): Lines {
  if (envFrom.length === 0) return [];
  return [
    'Environment Variables from:',
    envFrom.map(({ configMapRef, secretRef, prefix }) => {
      const reference = configMapRef ?? secretRef;
      const from = configMapRef ? 'ConfigMap' : secretRef ? 'Secret' : '';
      return `${reference?.name ?? ''}\t${from}${prefix ? ` with prefix '${prefix}'` : ''}\tOptional: ${reference?.optional === true}`;
    }),
  ];
}

function variableLines(container: Container, pod: Pod | undefined): Lines {
  const { env = [] } = container;
  return env.length === 0 ? ['Environment:\t<none>'] : ['Environment:', env.flatMap((variable) => variableLine(variable, container, pod))];
}

function variableLine({ name, value: text = '', valueFrom }: EnvVar, container: Container, pod: Pod | undefined): readonly string[] {
  if (!valueFrom) return text.split('\n').map((line, i) => `${i === 0 ? `${name}:` : ''}\t${line}`);
  const { fieldRef, resourceFieldRef, secretKeyRef, configMapKeyRef } = valueFrom;
  if (fieldRef) return [`${name}:\t${fieldValue(fieldRef.fieldPath, pod)} (${fieldRef.apiVersion ?? ''}:${fieldRef.fieldPath})`];
  if (resourceFieldRef) return [`${name}:\t${resourceValue(resourceFieldRef, container)} (${resourceFieldRef.resource})`];
  if (secretKeyRef)
    return [
      `${name}:\t<set to the key '${secretKeyRef.key}' in secret '${secretKeyRef.name ?? ''}'>\tOptional: ${secretKeyRef.optional === true}`,
    ];
  return configMapKeyRef
    ? [
        `${name}:\t<set to the key '${configMapKeyRef.key}' of config map '${configMapKeyRef.name ?? ''}'>\tOptional: ${configMapKeyRef.optional === true}`,
      ]
    : [];
}

/** kubectl resolves only these two fields; the kubelet supports more. */
function fieldValue(path: string, pod: Pod | undefined): string {
  return path === 'metadata.name' ? (pod?.metadata.name ?? '') : path === 'metadata.namespace' ? (pod?.metadata.namespace ?? '') : '';
}

function resourceValue({ resource, divisor = '0' }: ResourceFieldSelector, { resources }: Container): string {
  const [, part, name = ''] = /^(limits|requests)\.(cpu|memory|ephemeral-storage|hugepages-.*)$/.exec(resource) ?? [];
  if (part !== 'limits' && part !== 'requests') return '';
  const count = name === 'cpu' ? milliValue : value;
  const amount = Math.ceil(count(resources?.[part]?.[name] ?? '0') / (count(divisor) || count('1')));
  return amount === 0 && (resource === 'limits.cpu' || resource === 'limits.memory') ? 'node allocatable' : String(amount);
}

// ---- mounts ----

const noMounts = ({ volumeMounts = [] }: Container): string => (volumeMounts.length === 0 ? '\t<none>' : '');

function mountLines(container: Container): Lines {
  const mounts = (container.volumeMounts ?? []).toSorted(by(({ mountPath }) => mountPath));
  return [
    `Mounts:${noMounts(container)}`,
    mounts.map(
      ({ mountPath, name, readOnly, subPath }) =>
        `${mountPath} from ${name} (${readOnly ? 'ro' : 'rw'}${subPath ? `,path=${goQuote(subPath)}` : ''})`,
    ),
  ];
}
