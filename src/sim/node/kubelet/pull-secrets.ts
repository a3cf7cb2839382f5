import { SECRETS } from '../../api/resources.ts';
import type { Context } from '../../kernel/actor.ts';
import { podEvent } from './events.ts';
import { fetchObject, isMissing } from './objects.ts';
import type { KubeletState, PodWorker } from './state.ts';

/** Warns about missing image pull secrets. The pull proceeds without them. */
export function checkPullSecrets(state: KubeletState, { pod, uid }: PodWorker, ctx: Context): void {
  if (!pod.spec?.imagePullSecrets) return;
  const { namespace = '' } = pod.metadata;
  const names = pod.spec.imagePullSecrets.flatMap(({ name }) => name ?? []);
  const missing = names.filter((name) => {
    fetchObject(state, ctx, SECRETS, namespace, name, uid);
    return isMissing(state, 'secrets', namespace, name);
  });
  if (missing.length > 0)
    podEvent(
      state,
      ctx,
      pod,
      'Warning',
      'FailedToRetrieveImagePullSecret',
      `Unable to retrieve some image pull secrets (${missing.join(', ')}); attempting to pull the image may not succeed.`,
    );
}
