// Reads the sources of a container's settings from what it was really started with.
import { CALLS_ANNOTATION } from '#lib/calls/annotation.ts';
import type { ContainerSources, Setting } from '#lib/calls/settings.ts';
import type { Container, Pod } from '../../api/generated/types.ts';
import { storedImage } from '../../node/runtime/image-store.ts';
import { filesOf } from '../../node/runtime/serving.ts';
import type { ContainerRecord, RuntimeState } from '../../node/runtime/state.ts';
import type { Variable } from '../../wire/cri.ts';

/** The names and values of the variables that the kubelet sets for each Service, such as `DB_PORT=tcp://10.96.0.7:5432`. */
const SERVICE_LINK = /_SERVICE_HOST$|_PORT(?:_\d+_(?:TCP|UDP|SCTP)(?:_ADDR)?)?$/;
const SERVICE_ADDRESS = /^(?:\w+:\/\/)?\d+\.\d+\.\d+\.\d+/;

/** Leaves out the variables of Services, and those of the image, which its facts have. */
function podVariables(state: RuntimeState, { config, container }: ContainerRecord, { env = [] }: Container): ReadonlyMap<string, Setting> {
  const ofImage = storedImage(state, container.image)?.built?.config.env ?? [];
  const isOwn = ({ name }: Variable): boolean => env.some((each) => each.name === name);
  const isGiven = ({ name, value }: Variable): boolean =>
    (SERVICE_LINK.test(name) && SERVICE_ADDRESS.test(value)) || ofImage.some((each) => each.name === name && each.value === value);

  // The address of the pod or of its node names no other tier.
  const isOwnAddress = ({ name }: Variable): boolean =>
    env.some((each) => each.name === name && each.valueFrom?.fieldRef?.fieldPath.startsWith('status.'));

  const variables = config.env.filter((variable) => (isOwn(variable) || !isGiven(variable)) && !isOwnAddress(variable));
  return new Map(
    variables.map((each) => [each.name, { ...each, source: isOwn(each) ? 'variable' : 'shared', places: [{ text: each.value }] }]),
  );
}

function configMapFiles(state: RuntimeState, record: ContainerRecord, { spec }: Pod, container: Container): ContainerSources['files'] {
  const mounts = (container.volumeMounts ?? []).filter(({ name }) => {
    const volume = spec?.volumes?.find((each) => each.name === name);
    return volume?.configMap !== undefined || volume?.projected?.sources?.some(({ configMap }) => configMap) === true;
  });
  // The service account's volume has a ConfigMap too.
  const paths = mounts.map(({ mountPath }) => mountPath).filter((path) => !path.startsWith('/var/run/secrets/'));
  if (paths.length === 0) return [];

  const files = filesOf(state, record);
  return paths
    .flatMap((path) => (files.isFolder(path, 0) ? files.below(path.replace(/\/$/, ''), 0) : [path]))
    .flatMap((file) => {
      const text = files.isFolder(file, 0) ? undefined : files.contentOf(file, 0);
      return text === undefined ? [] : { file, place: { text } };
    });
}

export function containerSources(state: RuntimeState, record: ContainerRecord, pod: Pod, container: Container): ContainerSources {
  const { command = [], args = [], image = '', volumeMounts = [] } = container;
  const annotation = pod.metadata.annotations?.[CALLS_ANNOTATION];
  return {
    image,
    variables: podVariables(state, record, container),
    serviceVariable: (name) =>
      /_SERVICE_(?:HOST|PORT)$/.test(name) ? record.config.env.find((each) => each.name === name)?.value : undefined,
    words: [...command, ...args].map((text) => ({ text })),
    files: configMapFiles(state, record, pod, container),
    mountPaths: volumeMounts.map(({ mountPath }) => mountPath),
    facts: record.config.facts,
    hasFlatPlaceholders: state.startRules?.hasFlatPlaceholders,
    callsSwitches: state.startRules?.callsSwitches,
    placeOfFact: ({ text }) => ({ text }),
    annotation: annotation === undefined ? undefined : { text: annotation },
  };
}
