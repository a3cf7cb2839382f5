// The rules for the volumes that a container mounts or uses as block devices.
import type { Container, VolumeDevice, VolumeMount } from '../generated/types.ts';
import type { Check, Rules } from './engine.ts';
import { descendingPath, relativePath } from './names.ts';
import type { InPod } from './pod-context.ts';
import { first, forbidden, format, invalid, must, notFound, oneOf, provided, reportAt, required, unique, when } from './rules.ts';

const knownVolume: Check<string, InPod> = when((name, { context }) => !context.volumes.has(name), notFound);
const once = (): Check<string> => unique({ repeat: invalid('must be unique') });

/** Refuses a field whose value the container's other list uses too. */
const notIn =
  <T>(
    field: keyof T & string,
    others: (container: Container) => readonly unknown[] | undefined,
    where: string,
  ): Check<T, unknown, Container> =>
  (item, at) => {
    if (others(at.parent)?.includes(item[field])) at.errors.invalid(at.path.child(field), item[field], `must not already exist ${where}`);
  };

/** The real server leaves the index out of some paths. */
const unindexed = (rules: Rules<VolumeMount, unknown, Container>): Check<VolumeMount, unknown, Container> => reportAt('..', rules);

const recursive: Rules<string, unknown, VolumeMount> = [
  provided(({ parent }) => !parent.readOnly, forbidden('may only be specified when readOnly is true')),
  provided(
    ({ parent }) => (parent.mountPropagation ?? 'None') !== 'None',
    forbidden('may only be specified when mountPropagation is None or not specified'),
  ),
];

export const mount: Rules<VolumeMount, InPod, Container> = [
  { name: [required(), knownVolume], mountPath: [required(), once()] },
  notIn<VolumeMount>('name', ({ volumeDevices }) => volumeDevices?.map(({ name }) => name), 'in volumeDevices'),
  notIn<VolumeMount>('mountPath', ({ volumeDevices }) => volumeDevices?.map(({ devicePath }) => devicePath), 'as a path in volumeDevices'),
  unindexed({ subPath: format(relativePath) }),
  { subPathExpr: must((_, { parent }) => !parent.subPath, 'subPathExpr and subPath are mutually exclusive') },
  unindexed([
    { subPathExpr: format(relativePath), mountPropagation: oneOf(['Bidirectional', 'HostToContainer', 'None']) },
    when(({ mountPropagation }, { parent }) => mountPropagation === 'Bidirectional' && !parent.securityContext?.privileged, {
      mountPropagation: forbidden('Bidirectional mount propagation is available only to privileged containers'),
    }),
    {
      recursiveReadOnly: first(
        oneOf(['Disabled', 'Enabled', 'IfPossible']),
        when((mode) => mode !== 'Disabled', recursive),
      ),
    },
  ]),
];

const blockVolume: Check<string, InPod> = must(
  (name, { context }) => Boolean(context.volumes.get(name)?.persistentVolumeClaim ?? context.volumes.get(name)?.ephemeral),
  'can only use volume source type of PersistentVolumeClaim or Ephemeral for block mode',
);

export const device: Rules<VolumeDevice, InPod, Container> = [
  {
    name: [required(once()), first(knownVolume, blockVolume)],
    devicePath: [
      required(),
      first(
        must((path) => descendingPath(path).length === 0, "can not contain backsteps ('..')"),
        once(),
      ),
    ],
  },
  notIn<VolumeDevice>('name', ({ volumeMounts }) => volumeMounts?.map(({ name }) => name), 'in volumeMounts'),
  notIn<VolumeDevice>('devicePath', ({ volumeMounts }) => volumeMounts?.map(({ mountPath }) => mountPath), 'as a path in volumeMounts'),
];
