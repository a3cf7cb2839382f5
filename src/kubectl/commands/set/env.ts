// kubectl set env.
import type { EnvVar, EnvVarSource, JsonObject, PodSpec } from '../../../sim/api/generated/types.ts';
import type { Command } from '../../command.ts';
import { KubectlError } from '../../errors.ts';
import { hasFiles } from '../../files.ts';
import { bool, flag } from '../../flags.ts';
import { STDIN } from '../../paths.ts';
import { withPodSpec } from '../../pod-templates.ts';
import type { Task } from '../../program.ts';
import type { Item } from '../../resources.ts';
import { selectedItems } from '../../selection.ts';
import type { Shell } from '../../shell.ts';
import { checkWriteFlags } from '../../writes.ts';
import { variableProblems } from '../create/data.ts';
import { SET_FLAGS, changeAll, checkAll, checkLocal, chosen, containersOf, matchesWildcard, withContainers } from './changes.ts';
import { resolveEnvValue } from './env-values.ts';

export const setEnv: Command = {
  name: 'set env',
  about: 'Update environment variables on a pod template.',
  flags: [
    ...SET_FLAGS,
    flag('containers', 'string', { short: 'c', initial: '*' }),
    flag('from'),
    flag('prefix'),
    flag('env', 'array', { short: 'e' }),
    flag('keys', 'strings'),
    bool('list'),
    bool('resolve'),
    flag('overwrite', 'bool', { initial: 'true' }),
  ],
  *run(shell) {
    const { flags } = shell;
    checkAll(shell);
    const from = shell.words.findIndex((word) => /^.+=/s.test(word) || word.endsWith('-'));
    const [names, pairs] = from < 0 ? [shell.words, []] : [shell.words.slice(0, from), shell.words.slice(from)];
    if (pairs.some((word) => !/^.+=/s.test(word) && !word.endsWith('-')))
      throw new KubectlError(`all resources must be specified before environment changes: ${shell.words.join(' ')}`);
    checkWriteFlags(shell);
    checkLocal(shell);
    if (!hasFiles(shell) && names.length === 0)
      throw new KubectlError('one or more resources must be specified as <resource> <name> or <resource>/<name>');
    if (flags.on('list') && flags.text('output') !== '') throw new KubectlError('--list and --output may not be specified together');
    if (flags.has('keys') && flags.text('from') === '')
      throw new KubectlError('when specifying --keys, a configmap or secret must be provided with --from');
    const { set, remove } = variablesIn(shell, [...flags.all('env'), ...pairs]);
    if (flags.text('from') !== '') set.push(...(yield* importVariables(shell)));
    const variables = set.map((variable) => ({ ...variable, name: flags.text('prefix') + variable.name }));
    const items = yield* chosen(shell, names);
    const change = (item: Item): JsonObject =>
      withPodSpec(item.kind, item.object, (spec) => changedSpec(shell, item, spec, variables, remove));
    if (flags.on('list')) for (const item of items ?? []) yield* list(shell, { ...item, object: change(item) });
    else yield* changeAll(shell, items ?? [], { said: 'env updated', refused: 'failed to patch env update to pod template:', change });
  },
};

interface Variables {
  readonly set: EnvVar[];
  readonly remove: readonly string[];
}

/** Parses `A=1 B-`. A single `-` reads more of them from stdin, one per line. */
function variablesIn({ files }: Shell, words: readonly string[]): Variables {
  const set: EnvVar[] = [];
  const remove: string[] = [];
  const variable = (text: string): EnvVar => ({ name: text.slice(0, text.indexOf('=')), value: text.slice(text.indexOf('=') + 1) });
  for (const word of words) {
    if (word === '-') {
      const lines = (files.find(({ name }) => name === STDIN)?.text ?? '').split('\n').map((line) => line.split('#')[0] ?? '');
      set.push(...lines.filter((line) => line.includes('=')).map(variable));
    } else if (word.includes('=')) {
      const found = variable(word);
      const problems = variableProblems(found.name);
      if (problems.length > 0) throw new KubectlError(`${JSON.stringify(found.name)} is not a valid key name: ${problems.join(';')}`);
      set.push(found);
    } else if (word.endsWith('-')) remove.push(word.slice(0, -1));
    else throw new KubectlError(`unknown environment variable: ${word}`);
  }
  if (remove.some((name) => set.some((each) => each.name === name)))
    throw new KubectlError('can not both modify and remove the same environment variable in the same command');
  return { set, remove };
}

/** --from: creates a variable that references each key. */
function* importVariables(shell: Shell): Task<readonly EnvVar[]> {
  const found = yield* selectedItems(shell, [shell.flags.text('from')], { everything: shell.flags.on('all') });
  const error = shell.errors.shift();
  if (error) throw error;
  const keys = shell.flags.all('keys');
  return found.flatMap(({ kind, name, object }) => {
    const field = kind.kind === 'Secret' ? 'secretKeyRef' : kind.kind === 'ConfigMap' ? 'configMapKeyRef' : undefined;
    if (!field) throw new KubectlError('unsupported resource specified in --from');
    return Object.keys((object['data'] ?? {}) as JsonObject)
      .filter((key) => keys.length === 0 || keys.includes(key))
      .map((key) => {
        const variable = key.replaceAll(/\W/g, '_').toUpperCase();
        if (variable !== key) shell.warn(`key ${key} transferred to ${variable}`);
        return { name: variable, valueFrom: { [field]: { key, name } } };
      });
  });
}

function changedSpec(shell: Shell, { kind, name }: Item, spec: PodSpec, set: readonly EnvVar[], remove: readonly string[]): PodSpec {
  const pattern = shell.flags.text('containers');
  if (!containersOf(spec).some((container) => matchesWildcard(container.name, pattern)))
    shell.warn(`${kind.kind}/${name} does not have any containers matching ${JSON.stringify(pattern)}`);
  return withContainers(spec, pattern, (container) => {
    const { env = [], ...rest } = container;
    const taken = shell.flags.on('overwrite')
      ? undefined
      : env.find((each) => set.some((other) => other.name === each.name && (other.value ?? '') !== (each.value ?? '')));
    if (taken) throw new KubectlError(`'${taken.name}' already has a value (${taken.value ?? ''}), and --overwrite is false`);
    const next = updateEnv(env, set, remove);
    return next.length === 0 ? rest : { ...rest, env: next };
  });
}

/** Updates variables in place, without duplicates, and appends new ones. */
function updateEnv(env: readonly EnvVar[], set: readonly EnvVar[], remove: readonly string[]): readonly EnvVar[] {
  const kept = env
    .filter(({ name }) => !remove.includes(name))
    .map((variable) => set.find(({ name }) => name === variable.name) ?? variable);
  const fresh = set.filter(
    ({ name }, i) =>
      !kept.some((each) => each.name === name) && !remove.includes(name) && set.findIndex((each) => each.name === name) === i,
  );
  return [...kept, ...fresh];
}

function* list(shell: Shell, item: Item): Task {
  let spec: PodSpec = { containers: [] };
  withPodSpec(item.kind, item.object, (found) => (spec = found));
  for (const container of containersOf(spec).filter(({ name }) => matchesWildcard(name, shell.flags.text('containers')))) {
    shell.print(`# ${item.kind.kind} ${item.name}, container ${container.name}`);
    const failed = new Map<string, string[]>();
    for (const { name, value = '', valueFrom } of container.env ?? []) {
      const found = valueFrom && shell.flags.on('resolve') ? yield* resolveEnvValue(shell, item, container, valueFrom) : undefined;
      if (found instanceof KubectlError) failed.set(found.message, [...(failed.get(found.message) ?? []), name]);
      if (!valueFrom || typeof found === 'string') shell.print(`${name}=${typeof found === 'string' ? found : value}`);
      else shell.print(`# ${name} from ${sourceText(valueFrom)}`);
    }
    for (const line of [...failed]
      .map(([message, names]) => `error retrieving reference for ${names.sort().join(', ')}: ${message}`)
      .sort())
      shell.printStderr(line);
  }
}

function sourceText({ configMapKeyRef, secretKeyRef, fieldRef, resourceFieldRef }: EnvVarSource): string {
  if (configMapKeyRef) return `configmap ${configMapKeyRef.name ?? ''}, key ${configMapKeyRef.key}`;
  if (secretKeyRef) return `secret ${secretKeyRef.name ?? ''}, key ${secretKeyRef.key}`;
  if (fieldRef) return `field path ${fieldRef.fieldPath}`;
  if (resourceFieldRef)
    return `resource field ${resourceFieldRef.containerName ? `${resourceFieldRef.containerName}/` : ''}${resourceFieldRef.resource}`;
  return 'invalid valueFrom';
}
