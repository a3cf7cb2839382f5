// The rules for the downward API: references to the pod's own fields and resources.
import type { ObjectFieldSelector, ResourceFieldSelector } from '../generated/types.ts';
import { canonicalQuantity } from '../quantity.ts';
import type { Check, Rules } from './engine.ts';
import { qualifiedName } from './names.ts';
import { cases, derived, first, format, invalid, must, oneOf, reportAt, required, when } from './rules.ts';

const identity = ['metadata.name', 'metadata.namespace', 'metadata.uid'];
const inVolumes = ['metadata.annotations', 'metadata.labels', ...identity];
const inVariables = [
  ...identity,
  'spec.nodeName',
  'spec.serviceAccountName',
  'status.hostIP',
  'status.hostIPs',
  'status.podIP',
  'status.podIPs',
];
const known = [...inVolumes, ...inVariables, 'spec.restartPolicy', 'spec.schedulerName', 'status.phase'];

const unconvertible = (reason: string): Check<string> => invalid((path) => `error converting fieldPath: ${reason}: ${path}`);

/** Splits `BASE['KEY']`. */
const subscript = (path: string): readonly string[] => /^([^[\]]+)\['(.+)'\]$/s.exec(path)?.slice(1) ?? [];
const subscriptKey = (spell: (name: string) => string): Check<string> =>
  derived((path) => spell(subscript(path)[1] ?? ''), reportAt('..', format(qualifiedName)));

const fieldReference = (supported: readonly string[]): Rules<ObjectFieldSelector> =>
  first(
    { apiVersion: required() },
    { fieldPath: required() },
    {
      fieldPath: first(
        must(
          (_, { parent }) => parent.apiVersion === 'v1',
          (_, { parent }) => `error converting fieldPath: unsupported pod version: ${parent.apiVersion}`,
        ),
        cases(
          (path) => subscript(path)[0],
          {
            '': derived(
              (path) => (path === 'spec.host' ? 'spec.nodeName' : path),
              first(
                when((path) => !known.includes(path), unconvertible('field label not supported')),
                oneOf(supported),
              ),
            ),
            'metadata.labels': subscriptKey((name) => name),
            'metadata.annotations': subscriptKey((name) => name.toLowerCase()),
          },
          unconvertible('field label does not support subscript'),
        ),
      ),
    },
  );

export const fieldInVolume = fieldReference(inVolumes);
export const fieldInVariable = fieldReference(inVariables);

const HUGE_PAGES = /^(requests|limits)\.hugepages-/;
const BYTE_UNITS = '1, 1k, 1M, 1G, 1T, 1P, 1E, 1Ki, 1Mi, 1Gi, 1Ti, 1Pi, 1Ei';

const divisors = [
  { pattern: /\.cpu$/, noun: 'cpu', units: '1m and 1' },
  { pattern: /\.memory$/, noun: 'memory', units: BYTE_UNITS },
  { pattern: /\.ephemeral-storage$/, noun: 'local ephemeral storage', units: BYTE_UNITS },
  { pattern: HUGE_PAGES, noun: 'hugepages', units: BYTE_UNITS },
];

const divisor: Check<string | number, unknown, ResourceFieldSelector> = (amount, at) => {
  const { resource } = at.parent;
  const row = divisors.find(({ pattern }) => pattern.test(resource));
  if (row && !['0', ...row.units.split(/, | and /)].includes(canonicalQuantity(amount)))
    at.errors.invalid(at.path, resource, `only divisor's values ${row.units} are supported with the ${row.noun} resource`);
};

const exposed = ['limits', 'requests'].flatMap((part) => ['cpu', 'ephemeral-storage', 'memory'].map((name) => `${part}.${name}`));
const resource: Check<string> = required(when((name) => !HUGE_PAGES.test(name), oneOf(exposed)));

export const resourceInVariable: Rules<ResourceFieldSelector> = { resource, divisor };
export const resourceInVolume: Rules<ResourceFieldSelector> = [first({ containerName: required() }, { resource }), { divisor }];
