// APIServices (models kube-aggregator's pkg/registry/apiservice). All are served locally.
import { findCondition } from '../conditions.ts';
import type { APIService, APIServiceSpec } from '../generated/types.ts';
import { change, fill } from '../defaults/fill.ts';
import { age } from '../printing.ts';
import { pathSegmentName } from '../validation/names.ts';
import { defineKind, restoreFields, resetMetaForStatus } from './define.ts';
import { apiServiceRules, apiServiceStatus, apiServiceUpdate } from '../validation/registrations.ts';
import { onCreate, onUpdate } from '../validation/updates.ts';

const empty: APIServiceSpec = { groupPriorityMinimum: 0, versionPriority: 0 };

function available({ status }: APIService): string {
  const condition = findCondition(status?.conditions, 'Available');
  if (condition === undefined) return 'Unknown';
  return condition.status === 'True' ? 'True' : `${condition.status} (${condition.reason ?? ''})`;
}

export const apiServiceKind = defineKind<APIService>({
  group: 'apiregistration.k8s.io',
  version: 'v1',
  kind: 'APIService',
  plural: 'apiservices',
  categories: ['api-extensions'],
  namespaced: false,
  subresources: ['status'],
  schema: 'io.k8s.kube-aggregator.pkg.apis.apiregistration.v1.APIService',
  unconditionalUpdate: false,
  nameRule: pathSegmentName,
  checksMetadata: false,
  anyFinalizers: true,
  defaults: (service) => change(service, 'spec', (spec) => change(spec, 'service', (target) => fill(target, { port: 443 }))),
  prepareForCreate: (service, { now }) => ({
    ...service,
    status: service.spec?.service
      ? {}
      : {
          conditions: [
            {
              type: 'Available',
              status: 'True',
              lastTransitionTime: now,
              reason: 'Local',
              message: 'Local APIServices are always available',
            },
          ],
        },
  }),
  prepareForUpdate: (next, old) => restoreFields(next, old, 'status'),
  validate: onCreate(apiServiceRules),
  validateUpdate: onUpdate(apiServiceUpdate),
  status: {
    prepareForUpdate: (next, old) => resetMetaForStatus(restoreFields(next, old, 'spec'), old),
    validateUpdate: onUpdate(apiServiceStatus),
  },
  row: (service, nowMs) => {
    const { service: target } = service.spec ?? empty;
    return [
      service.metadata.name ?? '',
      target ? `${target.namespace ?? ''}/${target.name ?? ''}` : 'Local',
      available(service),
      age(service.metadata.creationTimestamp, nowMs),
    ];
  },
});
