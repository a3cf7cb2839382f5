// Services (models pkg/registry/core/service). The server allocates cluster IPs and node ports.
import type { Service, ServicePort, ServiceSpec } from '../generated/types.ts';
import { change, omitField } from '../defaults/fill.ts';
import { defaultService } from '../defaults/service.ts';
import { age, formatLabels } from '../printing.ts';
import { schemaName } from '../schema.ts';
import { labelName } from '../validation/names.ts';
import { warningsOf } from '../validation/engine.ts';
import { defineKind, restoreFields } from './define.ts';
import { withoutOldFields } from './service-type-change.ts';
import { serviceAdvice, serviceRules, serviceStatus, serviceUpdate } from '../validation/service.ts';
import { onCreate, onUpdate } from '../validation/updates.ts';

const emptySpec: ServiceSpec = {};

/** Drops internalTrafficPolicy from ExternalName Services, where it was once defaulted but has no meaning. */
function withoutInternalPolicy(service: Service): Service {
  return service.spec?.type === 'ExternalName' ? change(service, 'spec', (spec) => omitField(spec, 'internalTrafficPolicy')) : service;
}

function prepareForUpdate(before: Service, old: Service): Service {
  const next = withoutInternalPolicy(before);
  const kept = change(restoreFields(next, old, 'status'), 'spec', (spec) => withoutOldFields(spec, old.spec ?? emptySpec));
  return kept.spec?.type === 'LoadBalancer' || kept.status?.loadBalancer?.ingress === undefined
    ? kept
    : { ...kept, status: { ...kept.status, loadBalancer: {} } };
}

/** Formats the sorted IPs or hostnames of a load balancer. */
export function balancerCell(list: readonly { readonly ip?: string; readonly hostname?: string }[] | undefined): string {
  return [...new Set((list ?? []).map(({ ip, hostname }) => ip || (hostname ?? '')).filter((text) => text !== ''))].sort().join(',');
}

function externalCell({ spec = emptySpec, status }: Service): string {
  const ips = spec.externalIPs ?? [];
  switch (spec.type) {
    case 'ClusterIP':
    case 'NodePort':
      return ips.length > 0 ? ips.join(',') : '<none>';
    case 'LoadBalancer':
      return [balancerCell(status?.loadBalancer?.ingress), ...ips].filter((text) => text !== '').join(',') || '<pending>';
    case 'ExternalName':
      return spec.externalName ?? '';
    case undefined:
      return '<unknown>';
  }
}

function portCell({ port, nodePort, protocol }: ServicePort): string {
  return nodePort ? `${port}:${nodePort}/${protocol ?? ''}` : `${port}/${protocol ?? ''}`;
}

export const serviceKind = defineKind<Service>({
  group: '',
  version: 'v1',
  kind: 'Service',
  plural: 'services',
  shortNames: ['svc'],
  categories: ['all'],
  namespaced: true,
  subresources: ['proxy', 'status'],
  schema: schemaName('core.v1', 'Service'),
  createOnUpdate: true,
  nameRule: labelName,
  defaults: defaultService,
  prepareForCreate: (service) => ({ ...withoutInternalPolicy(service), status: { loadBalancer: {} } }),
  prepareForUpdate,
  validate: onCreate(serviceRules),
  validateUpdate: onUpdate(serviceUpdate),
  status: { prepareForUpdate: (next, old) => restoreFields(next, old, 'spec'), validateUpdate: onUpdate(serviceStatus) },
  warnings: (service) => warningsOf(serviceAdvice, service),
  selectableFields: ({ spec }) => ({ 'spec.clusterIP': spec?.clusterIP ?? '', 'spec.type': spec?.type ?? '' }),
  row: (service, nowMs) => {
    const { metadata, spec = emptySpec } = service;
    const ports = (spec.ports ?? []).map(portCell).join(',');
    return [
      metadata.name ?? '',
      spec.type ?? '',
      spec.clusterIPs?.[0] ?? '<none>',
      externalCell(service),
      ports || '<none>',
      age(metadata.creationTimestamp, nowMs),
      formatLabels(spec.selector),
    ];
  },
});
