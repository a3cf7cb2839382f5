// The rules for probes and lifecycle hooks.
import type { Container, Lifecycle, LifecycleHandler, Probe } from '../generated/types.ts';
import type { Check, Rules, Table } from './engine.ts';
import { httpHeaderName, portName, portNumber } from './names.ts';
import type { InPod } from './pod-context.ts';
import {
  absentAs,
  atLeast,
  cases,
  derived,
  each,
  exactlyOne,
  fields,
  forbidden,
  format,
  invalid,
  missing,
  must,
  oneOf,
  provided,
  range,
  reportAt,
  required,
} from './rules.ts';

const port: Check<number | string> = absentAs(
  0,
  format((value) => (typeof value === 'string' ? portName(value) : portNumber(value))),
);

const actions: Table<Probe & LifecycleHandler, InPod> = {
  exec: { command: required() },
  httpGet: {
    path: required(),
    port,
    scheme: absentAs<string, unknown, unknown>('', oneOf(['HTTP', 'HTTPS'])),
    httpHeaders: each(derived(({ name }) => name, reportAt('..', format(httpHeaderName)))),
  },
  tcpSocket: { port },
  grpc: { port },
  sleep: must(
    ({ seconds }, { context: { spec } }) =>
      spec.terminationGracePeriodSeconds === undefined || (seconds >= 0 && seconds <= spec.terminationGracePeriodSeconds),
    (_, { context }) => `must be non-negative and less than terminationGracePeriodSeconds (${context.spec.terminationGracePeriodSeconds})`,
    ({ seconds }) => seconds,
  ),
};

const handler: Check<Probe & LifecycleHandler, InPod> = exactlyOne(actions, {
  none: missing('must specify a handler type'),
  extra: forbidden('may not specify more than 1 handler type'),
});

const probe: Rules<Probe, InPod> = [
  handler,
  fields(['initialDelaySeconds', 'timeoutSeconds', 'periodSeconds', 'successThreshold', 'failureThreshold'], atLeast(0)),
  { terminationGracePeriodSeconds: atLeast(1, 'must be greater than 0') },
];

const restartingProbe: Rules<Probe, InPod> = [probe, { successThreshold: absentAs(0, range(1, 1, 'must be 1')) }];

const numbered = (prefix: string, count: number): string[] => Array.from({ length: count }, (_, i) => `${prefix}${i + 1}`);

const linuxSignals = [
  ...'ABRT ALRM BUS CHLD CLD CONT FPE HUP ILL INT IO IOT KILL PIPE POLL PROF PWR QUIT RTMAX RTMIN'.split(' '),
  ...'SEGV STKFLT STOP SYS TERM TRAP TSTP TTIN TTOU URG USR1 USR2 VTALRM WINCH XCPU XFSZ'.split(' '),
  ...numbered('RTMAX-', 14),
  ...numbered('RTMIN+', 15),
]
  .map((name) => `SIG${name}`)
  .sort();

const lifecycle: Rules<Lifecycle, InPod> = {
  postStart: handler,
  preStop: handler,
  stopSignal: [
    provided(({ context }) => !context.spec.os, forbidden('may not be set for containers with empty `spec.os.name`')),
    cases((_, { context }) => context.spec.os?.name, { windows: oneOf(['SIGKILL', 'SIGTERM']), linux: oneOf(linuxSignals) }),
  ],
};

export const hooksAndProbes: Rules<Container, InPod> = {
  lifecycle,
  livenessProbe: restartingProbe,
  readinessProbe: [probe, { terminationGracePeriodSeconds: invalid('must not be set for readinessProbes') }],
  startupProbe: restartingProbe,
};
