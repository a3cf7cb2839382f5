import { world } from '#app/state/store.ts';

/** Returns the names of a pod's containers, without its init containers. */
export async function containersOf(namespace: string, pod: string): Promise<readonly string[]> {
  const answer = await world.query({ type: 'object', key: `pods/${namespace}/${pod}` });
  const spec =
    answer.object && (Reflect.get(answer.object, 'spec') as { readonly containers?: readonly { readonly name: string }[] } | undefined);
  return (spec?.containers ?? []).map((container) => container.name);
}
