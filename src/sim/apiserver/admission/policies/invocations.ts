// Finds the policies, bindings and parameters that apply to a request (models admission/plugin/policy/generic).
import type { MatchResources, ParamKind, ParamRef } from '../../../api/generated/types.ts';
import type { ApiObject } from '../../../api/meta.ts';
import { resourceOf } from '../../call.ts';
import type { Resource } from '../../scheme.ts';
import { cacheNamed } from '../../server.ts';
import type { Attributes } from '../plugin.ts';
import { listCached } from '../plugin.ts';
import { REGISTRATION } from './lookup.ts';
import { matchedResource } from './matching.ts';
import type { AdmissionSubject } from './matching.ts';
import { PolicyConfigError, paramResource, paramsFor } from './params.ts';

/** The fields common to validating and mutating policies. */
export type Policy = ApiObject & {
  readonly spec: { readonly failurePolicy?: string; readonly matchConstraints?: MatchResources; readonly paramKind?: ParamKind };
};
export type Binding = ApiObject & {
  readonly spec: { readonly policyName?: string; readonly matchResources?: MatchResources; readonly paramRef?: ParamRef };
};

/** One combination of policy, binding and parameter. `resource` is the version of the resource that the policy matched. */
export interface Invocation<P, B> {
  readonly policy: P;
  readonly binding: B;
  readonly resource: Resource;
  readonly params: ApiObject | undefined;
}

/** `onConfigError` reports why a policy with failurePolicy Fail cannot run. If no binding is given, the error is in the policy itself. */
export interface InvocationHandler<P, B> {
  invoke(invocation: Invocation<P, B>): void;
  onConfigError(policy: P, binding: B | undefined, message: string): void;
}

/**
 * Whether any policy of this kind could apply to the request. Admission configuration is exempt, so that a bad policy can always be fixed.
 */
export function mayApply({ server, call }: Attributes, policies: string): boolean {
  return (cacheNamed(server, policies)?.size ?? 0) > 0 && resourceOf(call).group !== REGISTRATION;
}

/** Visits each invocation that applies to a request, in policy order. */
export function forEachInvocation<P extends Policy, B extends Binding>(
  names: { readonly policies: string; readonly bindings: string },
  subject: AdmissionSubject,
  listener: InvocationHandler<P, B>,
): void {
  const bindings = listCached(subject.attributes, names.bindings, '') as readonly B[];
  for (const policy of listCached(subject.attributes, names.policies, '') as readonly P[]) {
    invokePolicy(
      policy,
      bindings.filter(({ spec }) => spec.policyName === policy.metadata.name),
      subject,
      listener,
    );
  }
}

function invokePolicy<P extends Policy, B extends Binding>(
  policy: P,
  bindings: readonly B[],
  subject: AdmissionSubject,
  listener: InvocationHandler<P, B>,
): void {
  const { matchConstraints, paramKind, failurePolicy } = policy.spec;
  const { server } = subject.attributes;
  const resource = matchConstraints && matchedResource(matchConstraints, subject);
  if (!resource) return;
  const catchConfigError = <T>(binding: B | undefined, run: () => T): T | undefined => {
    try {
      return run();
    } catch (error) {
      if (!(error instanceof PolicyConfigError)) throw error;
      if (failurePolicy !== 'Ignore')
        listener.onConfigError(policy, binding, `failed to configure ${binding === undefined ? 'policy' : 'binding'}: ${error.message}`);
      return undefined;
    }
  };
  const kind = paramKind && catchConfigError(undefined, () => paramResource(server, paramKind));
  if (paramKind && !kind) return;
  for (const binding of bindings) {
    const { matchResources, paramRef } = binding.spec;
    if (matchResources && !matchedResource(matchResources, subject)) continue;
    const given = catchConfigError(binding, () => paramsFor(server, kind, paramRef, subject.namespace)) ?? [];
    for (const params of given) listener.invoke({ policy, binding, resource, params });
  }
}
