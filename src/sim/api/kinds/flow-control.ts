// The parts that FlowSchemas and PriorityLevelConfigurations have in common.
import type { FlowSchema, PriorityLevelConfiguration } from '../generated/types.ts';
import { schemaName } from '../schema.ts';
import type { Rules } from '../validation/engine.ts';
import { compile } from '../validation/engine.ts';
import { subdomainName } from '../validation/names.ts';
import { defineKind, restoreFields } from './define.ts';
import type { KindDescription, KindOf } from './define.ts';
import { flowConditions } from '../validation/flow-control.ts';
import { metadataChange, onCreate, onUpdate } from '../validation/updates.ts';

type Description<T extends FlowSchema | PriorityLevelConfiguration> = Pick<
  KindDescription<T>,
  'kind' | 'plural' | 'defaults' | 'row' | 'rowOrder'
> & { readonly rules: Rules<T> };

export function defineFlowControlKind<T extends FlowSchema | PriorityLevelConfiguration>({
  rules,
  ...description
}: Description<T>): KindOf<T> {
  return defineKind<T>({
    group: 'flowcontrol.apiserver.k8s.io',
    version: 'v1',
    namespaced: false,
    subresources: ['status'],
    schema: schemaName('flowcontrol.v1', description.kind),
    unconditionalUpdate: false,
    generation: ['spec'],
    nameRule: subdomainName,
    ...description,
    prepareForCreate: (object) => ({ ...object, status: {} }),
    prepareForUpdate: (next, old) => restoreFields(next, old, 'status'),
    validate: onCreate(rules),
    validateUpdate: onUpdate([metadataChange, compile<T, unknown, unknown>(rules)]),
    status: { prepareForUpdate: (next, old) => restoreFields(next, old, 'spec'), validateUpdate: onUpdate(flowConditions) },
  });
}
