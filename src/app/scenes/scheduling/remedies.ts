// Puts a workload's remedies and outcomes into words.
import type { TFunction } from 'i18next';
import { groupBy } from '#lib/base/group-by.ts';
import {
  KEEPING_STEPS,
  type PlacementProblem,
  type Remedy,
  type RemedyStep,
  type WorkloadOutcome,
  opensControlPlane,
} from '#protocol/remedies.ts';
import { quantity } from './requests.ts';

type Translate = TFunction<'remedies'>;

const MAX_NAMES = 3;

function shortList(names: readonly string[], t: Translate): string {
  const listed = names.slice(0, MAX_NAMES).join(t('separator'));
  return names.length > MAX_NAMES ? `${listed} +${names.length - MAX_NAMES}` : listed;
}

/** Writes a step as the line of YAML that it adds, removes or changes. */
function stepChange(step: RemedyStep): string {
  switch (step.kind) {
    case 'tolerate':
      return `+ tolerations: ${step.key}${step.value && `=${step.value}`}`;
    case 'untaint':
      return `− taints: ${step.key}`;
    case 'label':
      return `+ labels: ${step.key}=${step.value}`;
    case 'unlabel':
      return `− labels: ${step.key}`;
    case 'drop':
      return `− ${step.field.replace(' ', ': ')}`;
    case 'uncordon':
      return '− unschedulable: true';
    case 'relax':
      return 'DoNotSchedule → ScheduleAnyway';
    case 'prefer':
      return 'required → preferred';
    case 'request':
      return `${step.isAdded ? '+ requests.' : ''}${step.resource}: ${quantity(step.resource, step.to)}`;
    case 'maxUnavailable':
      return 'maxUnavailable: 1';
    case 'recreate':
      return 'type: Recreate';
    case 'matchLabelKeys':
      return 'matchLabelKeys: [pod-template-hash]';
    case 'honorTaints':
      return 'nodeTaintsPolicy: Honor';
    case 'restart':
      return 'kubectl rollout restart';
    case 'deletePending':
    case 'deleteOld':
    case 'deleteSurplus':
      return 'kubectl delete pod';
    case 'topologyKey':
      return `topologyKey: ${step.to}`;
    case 'labelKey':
      return `${step.from} → ${step.to}`;
    case 'namespaces':
      return `+ namespaces: [${step.to}]`;
    case 'labelValue':
      return `${step.key}: ${step.to}`;
    case 'replicas':
    case 'moreReplicas':
      return `replicas: ${step.to}`;
    case 'priority':
      return `priorityClassName: ${step.name}`;
    case 'addNodes': {
      const [first, ...others] = step.machines;
      const labels = Object.entries(first?.labels ?? {}).map((pair) => pair.join('='));
      const size = others.length > 0 ? `${step.machines.length} × ${first?.cpu} CPU` : `${first?.name}, ${first?.cpu} CPU`;
      return `+ ${[size, ...labels, first?.memory].join(', ')}`;
    }
  }
}

export const remedyChange = ({ steps }: Remedy): string => [...new Set(steps.map(stepChange))].join(', ');

/** The same change of several nodes is named once. */
export function remedyTitle({ steps, other }: Remedy, t: Translate): string {
  const titles = [...groupBy(steps, stepChange).values()].flatMap((alike) => {
    const [step] = alike;
    if (!step) return [];
    if (opensControlPlane(step)) return t(step.kind === 'tolerate' ? 'step.tolerateControlPlane' : 'step.untaintControlPlane');
    if (step.kind === 'addNodes') return t('step.addNodes', { count: step.machines.length });
    if (step.kind === 'deleteSurplus') return t('step.deleteSurplus', { count: step.pods.length });
    if (step.kind === 'request' && step.isAdded) return t('step.addRequest', { resource: step.resource });

    const nodes = alike.flatMap((each) => ('node' in each ? each.node : []));
    return t(`step.${step.kind}`, { key: '', field: '', resource: '', rule: '', to: '', ...step, node: shortList(nodes, t) });
  });

  const change = [...new Set(titles)].join(' + ');
  return other === undefined ? change : t('ofOther', { name: other, change });
}

/** Returns undefined for a step that gives up nothing. */
function stepCost(step: RemedyStep, t: Translate): string | undefined {
  if (opensControlPlane(step)) return t('cost.controlPlane');
  switch (step.kind) {
    case 'deletePending':
    case 'topologyKey':
    case 'labelKey':
    case 'namespaces':
      return undefined;
    case 'request':
      return t('cost.request', { resource: step.resource, amount: quantity(step.resource, step.to) });
    case 'replicas':
    case 'moreReplicas':
      return t(`cost.${step.kind}`, { count: Math.abs(step.to - step.from) });
    case 'addNodes':
      return t('cost.addNodes', { count: step.machines.length });
    case 'deleteSurplus':
      return t('cost.deleteSurplus', { count: step.pods.length });
    default:
      return t(`cost.${step.kind}`, { from: '', ...step });
  }
}

/** Says what a remedy gives up, and whether it keeps all rules and machines. */
export function remedyCost({ steps }: Remedy, t: Translate): string {
  const costs = [...new Set(steps.flatMap((step) => stepCost(step, t) ?? []))].join(t('cost.separator'));
  if (costs === '') return t('cost.nothing');
  return t(steps.every(({ kind }) => KEEPING_STEPS.includes(kind)) ? 'cost.keeping' : 'cost.sentence', { costs });
}

export const problemText = (problem: PlacementProblem, t: Translate): string =>
  t(`problem.${problem.code}`, { count: 0, resource: '', key: '', most: 0, fewest: 0, ...problem });

export function runningText({ running, wanted, outdated, problem }: WorkloadOutcome, t: Translate): string {
  const text = t(outdated > 0 ? 'runNew' : 'run', { running, count: wanted });
  return problem?.code === 'uneven' ? `${text} · ${t('uneven')}` : text;
}

/** Says how many pods run with a remedy, and at whose cost. */
export function remedyResult({ outcome, leavesPartner }: Remedy, t: Translate): string {
  const names = outcome.displaced.map(({ name }) => name);
  const { running, placed, wanted, exiting } = outcome;
  const parts: string[] = [running < placed ? t('wouldBePlaced', { placed, wanted }) : t('wouldRun', { running, wanted })];
  if (exiting > 0) parts.push(t('exiting', { count: exiting }));
  if (running + exiting < placed) parts.push(t('notStarting', { count: placed - running - exiting }));
  if (outcome.problem?.code === 'uneven') parts.push(t('uneven'));
  if (leavesPartner) parts.push(t('apart'));
  if (names.length > 0) parts.push(t('preempts', { names: shortList(names, t) }));
  return parts.join(' · ');
}

/** Says why a remedy cures, or what it leaves. */
export function remedyCaption({ steps, other, outcome, cures }: Remedy, t: Translate): string {
  if (!cures || !steps[0]) return outcome.problem ? problemText(outcome.problem, t) : runningText(outcome, t);
  if (other !== undefined && steps[0].kind !== 'moreReplicas') return t('why.other', { name: other });
  if (steps.length > 1 && steps.some(({ kind }) => kind === 'deleteOld')) return t('why.deleteOld');
  return t(steps.some(opensControlPlane) ? 'why.controlPlane' : `why.${steps[0].kind}`);
}

/** Puts a remedy into sentences, for a place without cards. */
export function remedySentence(remedy: Remedy, t: Translate): string {
  const [title, change] = [remedyTitle(remedy, t), remedyChange(remedy)];
  return t('sentence', { title, change, result: remedyResult(remedy, t), cost: remedyCost(remedy, t) });
}

export function triedText(remedies: readonly Remedy[], t: Translate): string {
  const changes = remedies.map((remedy) => `“${remedyTitle(remedy, t)}”`).join(t('separator'));
  return remedies.length === 0 ? t('nothingToTry') : t('tried', { changes });
}

/** Lists the facts about an outcome that its board does not show. */
export function outcomeNotes(
  { displaced, placed, running, exiting, hasTie, isCutShort }: WorkloadOutcome,
  t: Translate,
): readonly string[] {
  const notes: string[] = [];
  for (const [isReplaced, pods] of groupBy(displaced, (pod) => pod.isReplaced)) {
    const names = pods.map(({ name }) => name);
    notes.push(t(isReplaced ? 'note.replaced' : 'note.displaced', { names: shortList(names, t) }));
  }

  if (exiting > 0) notes.push(t('note.exiting', { count: exiting }));
  if (isCutShort) notes.push(t('note.cutShort'));
  else if (running + exiting < placed) notes.push(t('note.notRunning', { count: placed - running - exiting }));
  if (hasTie) notes.push(t('note.tie'));
  return notes;
}

/** A challenge is solved on the nodes and beside the workloads as they are, with all its replicas, and a puzzle also with the requests as they are. */
export function isAllowedIn(task: 'challenge' | 'puzzle', { steps, other }: Remedy): boolean {
  const isForbidden = (step: RemedyStep): boolean =>
    'node' in step || step.kind === 'addNodes' || step.kind === 'replicas' || (task === 'puzzle' && step.kind === 'request');
  return other === undefined && !steps.some(isForbidden);
}
