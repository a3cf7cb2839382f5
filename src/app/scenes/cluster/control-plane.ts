// The state of the control plane's components, each of which has one home in the picture however many instances it has.
import { instanceOf, kindOf } from '#lib/kubernetes/actor-id.ts';
import { MACHINE_NAMES, machineId } from '#lib/kubernetes/control-plane.ts';
import type { ComponentFacts } from '#protocol/index.ts';
import { lacksQuorum } from '../diagram/quorum.ts';

/** The kind of actor that lives in each home, from top to bottom. */
export const COMPONENT_KINDS = {
  controllers: 'kube-controller-manager',
  scheduler: 'kube-scheduler',
  apiServer: 'kube-apiserver',
  etcd: 'etcd',
} as const;

export type ComponentHome = keyof typeof COMPONENT_KINDS;

export interface Component {
  /** `absent`: it has not been installed yet. */
  readonly state: 'running' | 'stopped' | 'noQuorum' | 'absent';
  /** A real cluster has none, and a highly available control plane three. */
  readonly instances: readonly { readonly id: string; readonly isRunning: boolean }[];
}

/** One of the three machines of a highly available control plane. */
export interface ControlPlaneMachine {
  readonly id: string;
  readonly name: string;
  readonly isOff: boolean;
}

export interface ControlPlane {
  readonly components: Readonly<Record<ComponentHome, Component>>;
  readonly machines: readonly ControlPlaneMachine[];
  /** The node on which kubeadm has started the components as static pods. */
  readonly node: string | undefined;
}

export function controlPlaneOf({ parts, controlPlane, etcd, setup }: ComponentFacts): ControlPlane {
  const isStopped = (id: string): boolean => parts.some((part) => part.id === id && part.stopped);

  function componentOf(kind: string): Component {
    const own = parts.filter(({ id }) => kindOf(id) === kind);
    const instances = own.map(({ id, stopped }) => ({ id, isRunning: !stopped && !isStopped(machineId(instanceOf(id))) }));

    if (setup?.controlPlane === '') return { state: 'absent', instances: [] };
    if (setup?.missing.includes(kind) || (own.length > 0 && instances.every(({ isRunning }) => !isRunning)))
      return { state: 'stopped', instances };
    return { state: kind === 'etcd' && lacksQuorum(etcd.members) ? 'noQuorum' : 'running', instances };
  }

  return {
    components: {
      controllers: componentOf(COMPONENT_KINDS.controllers),
      scheduler: componentOf(COMPONENT_KINDS.scheduler),
      apiServer: componentOf(COMPONENT_KINDS.apiServer),
      etcd: componentOf(COMPONENT_KINDS.etcd),
    },
    machines: controlPlane ? MACHINE_NAMES.map((name) => ({ id: machineId(name), name, isOff: isStopped(machineId(name)) })) : [],
    node: setup?.controlPlane || undefined,
  };
}
