import type { ApiObject } from '../../api/meta.ts';
import { mutatingFor } from '../admission/index.ts';
import type { AdmissionPlugin, Attributes } from '../admission/plugin.ts';
import { record } from '../call.ts';
import type { MutationStep, StageOutcome } from '../explanations.ts';

const UNCHANGED: StageOutcome = { stage: 'mutatingAdmission', outcome: 'passed', code: 'admitted', params: {} };

/** Runs the mutating plugins in order; each receives the previous one's output. */
export function mutatingAdmission(object: ApiObject, attributes: Attributes): ApiObject {
  const { call } = attributes;
  call.stage = 'mutatingAdmission';
  const steps: MutationStep[] = [];
  const plugins = mutatingFor(attributes);
  let changed = runPlugins(plugins, object, attributes, steps);
  if (steps.length === 0) {
    record(call, UNCHANGED);
    return changed;
  }
  if (plugins.some(({ asksAgain, name }) => asksAgain && steps.some(({ plugin }) => plugin === name)))
    changed = runPlugins(plugins, changed, { ...attributes, again: true }, steps);
  const names = steps.map(({ plugin }) => plugin).filter((name, index, all) => all.indexOf(name) === index);
  record(call, {
    stage: 'mutatingAdmission',
    outcome: 'changed',
    code: 'mutated',
    params: { plugins: names.join(', ') },
    object: changed,
    // Per-plugin results are only for display, so they are not kept for every request.
    ...(attributes.ctx.detail && { steps }),
  });
  return changed;
}

function runPlugins(plugins: readonly AdmissionPlugin[], object: ApiObject, attributes: Attributes, steps: MutationStep[]): ApiObject {
  let changed = object;
  plugins.forEach((plugin) => {
    const next = plugin.admit?.(changed, attributes) ?? changed;
    if (next !== changed) steps.push({ plugin: plugin.name, object: next });
    changed = next;
  });
  return changed;
}
