// Changes finalizers on a fresh read from the API server rather than the cache, because other controllers change them too.
import { PERSISTENT_VOLUMES } from '../../api/resources.ts';
import { getRequest, patchRequest } from '../../client/requests.ts';
import { FlowError } from './flow.ts';
import type { Flow } from './flow.ts';

const ATTEMPTS = 5;

/**
 * Reads a volume and patches its finalizers with that resourceVersion, retrying on conflict. Ignores a deleted volume. Throws FlowError.
 */
export function changeFinalizers(flow: Flow, name: string, change: (finalizers: readonly string[]) => readonly string[]): void {
  for (let attempt = 0; attempt < ATTEMPTS; attempt++) {
    const { code, body } = flow.api(getRequest(PERSISTENT_VOLUMES, '', name));
    if (code === 404) return;
    if (code !== 200) break;
    const { finalizers: before = [], resourceVersion } = body.metadata;
    const finalizers = change(before);
    if (finalizers.length === before.length) return;
    const patched = flow.api(patchRequest(PERSISTENT_VOLUMES, '', name, 'merge', { metadata: { resourceVersion, finalizers } }));
    if (patched.code === 200 || patched.code === 404) return;
    if (patched.code !== 409) break;
  }
  throw new FlowError(`failed to change the finalizers of persistentvolumes ${name}`);
}
