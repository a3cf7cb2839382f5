import { expect, test } from 'vitest';
import { requestFields, withField } from './fields.ts';

const POD = `kind: Pod
spec:
  # stays
  containers:
    - name: main
      resources:
        requests:
          cpu: 500m
    - name: side
`;

test('container requests are read and changed without touching other fields', () => {
  expect(requestFields(POD).map(({ container, resource, value }) => `${container} ${resource} ${value}`)).toEqual([
    'main cpu 500m',
    'main memory ',
    'side cpu ',
    'side memory ',
  ]);
  const [cpu, memory, sideCpu] = requestFields(POD);
  if (!cpu || !memory || !sideCpu) throw new Error('no fields');
  expect(withField(POD, cpu.path, '2')).toBe(POD.replace('500m', '"2"'));
  const more = withField(withField(POD, memory.path, '1Gi'), sideCpu.path, '1');
  expect(requestFields(more).map(({ value }) => value)).toEqual(['500m', '1Gi', '1', '']);
  expect(requestFields(withField(more, cpu.path, ''))[0]?.value).toBe('');
  expect(requestFields('spec: [')).toEqual([]);
});
