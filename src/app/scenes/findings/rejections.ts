import type { i18n as I18n } from 'i18next';
import type { Rejection } from '#protocol/symptoms.ts';
import { nameList } from '../story/name-list.ts';

/** Puts one of the scheduler's reasons into a clause, such as "node-3 lacks 300m CPU". `memory` is a second shortage of those nodes. */
export function rejectionText(rejection: Rejection, i18n: I18n, memory?: Rejection): string {
  const { reason, nodes, count } = rejection;
  const t = i18n.t as unknown as (key: string, values?: object) => string;

  const names = nameList(nodes, count - nodes.length, 'andMoreNodes', i18n);
  const valueOf = ({ value, isMinimum }: Rejection): string => (isMinimum ? t('story:rejection.atLeast', { value }) : value);
  const values = { nodes: names, count, value: valueOf(rejection), memory: memory && valueOf(memory) };
  return t(`story:rejection.${memory ? 'cpuAndMemory' : reason}`, values);
}

/** Joins the reasons at which the scheduler stopped. The others would only be the next obstacles. */
export function rejectionsText(rejections: readonly Rejection[], i18n: I18n): string {
  const decisive = rejections.filter(({ isDecisive }) => isDecisive);
  const cpu = decisive.find(({ reason }) => reason === 'cpu');
  const memory = decisive.find(
    ({ reason, nodes, count }) => reason === 'memory' && count === cpu?.count && String(nodes) === String(cpu.nodes),
  );

  // Nodes that lack both CPU and memory are named once.
  const clauses = decisive.filter((each) => each !== memory).map((each) => rejectionText(each, i18n, each === cpu ? memory : undefined));
  return i18n.t('reasons', { ns: 'story', text: clauses.join(i18n.t('separator.clauses', { ns: 'story' })) });
}
