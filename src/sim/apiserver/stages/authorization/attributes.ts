// The input and result of an authorizer.
import type { User } from '../../call.ts';
import type { AuthorizationMode } from '../../config.ts';
import type { PolicyRule } from './rules.ts';

/** What is asked (authorizer.Attributes). `name` comes from the path or a field selector on metadata.name. */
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

/** `reason` says what allowed it, or why an authorizer had no opinion; `rule` is the rule of the role that did. */
export interface Decision {
  readonly allowed: boolean;
  readonly authorizer: 'group' | AuthorizationMode | 'none';
  readonly reason: string;
  readonly rule?: PolicyRule;
}
