import { expect, it } from 'vitest';
import { schemaName, schemaOf } from '../schema.ts';
import { checkTypes, propsOf } from './type-checking.ts';

const type = (group: string, version: string, kind: string): { name: string; props: ReturnType<typeof propsOf> } => ({
  name: `${group}/${version}, Kind=${kind}`,
  props: propsOf(schemaOf(schemaName(`${group || 'core'}.${version}`, kind))),
});
const types = [type('apps', 'v1', 'Deployment'), type('', 'v1', 'Pod')];

it('reports fields that the matched kinds do not have', () => {
  const validations = [
    { expression: 'object.replicas > 1' },
    { expression: 'has(object.metadata.labels.x)', messageExpression: 'string(object.spec.replicas)' },
    { expression: 'variables.count == "x"' },
  ];
  expect(
    checkTypes({ validations, variables: [{ name: 'count', expression: 'size(object.metadata.finalizers)' }] }, types, undefined),
  ).toEqual([
    {
      fieldRef: 'spec.validations[0].expression',
      warning:
        "apps/v1, Kind=Deployment: ERROR: <input>:1:7: undefined field 'replicas'\n | object.replicas > 1\n | ......^\n\n/v1, Kind=Pod: ERROR: <input>:1:7: undefined field 'replicas'\n | object.replicas > 1\n | ......^\n",
    },
    {
      fieldRef: 'spec.validations[1].messageExpression',
      warning: "/v1, Kind=Pod: ERROR: <input>:1:19: undefined field 'replicas'\n | string(object.spec.replicas)\n | ..................^\n",
    },
    {
      fieldRef: 'spec.validations[2].expression',
      warning: expect.stringMatching(
        /^apps\/v1, Kind=Deployment: ERROR: <input>:1:17: found no matching overload for '_==_' applied to '\(int, string\)'/,
      ) as string,
    },
  ]);
});

it('accepts expressions whose fields all exist', () => {
  const validations = [
    {
      expression:
        'object.spec.template.spec.containers.all(c, c.image.startsWith("x") && has(c.resources.limits) && quantity(c.resources.limits["cpu"]).isLessThan(quantity("2")))',
    },
    {
      expression:
        'object.spec.replicas <= params.data.max && request.userInfo.username != "x" && authorizer.group("").resource("pods").check("get").allowed()',
    },
  ];
  expect(checkTypes({ validations }, types.slice(0, 1), null)).toEqual([]);
});
