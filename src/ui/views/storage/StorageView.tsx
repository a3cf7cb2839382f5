import { useEffect, useRef } from 'react';
import type { RefObject } from 'react';
import { useTranslation } from 'react-i18next';
import { STORAGE_SAMPLE } from '../../../catalog/addons/storage.ts';
import type { StorageAnswer } from '../../../protocol/index.ts';
import { useWorld } from '../../../state/store.ts';
import { useViews } from '../../../state/views.ts';
import { nodesThatFit } from '../../../view/storage/layout.ts';
import { openManifest } from '../../actions/addons.ts';
import { useAnswer } from '../../actions/useAnswer.ts';
import { Button } from '../../kit/Button.tsx';
import { EmptyState } from '../../kit/EmptyState.tsx';
import { useSize } from '../../kit/useSize.ts';
import { runKubectl } from '../../actions/objects.ts';
import { usePortrait } from '../../kit/portrait.ts';
import { ClaimRow } from './ClaimRow.tsx';
import { NodeHeader } from './NodeHeader.tsx';
import { ProblemNote } from './ProblemNote.tsx';
import styles from './Storage.module.css';
import './texts.ts';

/** Running programs write files without sending a message, so the view also refreshes at this interval of virtual time. */
const REFRESH_US = 1_000_000;

function NoVolumes(): React.JSX.Element {
  const { t } = useTranslation('storage');
  const action = (
    <Button look="primary" data-testid="storage-sample" onClick={() => runKubectl(['apply', '-f', openManifest(STORAGE_SAMPLE)])}>
      {t('empty.sample')}
    </Button>
  );
  return <EmptyState title={t('empty.title')} text={t('empty.text')} action={action} />;
}

function Claims({ answer: { nodes, rows, moreRows } }: { readonly answer: StorageAnswer }): React.JSX.Element {
  const { t } = useTranslation('storage');
  return (
    <div className={styles['table']} style={{ '--nodes': Math.max(1, nodes.length) } as React.CSSProperties}>
      <NodeHeader nodes={nodes} />
      {rows.map((row) => (
        <ClaimRow key={row.key} row={row} nodes={nodes} />
      ))}
      {moreRows > 0 && <p className={styles['more']}>{t('moreRows', { count: moreRows })}</p>}
    </div>
  );
}

/** Scrolls to the first row that the story step is about, unless one of those rows is already in view. */
function useRevealFocus(view: RefObject<HTMLElement | null>): void {
  const focus = useWorld(({ story }) => story?.step.focus);
  useEffect(() => {
    const element = view.current;
    if (!element || !focus) return;
    const { top: edge, bottom } = element.getBoundingClientRect();
    const head = element.querySelector('[data-head]');
    const top = head && getComputedStyle(head).position === 'sticky' ? head.getBoundingClientRect().bottom : edge;
    const rows = [...element.querySelectorAll('[role=group]:has([data-focus])')].map((row) => row.getBoundingClientRect());
    if (rows[0] && !rows.some((row) => row.top >= top && row.bottom <= bottom)) element.scrollBy({ top: rows[0].top - top });
  }, [view, focus]);
}

/** A row for each claim and a column for each node. A disk lies under the nodes that can use it. */
export function StorageView(): React.JSX.Element {
  const { t } = useTranslation('storage');
  const ref = useRef<HTMLDivElement>(null);
  useRevealFocus(ref);
  const { width } = useSize(ref);
  const maxNodes = nodesThatFit(width / Number.parseFloat(getComputedStyle(document.documentElement).fontSize), usePortrait());
  const showSystem = useViews((state) => state.showSystem);
  const tick = useWorld(({ model }) => Math.floor(model.nowUs / REFRESH_US));
  const answer = useAnswer({ type: 'storage', showSystem, maxNodes }, true, tick);
  return (
    <section ref={ref} className={styles['view']} aria-label={t('label')} data-testid="storage-view">
      {answer?.inlineProblems.map((problem) => (
        <ProblemNote key={problem.pod} problem={problem} />
      ))}
      {answer && answer.rows.length > 0 && <Claims answer={answer} />}
      {answer?.rows.length === 0 && answer.inlineProblems.length === 0 && <NoVolumes />}
    </section>
  );
}
