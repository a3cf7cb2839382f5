// The client library gives each field of type IntOrString or MicroTime the description of that type. These are Wheelhouse's own.
const CONTAINER_PORT = 'The port of the container to connect to: a number from 1 to 65535, or the name of one of its ports.';

/** By `Type.field`, in any group. */
export const FIELD_TEXTS: Readonly<Record<string, string | undefined>> = {
  'ServicePort.targetPort':
    'Number or name of the port on the pods to which the Service sends connections. A name is looked up in the container ports of each pod. Defaults to the value of `port`.',
  'HTTPGetAction.port': CONTAINER_PORT,
  'TCPSocketAction.port': CONTAINER_PORT,
  'NetworkPolicyPort.port': 'The port that the rule allows: a number, or the name of a port of the pod. If unset, it allows every port.',
  'RollingUpdateDeployment.maxSurge':
    'How many pods above `replicas` may exist during an update: a number, or a percentage that is rounded up. Defaults to 25%.',
  'RollingUpdateDeployment.maxUnavailable':
    'How many pods may be unavailable during an update: a number, or a percentage that is rounded down. Defaults to 25%.',
  'RollingUpdateDaemonSet.maxSurge':
    'How many nodes may run a new pod beside the old one during an update: a number, or a percentage that is rounded up. Defaults to 0.',
  'RollingUpdateDaemonSet.maxUnavailable':
    'How many nodes may lack an available pod during an update: a number, or a percentage that is rounded up. Defaults to 1.',
  'RollingUpdateStatefulSetStrategy.maxUnavailable':
    'How many pods may be unavailable during an update: a number or a percentage. Defaults to 1.',
  'PodDisruptionBudgetSpec.minAvailable': 'How many of the selected pods must stay available after an eviction: a number or a percentage.',
  'PodDisruptionBudgetSpec.maxUnavailable':
    'How many of the selected pods may be unavailable after an eviction: a number or a percentage. Cannot be set with `minAvailable`.',
  'LeaseSpec.acquireTime': 'When the current holder took the lease.',
  'LeaseSpec.renewTime': 'When the current holder last renewed the lease.',
  'Event.eventTime': 'When the event was first seen.',
  'EventSeries.lastObservedTime': 'When the event was last seen.',
};
