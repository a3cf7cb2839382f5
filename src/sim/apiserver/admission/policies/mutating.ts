import { firstOf } from '../../../../base/first-of.ts';
import { cel } from '../../../api/lazy-modules.ts';
import type { CelCompilation } from '../../../api/cel/expression.ts';
import type { CelInitialised } from '../../../api/cel/initialisers.ts';
import { decodeValue } from '../../../api/decode.ts';
import type { Json, JsonObject, MutatingAdmissionPolicy, MutatingAdmissionPolicyBinding, Mutation } from '../../../api/generated/types.ts';
import type { ApiObject } from '../../../api/meta.ts';
import { PatchError, applyJsonPatch } from '../../../api/patch/patch.ts';
import { schemaOf } from '../../../api/schema.ts';
import { resourceOf } from '../../call.ts';
import { merge } from '../../managed-fields/merge.ts';
import { typeOf } from '../../managed-fields/typed.ts';
import { atomicsIn, schemaErrorMessage } from '../../managed-fields/validate.ts';
import type { Resource } from '../../scheme.ts';
import { StatusError, forbidden, internalError } from '../../../api/status.ts';
import { asStored, asVersion } from '../../stored-versions.ts';
import type { AdmissionPlugin } from '../plugin.ts';
import { meetsConditions, run } from './evaluation.ts';
import type { Activation } from './evaluation.ts';
import { inputOf } from './input.ts';
import { MUTATING, mayApply } from './lookup.ts';
import { subjectOf } from './matching.ts';
import type { AdmissionSubject } from './matching.ts';
import { planFor } from './plan.ts';
import type { Invocation } from './plan.ts';

type Policy = MutatingAdmissionPolicy & { readonly spec: NonNullable<MutatingAdmissionPolicy['spec']> };
type Binding = MutatingAdmissionPolicyBinding & { readonly spec: NonNullable<MutatingAdmissionPolicyBinding['spec']> };

class MutationError extends Error {}

/** Policies that change objects with CEL (models admission/plugin/policy/mutating). */
export const mutatingAdmissionPolicy: AdmissionPlugin = {
  name: 'MutatingAdmissionPolicy',
  resources: ['*'],
  operations: ['CREATE', 'UPDATE'],
  asksAgain: true,
  admit(object, attributes) {
    if (!mayApply(attributes, MUTATING.policies)) return object;
    const subject = subjectOf(object, attributes);
    const invocations: Invocation<Policy, Binding>[] = [];
    const failures: string[] = [];
    const fail = ({ metadata }: Policy, binding: Binding | undefined, message: string): void => {
      failures.push(
        binding
          ? `policy '${metadata.name ?? ''}' with binding '${binding.metadata.name ?? ''}' denied request: ${message}`
          : `policy "${metadata.name ?? ''}" denied request: ${message}`,
      );
    };
    for (const entry of planFor<Policy, Binding>(MUTATING, subject)) {
      if ('fault' in entry) fail(entry.policy, entry.binding, entry.fault);
      else invocations.push(entry);
    }
    let changed = object;
    for (const invocation of invocations) {
      const { policy, binding } = invocation;
      if (attributes.again === true && policy.spec.reinvocationPolicy !== 'IfNeeded') continue;
      changed = mutate(invocation, { ...subject, object: changed }, (message) => {
        if (policy.spec.failurePolicy !== 'Ignore') fail(policy, binding, message);
      });
    }
    if (failures.length > 0) denyRequest(failures, subject);
    return changed;
  },
};

/** Rejects with the first failure as the message and the others in the details. */
function denyRequest(failures: readonly string[], { attributes, object, name }: AdmissionSubject): never {
  const { group, resource } = resourceOf(attributes.call);
  const status = forbidden({ group, resource }, name || object?.metadata.generateName || 'Unknown', '');
  throw new StatusError({
    ...status,
    message: failures[0] ?? '',
    reason: 'Invalid',
    details: { ...status.details, causes: failures.map((message) => ({ message })) },
  });
}

/** Applies all mutations of a policy, skipping those that fail. */
function mutate(
  { policy: { spec }, resource, params }: Invocation<Policy, Binding>,
  subject: AdmissionSubject,
  fail: (message: string) => void,
): ApiObject {
  const compiled = cel.get().compileMutatingPolicy(spec);
  const input = inputOf(subject, resource, params);
  const activation = cel.get().activationOf(compiled.variables, input);
  const own = subject.object as ApiObject;
  const answer = meetsConditions(spec, compiled, activation);
  if (typeof answer === 'string') fail(answer);
  if (answer !== true) return own;
  const before = input.object as ApiObject;
  let object = before;
  for (const [i, mutation] of (spec.mutations ?? []).entries()) {
    try {
      object = resource.kind.applyDefaults(
        applyMutation(mutation, compiled.mutations[i] as CelCompilation, object, resource, cel.get().withObject(activation, object)),
      );
    } catch (error) {
      if (!(error instanceof MutationError)) throw error;
      fail(error.message);
    }
  }
  if (object === before) return own;
  const sent = resourceOf(subject.attributes.call);
  return sent === resource ? object : asVersion(sent, asStored(resource, object));
}

function applyMutation(
  { patchType, applyConfiguration, jsonPatch }: Mutation,
  compiled: CelCompilation,
  object: ApiObject,
  resource: Resource,
  activation: Activation,
): ApiObject {
  const expression = (patchType === 'JSONPatch' ? jsonPatch : applyConfiguration)?.expression ?? '';
  const outcome = run(compiled, expression, activation);
  if (!outcome.ok) throw new MutationError(outcome.message);
  const document = object as unknown as JsonObject;
  const result =
    patchType === 'JSONPatch'
      ? applyPatchOperations(document, outcome.value as readonly CelInitialised[])
      : mergeApplyConfiguration(document, outcome.value as CelInitialised, resource);
  if (result === document) return object;
  const decoded = decodeValue(result, schemaOf(resource.kind.schema), false);
  if (!decoded.ok) throw new StatusError(internalError(decoded.message));
  return decoded.value as unknown as ApiObject;
}

function jsonFrom(value: unknown): Json {
  try {
    return cel.get().jsonOf(value);
  } catch (error) {
    throw new MutationError(error instanceof Error ? error.message : String(error));
  }
}

/** Merges fields as server-side apply does, without recording ownership. */
function mergeApplyConfiguration(document: JsonObject, value: CelInitialised, { kind }: Resource): JsonObject {
  const wrong = cel.get().typeNameMismatch(value, 'Object');
  if (wrong !== undefined) throw new MutationError(`type mismatch: ${wrong}`);
  const type = typeOf(schemaOf(kind.schema));
  const config = { ...(jsonFrom(value) as JsonObject), apiVersion: document['apiVersion'], kind: document['kind'] } as JsonObject;
  const unfit = schemaErrorMessage(config, type);
  if (unfit !== undefined) throw new MutationError(`error applying patch: failed to convert patch object to typed object: ${unfit}`);
  const atomics = atomicsIn(config, type);
  if (atomics.length > 0)
    throw new MutationError(
      `error applying patch: invalid ApplyConfiguration: may not mutate atomic arrays, maps or structs: ${atomics.join(', ')}`,
    );
  return merge(document, config, type) as JsonObject;
}

/** A patch whose test fails changes nothing. */
function applyPatchOperations(document: JsonObject, operations: readonly CelInitialised[]): JsonObject {
  const wrong = firstOf(operations, (operation) => {
    const value = operation.get('value');
    return value instanceof cel.get().CelInitialised ? cel.get().typeNameMismatch(value, value.typeName) : undefined;
  });
  if (wrong !== undefined) throw new MutationError(`type mismatch: ${wrong}`);
  try {
    return applyJsonPatch(document, jsonFrom(operations));
  } catch (error) {
    if (!(error instanceof PatchError)) throw error;
    if (error.message.endsWith('test failed')) return document;
    throw new MutationError(`JSON Patch: ${error.message}`);
  }
}
