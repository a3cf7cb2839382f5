// kubectl debug: starts a debug container in a running pod, in a copy of it, or on a node (models kubectl's pkg/cmd/debug).
import { isObject } from '../../base/is-object.ts';
import type { Container, EphemeralContainer, JsonObject, Pod } from '../../sim/api/generated/types.ts';
import { safeEncodeString } from '../../sim/api/hash.ts';
import { parseImageName } from '../../sim/api/image-name.ts';
import { applyStrategicMergePatch } from '../../sim/api/patch/patch.ts';
import { schemaOf } from '../../sim/api/schema.ts';
import { createRequest, deleteRequest, patchRequest } from '../../sim/client/requests.ts';
import type { Command } from '../command.ts';
import { KubectlError } from '../errors.ts';
import { FILE_FLAGS, hasFiles } from '../files.ts';
import { bool, flag } from '../flags.ts';
import { parseYaml } from '../../sim/api/yaml.ts';
import { readFileText } from '../paths.ts';
import { containersOf, objectNamed } from '../pods.ts';
import type { Task } from '../program.ts';
import { fetch } from '../shell.ts';
import type { Shell } from '../shell.ts';
import { attachWhenRunning } from './attach-when-running.ts';
import { withHostAccess, profileOf, withSecurityContext, stripPodCopy } from './debug-profiles.ts';
import type { Style } from './debug-profiles.ts';

const PODS = { group: '', version: 'v1', resource: 'pods' };
const PULL_POLICIES = ['', 'Always', 'IfNotPresent', 'Never'];

export const debug: Command = {
  name: 'debug',
  about: 'Debug cluster resources using interactive debugging containers.',
  flags: [
    ...FILE_FLAGS,
    bool('arguments-only'),
    bool('attach'),
    flag('container', 'string', { short: 'c' }),
    flag('copy-to'),
    bool('replace'),
    flag('env', 'array'),
    flag('image'),
    bool('keep-labels'),
    bool('keep-annotations'),
    bool('keep-liveness'),
    bool('keep-readiness'),
    bool('keep-startup'),
    flag('keep-init-containers', 'bool', { initial: 'true' }),
    flag('set-image', 'array'),
    flag('image-pull-policy'),
    bool('stdin', 'i'),
    bool('quiet', 'q'),
    bool('same-node'),
    flag('share-processes', 'bool', { initial: 'true' }),
    flag('target'),
    bool('tty', 't'),
    flag('profile', 'string', { initial: 'general' }),
    flag('custom'),
    flag('pod-running-timeout', 'duration', { initial: '1m0s' }),
  ],
  *run(shell) {
    const { words, dash } = shell;
    const names = dash < 0 ? words : words.slice(0, dash);
    profileOf(shell.flags);
    check(shell, names);
    for (const name of names.length === 0 ? [''] : names) {
      const {
        target: { kind },
        object,
      } = yield* objectNamed(shell, [name]);
      if (kind.kind !== 'Pod' && kind.kind !== 'Node')
        throw new KubectlError(`"${kind.group === '' ? '' : `${kind.group}/`}${kind.version}, Kind=${kind.kind}" not supported by debug`);
      const made = yield* kind.kind === 'Node'
        ? debugNode(shell, object.metadata.name ?? '')
        : shell.flags.text('copy-to') === ''
          ? debugInPod(shell, object)
          : debugPodCopy(shell, object);
      const isAttached = shell.flags.on('attach') || (!shell.flags.has('attach') && shell.flags.on('stdin'));
      if (isAttached && made.container !== '') yield* attachWhenRunning(shell, made.pod, made.container);
    }
  },
};

const argumentsOf = ({ words, dash }: Shell): readonly string[] => (dash < 0 ? [] : words.slice(dash));

/** Validates the command line before any request is sent. Throws KubectlError. */
function check(shell: Shell, names: readonly string[]): void {
  const { flags } = shell;
  const [image, copy, hasArguments] = [flags.text('image'), flags.text('copy-to'), argumentsOf(shell).length > 0];
  const refuse = (isWrong: boolean, message: string): void => {
    if (isWrong) throw new KubectlError(message);
  };
  refuse(
    flags.on('attach') && image === '' && flags.text('container') === '',
    'you must specify --container or create a new container using --image in order to attach.',
  );
  refuse(
    copy !== '' && image === '' && !flags.has('set-image') && !hasArguments,
    'you must specify --image, --set-image or command arguments.',
  );
  refuse(
    copy !== '' && hasArguments && flags.text('container') === '' && image === '',
    'you must specify an existing container or a new image when specifying args.',
  );
  for (const name of ['replace', 'same-node']) refuse(copy === '' && flags.on(name), `--${name} may only be used with --copy-to.`);
  refuse(copy === '' && flags.has('set-image'), '--set-image may only be used with --copy-to.');
  refuse(copy === '' && image === '', 'you must specify --image when not using --copy-to.');
  refuse(image !== '' && !parseImageName(image), `invalid image name ${JSON.stringify(image)}: invalid reference format`);
  refuse(names.length === 0 && !hasFiles(shell), 'NAME or filename is required for debug');
  refuse(!PULL_POLICIES.includes(flags.text('image-pull-policy')), `invalid image pull policy: ${flags.text('image-pull-policy')}`);
  for (const [name, other] of imagesOf(shell))
    refuse(
      !parseImageName(other),
      `invalid image name ${JSON.stringify(other)} for container ${JSON.stringify(name)}: invalid reference format`,
    );
  const target = flags.text('target');
  refuse(target !== '' && copy !== '', '--target is incompatible with --copy-to. Use --share-processes instead.');
  if (target !== '')
    printUnlessQuiet(
      shell,
      `Targeting container ${JSON.stringify(target)}. If you don't see processes from this container it may be because the container runtime doesn't support this feature.`,
    );
  refuse(flags.on('tty') && !flags.on('stdin'), '-i/--stdin is required for containers with -t/--tty=true');
  if (flags.text('profile') === 'legacy')
    shell.printStderr(
      '--profile=legacy is deprecated and planned to be removed in v1.39. It is recommended to specify other profile, for example "--profile=general".',
    );
}

const printUnlessQuiet = (shell: Shell, text: string): void => {
  if (!shell.flags.on('quiet')) shell.print(text);
};

/** Parses the `a=b,c=d` values of a repeatable flag. */
const pairsOf = (texts: readonly string[]): readonly (readonly [string, string])[] =>
  texts.flatMap((text) => text.split(',')).map((pair) => [pair.slice(0, pair.indexOf('=')), pair.slice(pair.indexOf('=') + 1)]);
const imagesOf = ({ flags }: Shell): ReadonlyMap<string, string> => new Map(pairsOf(flags.all('set-image')));

/** Picks a five-character suffix for `debugger-` that no container of the pod uses yet. */
function suffix({ unixUs }: Shell, pod?: Pod): string {
  for (let number = unixUs; ; number++) {
    const text = safeEncodeString(String(number).slice(-5));
    if (!pod || !containersOf(pod).some(({ name }) => name === `debugger-${text}`)) return text;
  }
}

function nameFor(shell: Shell, pod: Pod): string {
  const given = shell.flags.text('container');
  if (given !== '') return given;
  const name = `debugger-${suffix(shell, pod)}`;
  printUnlessQuiet(shell, `Defaulting debug container name to ${name}.`);
  return name;
}

/** Overrides a container's fields from the command line. */
function withFlagOverrides(shell: Shell, before: Container): Container {
  const { flags } = shell;
  const [args, image, pull] = [argumentsOf(shell), flags.text('image'), flags.text('image-pull-policy')];
  const env = pairsOf(flags.all('env')).map(([name, value]) => ({ name, value }));
  const { command, args: oldArgs, ...rest } = before;
  const kept = { ...(command && { command }), ...(oldArgs && { args: oldArgs }) };
  const run = args.length === 0 ? kept : flags.on('arguments-only') ? { ...kept, args } : { command: args };
  return {
    ...rest,
    ...run,
    ...(env.length > 0 && { env }),
    ...(image !== '' && { image }),
    ...(pull !== '' && { imagePullPolicy: pull as NonNullable<Container['imagePullPolicy']> }),
    stdin: flags.on('stdin'),
    tty: flags.on('tty'),
  };
}

/** Applies the profile's security settings, then the --custom overrides. */
function applyProfile<C extends Container | EphemeralContainer>(shell: Shell, container: C, style: Style): C {
  const made = withSecurityContext(container, profileOf(shell.flags), style);
  const file = shell.flags.text('custom');
  if (file === '') return made;
  const text = readFileText(shell, file, (problem) => `must pass a container spec json file for custom profile: open ${file}: ${problem}`);
  const parsed = parseYaml(text);
  if (parsed.problem || !isObject(parsed.value))
    throw new KubectlError(`${file} does not contain a valid container spec: ${parsed.problem?.message ?? 'expected a map of fields'}`);
  const custom = parsed.value as JsonObject;
  if (['name', 'command', 'image', 'lifecycle', 'volumeDevices'].some((field) => field in custom))
    throw new KubectlError('name, command, image, lifecycle and volume devices are not modifiable via custom profile');
  return applyStrategicMergePatch(made as unknown as JsonObject, custom, schemaOf('io.k8s.api.core.v1.Container')) as unknown as C;
}

interface DebugTarget {
  readonly pod: Pod;
  readonly container: string;
}

function* debugInPod(shell: Shell, pod: Pod): Task<DebugTarget> {
  const name = nameFor(shell, pod);
  const target = shell.flags.text('target');
  const container = applyProfile<EphemeralContainer>(
    shell,
    { ...withFlagOverrides(shell, { name, terminationMessagePolicy: 'File' }), ...(target !== '' && { targetContainerName: target }) },
    'ephemeral',
  );
  const order = [...(pod.spec?.ephemeralContainers ?? []), container].map((each) => ({ name: each.name }));
  const spec = { '$setElementOrder/ephemeralContainers': order, ephemeralContainers: [container] };
  const { namespace = '', name: podName = '' } = pod.metadata;
  return {
    pod: yield* fetch<Pod>(shell, patchRequest(PODS, namespace, podName, 'strategic', { spec }, 'ephemeralcontainers')),
    container: name,
  };
}

function* debugPodCopy(shell: Shell, pod: Pod): Task<DebugTarget> {
  const { flags } = shell;
  const { namespace = '', labels, annotations } = pod.metadata;
  const { ephemeralContainers: _, nodeName, ...spec } = pod.spec ?? { containers: [] };
  const images = imagesOf(shell);
  const copied: Pod = {
    apiVersion: 'v1',
    kind: 'Pod',
    metadata: { name: flags.text('copy-to'), namespace, ...(labels && { labels }), ...(annotations && { annotations }) },
    spec: {
      ...spec,
      ...(flags.on('same-node') && nodeName !== undefined && { nodeName }),
      ...(flags.has('share-processes') && { shareProcessNamespace: flags.on('share-processes') }),
      containers: spec.containers.map((container) => ({
        ...container,
        image: images.get(container.name) ?? images.get('*') ?? container.image ?? '',
      })),
    },
  };
  const made = withDebugger(shell, copied);
  const created = yield* fetch<Pod>(shell, createRequest(PODS, made.pod as unknown as JsonObject, namespace));
  if (flags.on('replace')) yield* fetch(shell, deleteRequest(PODS, namespace, pod.metadata.name ?? '', { gracePeriodSeconds: 0 }));
  return { pod: created, container: made.container };
}

/** Adds a debug container to the pod copy, or modifies the named container. Throws KubectlError. */
function withDebugger(shell: Shell, copied: Pod): DebugTarget {
  const { containers } = copied.spec ?? { containers: [] };
  const wanted = shell.flags.text('container');
  const known = containers.find(({ name }) => name === wanted);
  if (!known && shell.flags.text('image') === '') {
    if (shell.flags.has('set-image')) return { pod: copied, container: '' };
    throw new KubectlError('you must specify image when creating new container');
  }
  const before = known ?? { name: nameFor(shell, copied), terminationMessagePolicy: 'File' };
  const free = stripPodCopy({ ...copied, spec: { ...copied.spec, containers: known ? containers : [...containers, before] } }, shell.flags);
  const changed = (free.spec?.containers ?? []).map((each) =>
    each.name === before.name ? applyProfile(shell, withFlagOverrides(shell, each), 'copy') : each,
  );
  return { pod: { ...free, spec: { ...free.spec, containers: changed } }, container: before.name };
}

function* debugNode(shell: Shell, node: string): Task<DebugTarget> {
  const container = shell.flags.text('container') || 'debugger';
  const name = `node-debugger-${node}-${suffix(shell)}`;
  printUnlessQuiet(shell, `Creating debugging pod ${name} with container ${container} on node ${node}.`);
  const spec = withHostAccess(
    {
      containers: [applyProfile(shell, withFlagOverrides(shell, { name: container, terminationMessagePolicy: 'File' }), 'node')],
      nodeName: node,
      restartPolicy: 'Never',
      tolerations: [{ operator: 'Exists' }],
    },
    profileOf(shell.flags),
  );
  const pod = { apiVersion: 'v1', kind: 'Pod', metadata: { name, labels: { 'app.kubernetes.io/managed-by': 'kubectl-debug' } }, spec };
  return { pod: yield* fetch<Pod>(shell, createRequest(PODS, pod as unknown as JsonObject, shell.namespace)), container };
}
