import type { Namespace } from '../../api/generated/types.ts';
import { resourceOf } from '../call.ts';
import { StatusError, forbidden, notFound } from '../../api/status.ts';
import { forbid, getCached } from './plugin.ts';
import type { AdmissionPlugin } from './plugin.ts';

const immortal = new Set(['default', 'kube-system', 'kube-public']);
const NAMESPACES = { group: '', resource: 'namespaces' };

/** Models NamespaceLifecycle: rejects creates in missing or terminating namespaces, and protects system namespaces from deletion. */
export const namespaceLifecycle: AdmissionPlugin = {
  name: 'NamespaceLifecycle',
  resources: ['*'],
  operations: ['CREATE', 'UPDATE', 'DELETE'],
  admit(object, attributes) {
    const { call, operation } = attributes;
    const { namespace } = call.request;
    if (namespace === '' || resourceOf(call).name === 'namespaces') return object;
    const found = getCached(attributes, 'namespaces', '', namespace) as Namespace | undefined;
    if (!found) throw new StatusError(notFound(NAMESPACES, namespace));
    if (operation !== 'CREATE' || found.status?.phase !== 'Terminating') return object;
    const cause = { reason: 'NamespaceTerminating', message: `namespace ${namespace} is being terminated`, field: 'metadata.namespace' };
    return forbid(attributes, object, `unable to create new content in namespace ${namespace} because it is being terminated`, [cause]);
  },
  // Checked here because DELETE requests skip mutating admission.
  validate(_, { call, operation }) {
    const { name } = call.request;
    if (operation === 'DELETE' && resourceOf(call).name === 'namespaces' && immortal.has(name))
      throw new StatusError(forbidden(NAMESPACES, name, 'this namespace may not be deleted'));
  },
};
