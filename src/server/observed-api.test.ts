import { beforeAll, expect, it } from 'vitest';
import { send as sendNow } from './testing/http.ts';
import { PAGED_LISTS, POD_REQUESTS, type Send, createObservedObjects, listPages, requestPod } from './testing/observed-api.ts';

const send: Send = (method, url, body) => Promise.resolve(sendNow(method, url, body));

beforeAll(() => createObservedObjects(send));

it.each(POD_REQUESTS)('answers $method $path with $code, as the real server does', async (observed) => {
  expect(await requestPod(send, observed.method, observed.path)).toEqual(observed);
});

it.each(PAGED_LISTS)('pages the list %s as the real server does', async (query, pages) => {
  expect(await listPages(send, query)).toEqual(pages);
});
