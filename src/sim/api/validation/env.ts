// The rules for a container's environment variables.
import type { ConfigMapKeySelector, EnvFromSource, EnvVar, EnvVarSource } from '../generated/types.ts';
import type { Check, Place, Rules } from './engine.ts';
import { configMapKey, descendingPath, dns1123Label, dns1123Subdomain, environmentName, subdomainName } from './names.ts';
import { fieldInVariable, resourceInVariable } from './references.ts';
import { absentAs, derived, each, first, format, invalid, optional, provided, reportAt, required, when } from './rules.ts';

const refused = (detail: string): Check<unknown> => invalid(detail, () => '');
const several = refused('may not have more than one field specified at a time');

const keyOfObject: Rules<ConfigMapKeySelector> = { name: absentAs('', format(dns1123Subdomain)), key: required(format(configMapKey)) };

const source: Rules<EnvVarSource, unknown, EnvVar> = [
  {
    fieldRef: fieldInVariable,
    resourceFieldRef: resourceInVariable,
    configMapKeyRef: keyOfObject,
    secretKeyRef: keyOfObject,
    fileKeyRef: {
      key: required(format(environmentName)),
      volumeName: required(format(dns1123Label)),
      path: required(format(descendingPath)),
    },
  },
  derived(
    (from) => Object.values(from).filter(Boolean).length,
    first(
      when(
        (count) => count === 0,
        refused('must specify one of: `fieldRef`, `resourceFieldRef`, `configMapKeyRef`, `secretKeyRef` or `fileKeyRef`'),
      ),
      provided(({ parent }) => parent.value, refused('may not be specified when `value` is not empty')),
      when((count) => count > 1, several),
    ),
  ),
];

const variables: Check<readonly EnvVar[]> = each({ name: required(format(environmentName)), valueFrom: source });

const wholeObject: Rules<{ readonly name?: string }> = { name: required(format((name) => subdomainName(name, true))) };

const imports: Check<readonly EnvFromSource[]> = each(
  { prefix: optional(format(environmentName)), configMapRef: wholeObject, secretRef: wholeObject },
  when((from) => !from.configMapRef && !from.secretRef, reportAt('..', refused('must specify one of: `configMapRef` or `secretRef`'))),
  when((from) => from.configMapRef && from.secretRef, reportAt('..', several)),
);

export const checkEnv = (list: readonly EnvVar[], at: Place<readonly EnvVar[]>): void => variables(list, at);
export const checkEnvFrom = (list: readonly EnvFromSource[], at: Place<readonly EnvFromSource[]>): void => imports(list, at);
