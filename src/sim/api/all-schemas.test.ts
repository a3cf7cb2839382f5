import { expect, it } from 'vitest';
import { allSchemas } from './all-schemas.ts';

/** The kinds that the default cluster writes while it boots or is idle. */
const BOOT_KINDS = {
  'api.apps.v1': ['ControllerRevision', 'DaemonSet', 'Deployment', 'ReplicaSet'],
  'api.authentication.v1': ['TokenRequest'],
  'api.coordination.v1': ['Lease'],
  'api.core.v1': ['Binding', 'ConfigMap', 'Endpoints', 'Event', 'Namespace', 'Node', 'Pod', 'Service', 'ServiceAccount'],
  'api.discovery.v1': ['EndpointSlice'],
  'api.events.v1': ['Event'],
  'api.flowcontrol.v1': ['FlowSchema', 'PriorityLevelConfiguration'],
  'api.networking.v1': ['IPAddress', 'ServiceCIDR'],
  'api.rbac.v1': ['ClusterRole', 'ClusterRoleBinding', 'Role', 'RoleBinding'],
  'api.scheduling.v1': ['PriorityClass'],
  'api.storage.v1': ['CSIDriver', 'CSINode', 'StorageClass'],
  'kube-aggregator.pkg.apis.apiregistration.v1': ['APIService'],
};

it('keeps the copy of the schemas for a boot current (update it with `vitest --update`)', async () => {
  const { schemas, wire } = allSchemas();
  const names = new Set(Object.entries(BOOT_KINDS).flatMap(([version, kinds]) => kinds.map((kind) => `io.k8s.${version}.${kind}`)));
  // Include every referenced type, so that a missing download cannot leave a schema half resolved.
  for (const name of names) for (const [, used = ''] of JSON.stringify(schemas[name]).matchAll(/\/schemas\/([^"]+)/g)) names.add(used);
  const pick = (all: object): object => Object.fromEntries(Object.entries(all).filter(([name]) => names.has(name)));
  await expect(`${JSON.stringify({ schemas: pick(schemas), wire: pick(wire) })}\n`).toMatchFileSnapshot('generated/boot-schemas.json');
});
