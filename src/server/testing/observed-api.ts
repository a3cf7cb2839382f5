// Responses observed from kube-apiserver 1.34. The unit tests expect them of the simulator, and the real-cluster test of the real server.
import podRequests from './observed-pod-requests.json' with { type: 'json' };

export type Send = (method: string, url: string, body?: object) => Promise<{ readonly status: number; readonly body: string }>;

const NAMESPACE = '/api/v1/namespaces/observed';
const container = (name: string): object => ({ name, image: 'nginx' });
const NOWHERE = { nodeSelector: { no: 'where' } };
const PODS = {
  one: { ...NOWHERE, containers: [container('a')] },
  two: { ...NOWHERE, initContainers: [container('i')], containers: [container('a'), container('b')] },
  init: { ...NOWHERE, initContainers: [container('i')], containers: [container('a')] },
  lost: { nodeName: 'gone', containers: [container('a')] },
};
/** The label `t` of each listed object. */
const LABELS = { a: 'x', b: 'y', c: 'x', d: 'y', e: 'x', f: 'x', g: 'y', h: 'y', i: 'w' };

export const POD_REQUESTS: readonly { readonly method: string; readonly path: string; readonly code: number; readonly message: string }[] =
  podRequests;

/** Each query with its pages. A page is its names, followed by `+` and `remainingItemCount` if that is set. */
export const PAGED_LISTS: readonly (readonly [query: string, pages: readonly string[]])[] = [
  ['limit=3', ['abc+6', 'def+3', 'ghi']],
  ['labelSelector=&limit=4', ['abcd+5', 'efgh+1', 'i']],
  ['labelSelector=t%3Dx&limit=1', ['a', 'c', 'e', 'f', '']],
  ['labelSelector=t%3Dx&limit=2', ['ac', 'ef', '']],
  ['labelSelector=t%3Dx&limit=3', ['ace', 'f']],
  ['labelSelector=t%3Dx&limit=4', ['acef', '']],
  ['labelSelector=t%3Dx&limit=5', ['acef']],
  ['labelSelector=t%3Dy&limit=2', ['bd', 'gh', '']],
  ['labelSelector=t%3Dw&limit=1', ['i']],
  ['labelSelector=t%3Dz&limit=2', ['']],
  ['fieldSelector=metadata.name!%3Di&limit=8', ['abcdefgh', '']],
  ['fieldSelector=metadata.name%3Da&limit=1', ['a']],
];

export async function createObservedObjects(send: Send): Promise<void> {
  const create = async (url: string, object: object): Promise<void> => {
    const { status, body } = await send('POST', url, object);
    // The real controller manager may have created the ServiceAccount already.
    if (status !== 201 && status !== 409) throw new Error(`${url}: ${body}`);
  };
  await create('/api/v1/namespaces', { metadata: { name: 'observed' } });
  await create(`${NAMESPACE}/serviceaccounts`, { metadata: { name: 'default' } });
  for (const [name, t] of Object.entries(LABELS)) await create(`${NAMESPACE}/secrets`, { metadata: { name, labels: { t } } });
  for (const [name, spec] of Object.entries(PODS)) await create(`${NAMESPACE}/pods`, { metadata: { name }, spec });
}

export async function requestPod(send: Send, method: string, path: string): Promise<(typeof POD_REQUESTS)[number]> {
  const { status, body } = await send(method, `${NAMESPACE}/pods/${path}`);
  return { method, path, code: status, message: body && (JSON.parse(body) as { readonly message: string }).message };
}

interface Page {
  readonly items: readonly { readonly metadata: { readonly name: string } }[];
  readonly metadata: { readonly continue?: string; readonly remainingItemCount?: number };
}

export async function listPages(send: Send, query: string): Promise<readonly string[]> {
  const pages: string[] = [];
  let token = '';
  do {
    const { items, metadata } = JSON.parse((await send('GET', `${NAMESPACE}/secrets?${query}&continue=${token}`)).body) as Page;
    const remaining = metadata.remainingItemCount === undefined ? '' : `+${metadata.remainingItemCount}`;
    pages.push(items.map((item) => item.metadata.name).join('') + remaining);
    token = metadata.continue ?? '';
  } while (token !== '');
  return pages;
}
