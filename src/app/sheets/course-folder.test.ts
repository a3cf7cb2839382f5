import { expect, test } from 'vitest';
import { listFiles } from '#app/project/open/list-files.ts';
import { openListing } from '#app/project/open/open.ts';
import { openCourseFolder } from './course-folder.ts';

test('a folder with too many manifests opens with those that its sheet names', async () => {
  const blob = new Blob(['apiVersion: v1\nkind: ConfigMap\nmetadata: {name: a}\n']);
  const listing = await listFiles(Array.from({ length: 333 }, (_, index) => ({ path: `course/day${index}/cm${index}.yaml`, blob })));
  expect(await openListing(listing)).toBe('tooManyFiles');

  const sheet = { name: 'course/lab.md', text: '    kubectl apply -f day332/cm332.yaml\n    kubectl apply -f day331/' };
  const { files, note } = await openCourseFolder(listing, [sheet]);
  expect(files.map(({ name }) => name)).toEqual(expect.arrayContaining(['course/day332/cm332.yaml', 'course/day331/cm331.yaml']));
  expect(note).toContain('200 of its 333');
});
