// Validation shared by FlowSchemas and PriorityLevelConfigurations (pkg/registry/flowcontrol).
import type { FlowSchema, PriorityLevelConfiguration } from '../generated/types.ts';
import { schemaName } from '../schema.ts';
import type { Errors } from '../validation/field.ts';
import { subdomainName } from '../validation/names.ts';
import { defineKind, restoreFields } from './define.ts';
import type { KindDescription, KindOf } from './define.ts';
import { validateFlowConditions } from '../validation/flow-control-checks.ts';

type Description<T extends FlowSchema | PriorityLevelConfiguration> = Pick<
  KindDescription<T>,
  'kind' | 'plural' | 'defaults' | 'row' | 'rowOrder'
> & { validate(object: T, errors: Errors): void };

export function defineFlowControlKind<T extends FlowSchema | PriorityLevelConfiguration>(description: Description<T>): KindOf<T> {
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
    validateUpdate: (next, _old, errors, checks) => {
      checks.metadata();
      description.validate(next, errors);
    },
    status: {
      prepareForUpdate: (next, old) => restoreFields(next, old, 'spec'),
      validateUpdate: ({ status }, _old, errors) => validateFlowConditions(status?.conditions ?? [], errors),
    },
  });
}
