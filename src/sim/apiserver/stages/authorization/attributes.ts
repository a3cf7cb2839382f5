// The input and result of an authorizer.
import type { User } from '../../call.ts';
import type { AuthorizationMode } from '../../config.ts';
import type { PolicyRule } from './rules.ts';

/** The request to authorize (authorizer.Attributes). `name` comes from the path or a field selector on metadata.name. */
export interface Attributes {
  readonly user: User;
  readonly verb: string;
  readonly group: string;
  readonly version: string;
  readonly resource: string;
  readonly subresource: string;
  readonly namespace: string;
  readonly name: string;
  readonly fieldSelector: string | undefined;
}

/** `reason` says what allowed the request, or why an authorizer had no opinion. `rule` is the RBAC rule that allowed it. */
export interface Decision {
  readonly allowed: boolean;
  readonly authorizer: 'group' | AuthorizationMode | 'none';
  readonly reason: string;
  readonly rule?: PolicyRule;
}
