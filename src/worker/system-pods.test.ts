import { expect, it } from 'vitest';
import { parseAllDocuments } from 'yaml';
import { COREDNS_MANIFEST } from '../base/manifests/coredns.ts';

it('keeps the parsed copy of the CoreDNS manifest current (update it with `vitest --update`)', async () => {
  const objects = parseAllDocuments(COREDNS_MANIFEST.text).map((document): unknown => document.toJS());
  await expect(`${JSON.stringify(objects)}\n`).toMatchFileSnapshot('generated/coredns.json');
});
