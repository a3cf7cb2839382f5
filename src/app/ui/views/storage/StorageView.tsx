import { useTranslation } from 'react-i18next';
import { STORAGE_SAMPLE } from '#lib/catalog/addons/storage.ts';
import type { StorageAnswer } from '#protocol/index.ts';
import { useWorld } from '#app/state/store.ts';
import { useViews } from '#app/state/views.ts';
import { nodesThatFit } from '#app/scenes/storage/layout.ts';
import { useViewRules } from '../../actions/useViewRules.ts';
import { openManifest } from '../../actions/addons.ts';
import { useAnswer } from '../../actions/useAnswer.ts';
import { Button } from '../../kit/Button.tsx';
import { EmptyState } from '../../kit/EmptyState.tsx';
import { runKubectl } from '../../actions/objects.ts';
import { Canvas } from '../../diagram/Canvas.tsx';
import { Note } from '../../diagram/Card.tsx';
import { ClaimRow } from './ClaimRow.tsx';
import { NodeHeader } from './NodeHeader.tsx';
import { PodVolumes } from './PodVolumes.tsx';
import { ProblemNote } from './ProblemNote.tsx';
import styles from './Storage.module.css';
import './texts.ts';
import { UnusedRow } from './UnusedRow.tsx';

/** Running programs write files without sending a message, so the view also refreshes at this interval of virtual time. */
const REFRESH_US = 1_000_000;
/** In a narrower view, the claim and the volume go above the nodes' columns. */
const STACKED_BELOW_PX = 680;

function NoVolumes(): React.JSX.Element {
  const { t } = useTranslation('storage');
  // In a lesson or an explainer, the sample would lead away from the topic.
  const offersExamples = useViewRules((rules) => rules.offersExamples && !rules.isIllustration);
  if (!offersExamples) return <EmptyState title={t('empty.title')} text={t('empty.inLesson')} />;
  const action = (
    <Button look="primary" data-testid="storage-sample" onClick={() => runKubectl(['apply', '-f', openManifest(STORAGE_SAMPLE)])}>
      {t('empty.sample')}
    </Button>
  );
  return <EmptyState title={t('empty.title')} text={t('empty.text')} action={action} />;
}

function Claims({ answer, isStacked }: { readonly answer: StorageAnswer; readonly isStacked: boolean }): React.JSX.Element {
  const { t } = useTranslation('storage');
  const { nodes, rows, moreRows } = answer;
  return (
    <div
      className={styles['table']}
      data-stacked={isStacked || undefined}
      style={{ '--nodes': Math.max(1, nodes.length) } as React.CSSProperties}
    >
      <NodeHeader nodes={nodes} />
      {rows.map((row) => (
        <ClaimRow key={row.key} row={row} nodes={nodes} isStacked={isStacked} />
      ))}
      <UnusedRow answer={answer} />
      {moreRows > 0 && <Note>{t('moreRows', { count: moreRows })}</Note>}
    </div>
  );
}

function Scene({ width }: { readonly width: number }): React.ReactNode {
  const isStacked = width < STACKED_BELOW_PX;
  const maxNodes = nodesThatFit(width, isStacked);
  const showSystem = useViews((state) => state.showSystem);
  const tick = useWorld(({ model }) => Math.floor(model.nowUs / REFRESH_US));
  const answer = useAnswer({ type: 'storage', showSystem, maxNodes }, true, tick);
  const isEmpty = answer && answer.rows.length + answer.classes.length + answer.freeDisks.length === 0;
  return (
    <>
      {answer?.inlineProblems.map((problem) => (
        <ProblemNote key={problem.pod} problem={problem} />
      ))}
      {answer && !isEmpty && <Claims answer={answer} isStacked={isStacked} />}
      {isEmpty && answer.podsWithVolumes.map((pod) => <PodVolumes key={pod.key} pod={pod} />)}
      {isEmpty && answer.inlineProblems.length === 0 && <NoVolumes />}
    </>
  );
}

/** A row for each claim and a column for each node. A disk lies under the nodes that can use it. */
export function StorageView(): React.JSX.Element {
  const { t } = useTranslation('storage');
  return (
    <Canvas label={t('label')} className={styles['view']} data-testid="storage-view">
      {({ width }) => <Scene width={width} />}
    </Canvas>
  );
}
