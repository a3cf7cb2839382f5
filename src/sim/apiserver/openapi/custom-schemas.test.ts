import { expect, test } from 'vitest';
import type { CustomResourceDefinition } from '../../api/generated/types.ts';
import { customSchemas } from './custom.ts';
import { fieldDescription } from './schemas.ts';

const properties = { maybe: { type: 'string', nullable: true }, inner: { type: 'object', 'x-kubernetes-embedded-resource': true } };
const versions = [{ name: 'v1', schema: { openAPIV3Schema: { type: 'object', required: ['maybe', 'inner'], properties } } }];
const DEFINITION = { spec: { group: 'a.io', names: { kind: 'Cat', plural: 'cats' }, versions } } as unknown as CustomResourceDefinition;

test.each([
  [3, properties.maybe, ['maybe', 'inner']],
  [2, {}, ['inner']],
] as const)('OpenAPI v%i publishes nullable and embedded nodes', (version, maybe, required) => {
  const schema = customSchemas('a.io', 'v1', [DEFINITION], version)['io.a.v1.Cat'];
  expect(schema).toHaveProperty('properties.maybe', maybe);
  expect(schema).toMatchObject({
    required,
    properties: { inner: { required: ['kind', 'apiVersion'], properties: { kind: { type: 'string' } } } },
  });
});

test.each(['apiVersion', 'kind'])('a custom kind describes %s as a built-in kind does', (field) => {
  const builtIn = fieldDescription({ group: 'apps', version: 'v1' }, 'Deployment', field);
  expect(builtIn).not.toBe('');
  expect(customSchemas('a.io', 'v1', [DEFINITION], 3)['io.a.v1.Cat']).toHaveProperty(['properties', field, 'description'], builtIn);
});
