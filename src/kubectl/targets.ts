// The types and names on a command line.
import { KubectlError } from './errors.ts';
import type { Mapping } from './mapping.ts';
import type { Task } from './program.ts';
import { hasSelector, isAllNamespaces, kindNamed, kindsNamed, namespaceFor } from './resources.ts';
import type { Target } from './resources.ts';
import type { Shell } from './shell.ts';

const NO_RESOURCES_GIVEN = `You must provide one or more resources by argument or filename.
Example resource specifications include:
   '-f rsrc.yaml'
   '--filename=rsrc.json'
   '<resource> <name>'
   '<resource>'`;
const TYPE_TWICE =
  "there is no need to specify a resource type as a separate argument when passing arguments in resource/name form (e.g. 'kubectl get resource/<resource_name>' instead of 'kubectl get resource resource/<resource_name>'";

/** Parses `pods`, `pods,svc`, `pod a b` or `pod/a svc/b`. With `everything`, a bare type selects all its objects. */
export function* targets(shell: Shell, given: readonly string[], everything: boolean): Task<readonly Target[]> {
  const words = withEachType(given);
  if (words.some((word) => word.includes('/'))) return yield* parseTypeNamePairs(shell, words);
  const [types = '', ...names] = words;
  if (words.length === 0)
    throw new KubectlError(hasSelector(shell) ? 'at least one resource must be specified to use a selector' : NO_RESOURCES_GIVEN);
  const kinds: Mapping[] = [];
  for (const type of new Set(types.split(','))) kinds.push(...(yield* kindsNamed(shell, type)));
  const targetsForName = (name: string): readonly Target[] => kinds.map((kind) => ({ kind, namespace: namespaceFor(shell, kind), name }));
  if (names.length === 0) {
    if (!everything && !hasSelector(shell)) throw new KubectlError('resource(s) were provided, but no name was specified');
    return targetsForName('');
  }
  if (hasSelector(shell)) throw new KubectlError('name cannot be provided when a selector is specified');
  if (kinds.length > 1) throw new KubectlError('you must specify only one resource');
  if (isAllNamespaces(shell) && kinds[0]?.namespaced) throw new KubectlError(NAME_WITH_ALL_NAMESPACES);
  return names.flatMap(targetsForName);
}

const NAME_WITH_ALL_NAMESPACES = 'a resource cannot be retrieved by name across all namespaces';

/** Expands `pods,svc a b` to every combination of type and name. */
function withEachType(words: readonly string[]): readonly string[] {
  const [first = '', ...names] = words;
  const types = [...new Set(first.split(','))];
  return names.length > 0 && types.length > 1 ? types.flatMap((type) => names.map((name) => `${type}/${name}`)) : words;
}

function* parseTypeNamePairs(shell: Shell, words: readonly string[]): Task<readonly Target[]> {
  if (words.some((word) => !word.includes('/'))) throw new KubectlError(TYPE_TWICE);
  for (const word of words) {
    const [type = '', name = '', ...more] = word.split('/');
    if (more.length > 0) throw new KubectlError('arguments in resource/name form may not have more than one slash');
    if (type === '' || name === '' || type.includes(','))
      throw new KubectlError('arguments in resource/name form must have a single resource and name');
  }
  if (hasSelector(shell)) throw new KubectlError('selectors and the all flag cannot be used when passing resource/name arguments');
  const found: Target[] = [];
  for (const word of words) {
    const [type = '', name = ''] = word.split('/');
    const kind = yield* kindNamed(shell, type);
    if (isAllNamespaces(shell) && kind.namespaced) throw new KubectlError(NAME_WITH_ALL_NAMESPACES);
    found.push({ kind, namespace: namespaceFor(shell, kind), name });
  }
  return found;
}
