// runAsNonRoot: works out which user a container would run as, and refuses the users that are or may be root.
import { findRepository } from '../../../catalog/images/aliases.ts';
import { parseImage } from '../../../catalog/images/reference.ts';
import { pulledImage } from '../../../catalog/images/registry.ts';
import type { Container, Pod } from '../../api/generated/types.ts';
import { formatPod } from './containers.ts';

type User = 'unprivileged' | 'rootBySpec' | 'rootByImage' | 'memcache';

const ERRORS: Readonly<Record<User, string | undefined>> = {
  unprivileged: undefined,
  rootBySpec: "container's runAsUser breaks non-root policy",
  rootByImage: 'container has runAsNonRoot and image will run as root',
  memcache: 'container has runAsNonRoot and image has non-numeric user (memcache), cannot verify user is non-root',
};

/** The user that images declare, by repository. The first match counts, and other images are taken to be unprivileged. */
const IMAGE_USERS: readonly (readonly [RegExp, User])[] = [
  [/^docker\.io\/library\/memcached$/, 'memcache'],
  [/^docker\.io\/library\//, 'rootByImage'],
];

function userOfImage(image: string): User {
  const reference = parseImage(image);
  if (typeof reference === 'string') return 'unprivileged';
  // An image from a mirror runs as its original does.
  const { repository } = findRepository(reference.repository) ? reference : pulledImage(image);
  return IMAGE_USERS.find(([pattern]) => pattern.test(repository))?.[1] ?? 'unprivileged';
}

/** Returns why runAsNonRoot forbids starting the container, if it does. */
export function rootProblem(pod: Pod, { name, image, securityContext: own }: Container): string | undefined {
  const shared = pod.spec?.securityContext;
  if ((own?.runAsNonRoot ?? shared?.runAsNonRoot) !== true) return undefined;
  const id = own?.runAsUser ?? shared?.runAsUser;
  const error = ERRORS[id === undefined ? userOfImage(image ?? '') : id === 0 ? 'rootBySpec' : 'unprivileged'];
  return error && `${error} (pod: ${JSON.stringify(formatPod(pod))}, container: ${name})`;
}
