// PriorityLevelConfigurations (models pkg/registry/flowcontrol/prioritylevelconfiguration).
import type { PriorityLevelConfiguration, PriorityLevelConfigurationSpec } from '../generated/types.ts';
import { change, fill } from '../defaults/fill.ts';
import { age } from '../printing.ts';
import { defineFlowControlKind } from './flow-control.ts';
import { priorityLevelRules } from '../validation/flow-control.ts';

function withDefaults(spec: PriorityLevelConfigurationSpec): PriorityLevelConfigurationSpec {
  const exempt = spec.type === 'Exempt' && !spec.exempt ? { ...spec, exempt: {} } : spec;
  return change(
    change(exempt, 'exempt', (each) => fill(each, { nominalConcurrencyShares: 0, lendablePercent: 0 })),
    'limited',
    (limited) => {
      const filled = fill(limited, { nominalConcurrencyShares: 30, lendablePercent: 0 });
      return change(filled, 'limitResponse', (response) =>
        change(response, 'queuing', ({ queues, handSize, queueLengthLimit }) => ({
          queues: queues || 64,
          handSize: handSize || 8,
          queueLengthLimit: queueLengthLimit || 50,
        })),
      );
    },
  );
}

export const priorityLevelConfigurationKind = defineFlowControlKind<PriorityLevelConfiguration>({
  kind: 'PriorityLevelConfiguration',
  plural: 'prioritylevelconfigurations',
  defaults: (level) => (level.spec ? { ...level, spec: withDefaults(level.spec) } : level),
  rules: priorityLevelRules,
  row: ({ metadata, spec }, nowMs) => {
    const { limited } = spec ?? {};
    const queuing = limited?.limitResponse?.queuing;
    return [
      metadata.name ?? '',
      spec?.type ?? '',
      limited?.nominalConcurrencyShares ?? '<none>',
      queuing?.queues ?? '<none>',
      queuing?.handSize ?? '<none>',
      queuing?.queueLengthLimit ?? '<none>',
      age(metadata.creationTimestamp, nowMs),
    ];
  },
});
