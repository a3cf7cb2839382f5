// The resources that the API server serves, with their short names: `deployments` is also `deploy`.
import { useWorld, world } from './store.ts';

export interface Resource {
  /** The plural, without its group. */
  readonly name: string;
  /** Short names and the kind, in small letters. */
  readonly others: readonly string[];
}

/** What kubectl prints, asked of a copy of the world; nothing where it is refused. */
export async function ask(...args: readonly string[]): Promise<readonly string[]> {
  const { output } = await world.query({ type: 'look', args, files: [] });
  return output?.exitCode === 0 ? output.stdout.split('\n') : [];
}

/** Lines of `api-resources`: plural, short names (or none), version, whether in namespaces, kind. */
function resourceOf(line: string): readonly Resource[] {
  const words = line.trim().split(/\s+/);
  const [name = '', short = ''] = words;
  return words.length < 4 ? [] : [{ name, others: [...(words.length > 4 ? short.split(',') : []), (words.at(-1) ?? '').toLowerCase()] }];
}

let asked: { readonly definitions: string; readonly resources: readonly Resource[] } | undefined;

/** They change only with the definitions of custom resources. */
export async function resourcesNow(): Promise<readonly Resource[]> {
  const definitions = [...useWorld.getState().model.objects.keys()].filter((key) => key.startsWith('customresourcedefinitions')).join();
  if (asked?.definitions !== definitions)
    asked = { definitions, resources: (await ask('api-resources', '--no-headers')).flatMap(resourceOf) };
  return asked.resources;
}
