// Finds the programs that are not simulated, and that a binding lets call the API server. What they ask of it is not known.
import type { Pod, Role, RoleBinding } from '#sim/api/generated/types.ts';
import { unknownProgramIn } from './assumptions.ts';
import type { ClusterReader } from './cluster-reader.ts';
import { bindingsIn, roleOf } from './roles.ts';

export interface UnknownClient {
  readonly program: string;
  readonly role: Role;
}

/** Lists the pods that run as one of a binding's subjects. */
function podsOfBinding(cluster: ClusterReader, { metadata, subjects = [] }: RoleBinding): readonly Pod[] {
  return subjects.flatMap(({ kind, name, namespace = metadata.namespace }) => {
    const pods = kind === 'ServiceAccount' ? (cluster.list('pods', namespace) as readonly Pod[]) : [];
    return pods.filter(({ spec }) => spec?.serviceAccountName === name);
  });
}

/** Lists the unknown programs that run in a namespace, each with a role that it has there. */
export function unknownClientsIn(cluster: ClusterReader, namespace: string | undefined): readonly UnknownClient[] {
  return bindingsIn(cluster).flatMap((binding) => {
    const role = (binding.metadata.namespace ?? namespace) === namespace ? roleOf(cluster, binding) : undefined;
    if (!role) return [];

    const pods = podsOfBinding(cluster, binding).filter(({ metadata }) => metadata.namespace === namespace);
    const [program] = pods.flatMap((pod) => unknownProgramIn(cluster.kernel, pod) ?? []);
    return program === undefined ? [] : { program, role };
  });
}

/** Whether all users of a role are unknown programs, so that it is not known which of its rules they need. */
export function hasOnlyUnknownClients(cluster: ClusterReader, role: Role): boolean {
  const bindings = bindingsIn(cluster).filter((binding) => roleOf(cluster, binding) === role);
  return bindings.every((binding) => {
    const hasOnlyAccounts = binding.subjects?.every(({ kind }) => kind === 'ServiceAccount') ?? false;
    const pods = podsOfBinding(cluster, binding);
    return hasOnlyAccounts && pods.some((pod) => unknownProgramIn(cluster.kernel, pod) !== undefined);
  });
}
