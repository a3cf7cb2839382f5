// The CEL `authorizer`, which checks the permissions of the user or a service account (models apiserver/pkg/cel/library/authz.go).
import type { Environment } from '@marcbachmann/cel-js';

/** An authorization query. Non-resource requests set `path` instead of a resource. */
export interface AuthorizerQuery {
  /** The service account to check. If undefined, the requesting user is checked. */
  readonly serviceAccount: { readonly namespace: string; readonly name: string } | undefined;
  readonly verb: string;
  readonly path: string;
  readonly group: string;
  readonly resource: string;
  readonly subresource: string;
  readonly namespace: string;
  readonly name: string;
  readonly fieldSelector: string | undefined;
}
export interface AuthorizerAnswer {
  readonly allowed: boolean;
  readonly reason: string;
}
export type Authorize = (question: AuthorizerQuery) => AuthorizerAnswer;

type Check = Omit<AuthorizerQuery, 'verb'>;

const emptyCheck: Check = {
  serviceAccount: undefined,
  path: '',
  group: '',
  resource: '',
  subresource: '',
  namespace: '',
  name: '',
  fieldSelector: undefined,
};
const prefix = 'kubernetes.authorization.';

/** The CEL library identifies types by constructor. */
class Decision {
  readonly answer: AuthorizerAnswer;

  constructor(answer: AuthorizerAnswer) {
    this.answer = answer;
  }
}

class AuthorizerScope {
  readonly ask: Authorize;
  readonly check: Check;

  constructor(ask: Authorize, check: Check) {
    this.ask = ask;
    this.check = check;
  }
}
class PathCheck extends AuthorizerScope {}
class GroupCheck extends AuthorizerScope {}
class ResourceCheck extends AuthorizerScope {}

class Authorizer extends AuthorizerScope {
  readonly requestResource: ResourceCheck;

  constructor(ask: Authorize, check: Check, requestResource: ResourceCheck) {
    super(ask, check);
    this.requestResource = requestResource;
  }
}

/** Builds the value of `authorizer` for one request. `requestResource` is the resource that the request targets. */
export function authorizerValue(
  ask: Authorize,
  requestResource: Pick<Check, 'group' | 'resource' | 'subresource' | 'namespace' | 'name'>,
): unknown {
  return new Authorizer(ask, emptyCheck, new ResourceCheck(ask, { ...emptyCheck, ...requestResource }));
}

function requireNonEmpty(text: string, what: string): string {
  if (text.trim() === '') throw new Error(`${what} must not be empty`);
  return text;
}

/** Declares the authorizer's types and methods. */
export function declareAuthorizer(env: Environment): void {
  for (const [name, ctor] of [
    ['Decision', Decision],
    ['PathCheck', PathCheck],
    ['GroupCheck', GroupCheck],
    ['ResourceCheck', ResourceCheck],
  ] as const)
    env.registerType(prefix + name, ctor);
  env.registerType(`${prefix}Authorizer`, { ctor: Authorizer, fields: { requestResource: `${prefix}ResourceCheck` } });
  env.registerVariable('authorizer', `${prefix}Authorizer`);
  const method = <T>(on: string, signature: string, returns: string, run: (self: T, ...texts: readonly string[]) => unknown): void => {
    env.registerFunction(`${prefix}${on}.${signature}: ${returns}`, run);
  };
  method<Authorizer>(
    'Authorizer',
    'path(string)',
    `${prefix}PathCheck`,
    ({ ask, check }, path = '') => new PathCheck(ask, { ...check, path: requireNonEmpty(path, 'path') }),
  );
  method<Authorizer>(
    'Authorizer',
    'group(string)',
    `${prefix}GroupCheck`,
    ({ ask, check }, group = '') => new GroupCheck(ask, { ...check, group }),
  );
  method<Authorizer>(
    'Authorizer',
    'serviceAccount(string, string)',
    `${prefix}Authorizer`,
    ({ ask, check, requestResource }, namespace = '', name = '') => {
      const serviceAccount = { namespace, name };
      return new Authorizer(ask, { ...check, serviceAccount }, new ResourceCheck(ask, { ...requestResource.check, serviceAccount }));
    },
  );
  method<GroupCheck>(
    'GroupCheck',
    'resource(string)',
    `${prefix}ResourceCheck`,
    ({ ask, check }, resource = '') => new ResourceCheck(ask, { ...check, resource: requireNonEmpty(resource, 'resource') }),
  );
  for (const part of ['subresource', 'namespace', 'name', 'fieldSelector'] as const) {
    method<ResourceCheck>(
      'ResourceCheck',
      `${part}(string)`,
      `${prefix}ResourceCheck`,
      ({ ask, check }, text = '') => new ResourceCheck(ask, { ...check, [part]: text }),
    );
  }
  // A no-op, because RBAC does not authorize by label.
  method<ResourceCheck>('ResourceCheck', 'labelSelector(string)', `${prefix}ResourceCheck`, (self) => self);
  for (const on of ['PathCheck', 'ResourceCheck']) {
    method<AuthorizerScope>(on, 'check(string)', `${prefix}Decision`, ({ ask, check }, verb = '') => new Decision(ask({ ...check, verb })));
  }
  method<Decision>('Decision', 'allowed()', 'bool', ({ answer }) => answer.allowed);
  method<Decision>('Decision', 'reason()', 'string', ({ answer }) => answer.reason);
  method<Decision>('Decision', 'errored()', 'bool', () => false);
  method<Decision>('Decision', 'error()', 'string', () => '');
}
