// The simulated fields of a kubeconfig, with the type names that kubectl 1.36 prints.
import { BOOL, type GoType, STRING, listOf, strings, struct } from '../unmarshal.ts';

const BYTES: GoType = { name: '[]uint8', form: 'text' };

const CLUSTER = struct('v1.Cluster', {
  ...strings('server', 'certificate-authority'),
  'certificate-authority-data': BYTES,
  'insecure-skip-tls-verify': BOOL,
});
const USER = struct('v1.AuthInfo', {
  ...strings('token', 'tokenFile', 'username', 'password', 'as', 'client-certificate', 'client-key'),
  'client-certificate-data': BYTES,
  'client-key-data': BYTES,
  'as-groups': listOf(STRING),
});
export const KUBECONFIG = struct('v1.Config', {
  clusters: listOf(struct('v1.NamedCluster', { name: STRING, cluster: CLUSTER })),
  users: listOf(struct('v1.NamedAuthInfo', { name: STRING, user: USER })),
  contexts: listOf(struct('v1.NamedContext', { name: STRING, context: struct('v1.Context', strings('cluster', 'user', 'namespace')) })),
  'current-context': STRING,
});
