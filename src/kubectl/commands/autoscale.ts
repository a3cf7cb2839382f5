// kubectl autoscale (models kubectl's pkg/cmd/autoscale).
import type { JsonObject } from '../../sim/api/generated/types.ts';
import { apiVersionOf } from '../../sim/api/meta.ts';
import { canonicalQuantity, quantityError } from '../../sim/api/quantity.ts';
import type { Command } from '../command.ts';
import { KubectlError } from '../errors.ts';
import { FILE_FLAGS } from '../files.ts';
import { bool, flag } from '../flags.ts';
import { resetPrinter, dryRunOf, report } from '../print.ts';
import type { Task } from '../program.ts';
import type { Item } from '../resources.ts';
import { visit } from '../selection.ts';
import type { Shell } from '../shell.ts';
import { RECORD, checkWriteFlags, writeFlags } from '../writes.ts';
import { createGenerated } from './create/generator.ts';

export const autoscale: Command = {
  name: 'autoscale',
  about:
    'Creates an autoscaler that automatically chooses and sets the number of pods that run in a Kubernetes cluster. The command will attempt to use the autoscaling/v2 API first, in case of an error, it will fall back to autoscaling/v1 API.',
  flags: [
    ...FILE_FLAGS,
    ...writeFlags('kubectl-autoscale'),
    bool('save-config'),
    flag('min', 'int32', { initial: '-1' }),
    flag('max', 'int32', { initial: '-1', required: true }),
    flag('cpu'),
    flag('memory'),
    flag('name'),
    RECORD,
    flag('cpu-percent', 'int32', {
      initial: '-1',
      deprecated: "Use --cpu with percentage or resource quantity format (e.g., '70%' for utilization or '500m' for milliCPU).",
    }),
  ],
  *run(shell) {
    const { flags } = shell;
    const [min, max, percent, cpu, memory] = [
      flags.number('min'),
      flags.number('max'),
      flags.number('cpu-percent'),
      flags.text('cpu'),
      flags.text('memory'),
    ];
    checkWriteFlags(shell);
    if (max < 1) throw new KubectlError(`--max=MAXPODS is required and must be at least 1, max: ${max}`);
    if (max < min) throw new KubectlError(`--max=MAXPODS must be larger or equal to --min=MINPODS, max: ${max}, min: ${min}`);
    if (percent > 0 && cpu !== '') throw new KubectlError('--cpu-percent and --cpu are mutually exclusive');
    const metrics = [
      ...(percent > 0 ? [metric('cpu', `${percent}%`)] : []),
      ...(cpu === '' ? [] : [metric('cpu', cpu)]),
      ...(memory === '' ? [] : [metric('memory', memory)]),
    ];
    const spec = { maxReplicas: max, ...(metrics.length > 0 && { metrics }), ...(min > 0 && { minReplicas: min }) };
    const count = yield* visit(shell, shell.words, {}, (item) => autoscaleItem(shell, item, spec));
    if (count === 0 && shell.errors.length === 0) throw new KubectlError('no objects passed to autoscale');
  },
};

/** Parses a target: a percentage of the request (`70%`) or an average value per pod. Bare numbers are millicores or mebibytes. */
function metric(name: 'cpu' | 'memory', given: string): JsonObject {
  const text = given.trim();
  if (text.endsWith('%') && !/^\d+%$/.test(text)) throw new KubectlError(`invalid percentage value: ${text.slice(0, -1)}`);
  const amount = /^[+-]?(?:\d+\.?\d*|\.\d+)$/.test(text) ? `${Number(text)}${name === 'cpu' ? 'm' : 'Mi'}` : text;
  if (!text.endsWith('%') && quantityError(amount) !== undefined) throw new KubectlError(`invalid resource ${name} value: ${text}`);
  const target = text.endsWith('%')
    ? { averageUtilization: Number(text.slice(0, -1)), type: 'Utilization' }
    : { averageValue: canonicalQuantity(amount), type: 'AverageValue' };
  return { resource: { name, target }, type: 'Resource' };
}

function* autoscaleItem(shell: Shell, { kind, name }: Item, spec: JsonObject): Task {
  const apiVersion = apiVersionOf(kind.group, kind.version);
  if (!kind.subresources.includes('scale'))
    throw new KubectlError(
      `cannot autoscale a ${kind.kind}: could not find scale subresource for ${kind.group}/${kind.version}, Resource=${kind.plural} in discovery information`,
    );
  const scaler = {
    apiVersion: 'autoscaling/v2',
    kind: 'HorizontalPodAutoscaler',
    metadata: { name: shell.flags.text('name') || name },
    spec: { ...spec, scaleTargetRef: { apiVersion, kind: kind.kind, name } },
    status: { currentMetrics: null, desiredReplicas: 0 },
  };
  report(resetPrinter(shell), dryRunOf(shell) === 'client' ? 'created' : 'autoscaled', yield* createAny(shell, scaler), true);
}

/** If the server rejects the object, retries with the older API version, provided that it can express the spec. */
function* createAny(shell: Shell, scaler: JsonObject): Task<JsonObject> {
  try {
    return yield* createGenerated(shell, scaler);
  } catch (error) {
    if (!(error instanceof KubectlError)) throw error;
    const [cpu, memory] = [shell.flags.text('cpu').trim(), shell.flags.text('memory')];
    if (cpu === '' || memory !== '' || !cpu.endsWith('%')) {
      throw new KubectlError(
        `failed to create autoscaling/v2 HPA and the configuration is incompatible with autoscaling/v1: ${cpu === '' ? 'empty input' : '%!w(<nil>)'}`,
      );
    }
    const { metrics: _, ...spec } = scaler['spec'] as JsonObject;
    return yield* createGenerated(shell, {
      ...scaler,
      apiVersion: 'autoscaling/v1',
      spec,
      status: { currentReplicas: 0, desiredReplicas: 0 },
    });
  }
}
