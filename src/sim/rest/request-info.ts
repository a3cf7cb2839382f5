// Reads the API request that an HTTP method, path and query stand for.
import { decodePart, isTrue } from './routes.ts';
import type { Query, RequestInfo } from './routes.ts';

const SEGMENT = '[^/]+';
const RESOURCE_PATH = new RegExp(
  `^/(?:api|apis/(?<group>${SEGMENT}))/(?<version>${SEGMENT})(?<watch>/watch)?` +
    // `status` and `finalize` are subresources of the namespace itself.
    `(?:/namespaces/(?<namespace>${SEGMENT})(?!/(?:status|finalize)(?:/|$)))?` +
    `/(?<resource>${SEGMENT})(?:/(?<name>${SEGMENT}))?(?:/(?<subresource>${SEGMENT}))?(?<rest>.*)$`,
  's',
);

/** The verb of a method for one object, and for a collection if that differs. */
const VERBS = new Map([
  ['GET', ['get', 'list']],
  ['HEAD', ['get', 'list']],
  ['POST', ['create']],
  ['PUT', ['update']],
  ['PATCH', ['patch']],
  ['DELETE', ['delete', 'deletecollection']],
]);

const NO_RESOURCE = { isResource: false, group: '', version: '', namespace: '', resource: '', subresource: '', name: '', rest: [] };

const segmentsOf = (path: string): readonly string[] => path.match(/[^/]+/g) ?? [];

export function requestInfo(method: string, path: string, query: Query): RequestInfo {
  // Letters are decoded first, because the pattern looks for words. A slash stays encoded until the path has been divided.
  const tidy = `/${segmentsOf(path)
    .map((segment) => decodePart(segment).replaceAll('%', '%25').replaceAll('/', '%2F'))
    .join('/')}`;
  const found = RESOURCE_PATH.exec(tidy)?.groups;
  if (!found) return { ...NO_RESOURCE, path, verb: method.toLowerCase() };
  const part = (key: string): string => decodePart(found[key] ?? '');
  const group = part('group');
  const resource = part('resource');
  const name = part('name');
  const [forOne = '', forMany] = found['watch'] ? ['watch', 'watch'] : (VERBS.get(method) ?? []);
  const isCollection = name === '' && forMany !== undefined;
  const collectionVerb = (verb: string): string => (verb === 'list' && isTrue(query, 'watch') ? 'watch' : verb);
  return {
    isResource: true,
    path,
    verb: isCollection ? collectionVerb(forMany) : forOne,
    group,
    version: part('version'),
    namespace: resource !== 'namespaces' ? part('namespace') : group && (part('namespace') || name),
    resource,
    subresource: part('subresource'),
    name: isCollection ? selectedName(query) : name,
    rest: segmentsOf(found['rest'] ?? '').map(decodePart),
  };
}

/** A request for a collection counts as one for a single name if its field selector fixes that name. */
function selectedName(query: Query): string {
  return /(?:^|,)metadata\.name==?([^,=!]+)(?:,|$)/.exec(query.get('fieldSelector')?.[0] ?? '')?.[1] ?? '';
}
