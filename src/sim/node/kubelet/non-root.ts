import type { Container, Pod } from '../../api/generated/types.ts';
import { parseImage } from '../../../catalog/images/reference.ts';
import { findRepository } from '../../../catalog/images/aliases.ts';
import { pulledImage } from '../../../catalog/images/registry.ts';
import { formatPod } from './containers.ts';

/** Official images whose own user has a name and no number; the others run as root. */
const NAMED_USERS: Readonly<Record<string, string | undefined>> = { 'docker.io/library/memcached': 'memcache' };

/**
 * Why a container that must not run as root cannot start (models verifyRunAsNonRoot); undefined if it can. Of images that
 * are not official nobody knows here as whom they run: they are let in.
 */
export function rootProblem(pod: Pod, { name, image = '', securityContext }: Container): string | undefined {
  const { runAsNonRoot, runAsUser } = { ...pod.spec?.securityContext, ...securityContext };
  if (runAsNonRoot !== true) return undefined;
  const where = `(pod: ${JSON.stringify(formatPod(pod))}, container: ${name})`;
  if (runAsUser !== undefined) return runAsUser === 0 ? `container's runAsUser breaks non-root policy ${where}` : undefined;
  const reference = parseImage(image);
  if (typeof reference === 'string') return undefined;
  // An image from a mirror runs as the same user as its original.
  const { repository } = findRepository(reference.repository) ? reference : pulledImage(image);
  if (!repository.startsWith('docker.io/library/')) return undefined;
  const user = NAMED_USERS[repository];
  if (user !== undefined)
    return `container has runAsNonRoot and image has non-numeric user (${user}), cannot verify user is non-root ${where}`;
  return `container has runAsNonRoot and image will run as root ${where}`;
}
