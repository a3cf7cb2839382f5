// The few words that the board writes on a pod, which its captions also use.
import type { TFunction } from 'i18next';
import en from '#app/i18n/en/board.ts';
import type { BoardPod, Removal } from '#protocol/board.ts';
import { shortPodName } from '../diagram/names.ts';
import { capacityText } from '../scheduling/requests.ts';

export type BoardText = TFunction<'board'>;

type WaitingPod = Pick<BoardPod, 'wait' | 'cpuMilli' | 'memoryBytes'>;

const isKeyOf = <T extends object>(texts: T, key: string): key is keyof T & string => Object.hasOwn(texts, key);

/** Shortens the key of a pod or a workload: `default/web-7867c9d5f-9dw7x` becomes `web-…-9dw7x`. */
export const nameInKey = (key: string): string => shortPodName(key.slice(key.indexOf('/') + 1));

/** Drops the domain of a node's name, as in `ip-10-0-7-200.eu-west-1.compute.internal`. */
export const shortNodeName = (name: string): string => name.replace(/\.[a-z].*\..*/, '…');

function resourceText(resource: string, { cpuMilli, memoryBytes }: WaitingPod, t: BoardText): string {
  if (resource === 'cpu') return t('resource.cpu', { amount: cpuMilli / 1000 });
  if (resource === 'memory') return t('resource.memory', { amount: capacityText('memory', memoryBytes) });
  return resource === 'pods' ? t('resource.pods') : t('resource.other', { resource });
}

/** These rule out nodes that were never meant for the pod, so the reasons of the remaining nodes are named first. */
const FIRST_FILTERS: ReadonlySet<string> = new Set(['NodeAffinity', 'TaintToleration', 'NodeUnschedulable']);

/** Says what a pod in the queue waits for, as in "waits for 3 unreserved CPU or an uncordoned node". */
export function waitText(pod: WaitingPod, t: BoardText): string {
  const { wait = { type: 'untried' } } = pod;
  if (wait.type === 'nominated') return t('wait.nominated', { node: shortNodeName(wait.node) });
  if (wait.type !== 'rejected') return t(`wait.${wait.type}`);

  const plugins = wait.plugins.toSorted((a, b) => Number(FIRST_FILTERS.has(a)) - Number(FIRST_FILTERS.has(b)));
  const needs = plugins.map((plugin) => {
    if (plugin === 'NodeResourcesFit' && wait.resources.length > 0)
      return wait.resources.map((each) => resourceText(each, pod, t)).join(t('comma'));
    return t(`need.${isKeyOf(en.need, plugin) ? plugin : 'other'}`);
  });
  return t('wait.rejected', { needs: [...new Set(needs)].join(t('or')) || t('need.other') });
}

/** Says by which rule this pod was chosen. */
export function removalRule(removal: Removal, t: BoardText): string {
  switch (removal.type) {
    case 'scaleDown':
    case 'rollout': {
      const rule = removal.controller === 'StatefulSet' ? 'ordinal' : removal.rule;
      return t(`chosen.${isKeyOf(en.chosen, rule) ? rule : 'other'}`);
    }
    case 'preemption': {
      const [rule] = removal.rules;
      return t(`victim.${removal.isTie && rule !== 'pdbViolations' ? 'tie' : (rule ?? 'only')}`);
    }
    case 'taint':
      return t(removal.seconds === undefined ? 'chosen.notTolerated' : 'chosen.tolerationOver', { replace: removal });
    case 'pressure':
      return t(removal.isAboveRequest ? 'chosen.aboveRequest' : 'chosen.lowestRank');
    default:
      return '';
  }
}
