// Completion sources: object names from the page's model, and kinds and flags from kubectl.
import { ask, resourcesNow } from '../../state/resources.ts';
import { type WorldState, useWorld } from '../../state/store.ts';
import { useFiles } from '../editor/files.ts';
import type { Help, Known } from './complete.ts';

const helps = new Map<string, Help>();

async function help(words: readonly string[]): Promise<Help> {
  const command = words.join(' ');
  const lines = helps.has(command) ? [] : await ask(...words, '--help');
  const found = helps.get(command) ?? {
    commands: lines.flatMap((line) => /^ {2}([a-z][\w-]*) {2}/.exec(line)?.[1] ?? []),
    flags: ['--namespace', ...lines.flatMap((line) => /^ {4}(?:-\w, )?(--[\w-]+)=/.exec(line)?.[1] ?? [])],
  };
  helps.set(command, found);
  return found;
}

function names({ model }: WorldState, resource: string, namespace: string): readonly string[] {
  if (resource === 'nodes') return [...model.nodes.keys()];
  const isWanted = (each: { readonly namespace: string }): boolean =>
    namespace === '' || each.namespace === '' || each.namespace === namespace;
  if (resource === 'pods') return [...model.pods.values()].filter(isWanted).map(({ name }) => name);
  return [...model.objects.values()].filter((each) => each.key.split(/[./]/)[0] === resource && isWanted(each)).map(({ name }) => name);
}

export async function knownNow(): Promise<Known> {
  const state = useWorld.getState();
  return {
    resources: await resourcesNow(),
    names: (resource, namespace) => names(state, resource, namespace),
    files: useFiles.getState().files.map(({ name }) => name),
    help,
  };
}
