import type { Container, Pod } from '../../api/generated/types.ts';
import { parseImage } from '../../../catalog/images/reference.ts';
import { findRepository } from '../../../catalog/images/aliases.ts';
import { pulledImage } from '../../../catalog/images/registry.ts';
import { formatPod } from './containers.ts';

/** Official images with a non-numeric user. The other official images run as root. */
const NAMED_USERS: Readonly<Record<string, string | undefined>> = { 'docker.io/library/memcached': 'memcache' };

/**
 * Returns why a runAsNonRoot container cannot start, or undefined if it can (models verifyRunAsNonRoot). Unofficial images are allowed
 * because their user is unknown.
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
