import { expect, test } from 'vitest';
import { bootstrapObjects } from '#sim/apiserver/stages/authorization/rules.ts';
import { bootstrapRbacFile } from '../e2e/record/data/bootstrap-rbac.ts';
import { DATA_FILES, committedText } from '../e2e/record/data/record.ts';
import { schemasFile } from '../e2e/record/data/schemas.ts';

test.each(Object.entries(DATA_FILES))('parity:record writes %s in the committed format', (_, file) => {
  const text = committedText(file);

  expect(file.format(JSON.parse(text)) === text).toBe(true);
  expect(file.compare(JSON.parse(text), JSON.parse(text))).toEqual([]);
});

test('the default roles that the simulator creates are written back as the committed file, in whatever order they are listed', async () => {
  const lists = new Map(Object.entries(bootstrapObjects()).map(([name, items]) => [name.toLowerCase(), [...items].reverse()]));
  const data = await bootstrapRbacFile.read((path) => Promise.resolve(JSON.stringify({ items: lists.get(path.replace(/.*\//, '')) })));

  expect(bootstrapRbacFile.format(data)).toBe(committedText(bootstrapRbacFile));
});

test('a schema loses its descriptions, but not a property of that name', async () => {
  const text = { description: 'A text.', type: 'string' };
  const schema = { description: 'A class.', properties: { description: text, names: { items: text } } };
  const server = { gitVersion: 'v1.2.3', paths: { 'api/v1': {} }, components: { schemas: { Class: schema } } };
  const { schemas } = await schemasFile.read(() => Promise.resolve(JSON.stringify(server)));

  expect(schemas).toEqual({ Class: { properties: { description: { type: 'string' }, names: { items: { type: 'string' } } } } });
});

test.each([
  ['schemas', '"enum":["Recreate","RollingUpdate"]', '"enum":["Recreate"]', 'DeploymentStrategy', 'type (enum)'],
  ['schemas', '"globalDefault":{"type":"boolean"},', '', 'PriorityClass', 'globalDefault'],
  ['discovery', '"shortNames":["cj"]', '"shortNames":["cron"]', 'CronJob', '(shortNames[])'],
  ['bootstrap-rbac', '"Group system:masters"', '"Group admins"', 'ClusterRoleBinding', 'subjects'],
])('in %s, a change of %s is one difference', (id, before, after, kind, field) => {
  const differences = Object.entries(DATA_FILES).flatMap(([name, file]) => {
    const text = committedText(file);
    return name === id ? file.compare(JSON.parse(text), JSON.parse(text.replace(before, after))) : [];
  });

  expect(differences).toMatchObject([{ kind, field }]);
});
