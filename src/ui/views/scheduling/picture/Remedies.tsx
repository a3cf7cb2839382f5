import { useTranslation } from 'react-i18next';
import type { FoundAttempt } from '../../../../protocol/index.ts';
import { changeText, remedyPlan } from '../../../../view/scheduling/plans.ts';
import { Note, Row, Zone } from '../../../diagram/Card.tsx';
import { Button } from '../../../kit/Button.tsx';
import { AddNode } from '../AddNode.tsx';
import { planFileOf, runPlan, useRemedies } from '../edits.ts';
import { useWords } from '../words.ts';
import styles from './Picture.module.css';

interface Props {
  readonly found: FoundAttempt;
  readonly messageId: number;
  readonly hasLabel: boolean;
}

/** The changes with which the scheduler does place a pending pod. */
export function Remedies({ found, messageId, hasLabel }: Props): React.ReactNode {
  const { t } = useTranslation('scheduling');
  const words = useWords();
  const offers = useRemedies(found, messageId);
  if (!offers) return undefined;
  const { groups, machine } = offers;
  const row = (title: string, change: string, button: React.ReactNode): React.JSX.Element => (
    <Row key={title} data-testid="remedy">
      <span>
        {title} <code>{change}</code>
      </span>
      {button}
    </Row>
  );
  const rows = groups.flat().flatMap((remedy) => {
    const plan = remedyPlan(found.pod, remedy);
    if (!plan) return [];
    return row(
      remedy.map((fix) => words.fix(fix)).join(' + '),
      remedy.map((fix) => changeText(fix, found.requests)).join(', '),
      <Button small look="outlined" hint={plan.commands(planFileOf(found)).join('; ')} onClick={() => void runPlan(found, plan)}>
        {t('pending.apply')}
      </Button>,
    );
  });
  const labels = Object.entries(machine?.labels ?? {}).map((pair) => pair.join('='));
  return (
    <Zone className={styles['remedies']} label={hasLabel && t('picture.remedies')} data-testid="decision-remedies" data-auto-hide>
      {[...new Map(rows.map((each) => [each.key, each])).values()]}
      {machine &&
        row(t('pending.addNode'), `+ ${[machine.name, `${machine.cpu} CPU`, ...labels].join(', ')}`, <AddNode node={machine} isShort />)}
      {!machine && rows.length === 0 && <Note>{words.needs(found.attempt.detail?.preFilter.plugin ?? '') || t('fix.other')}</Note>}
    </Zone>
  );
}
