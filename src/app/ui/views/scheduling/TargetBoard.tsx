import { use } from 'react';
import { useTranslation } from 'react-i18next';
import { useViewRules } from '../../actions/useViewRules.ts';
import { Canvas } from '../../diagram/Canvas.tsx';
import { Board } from './game/Board.tsx';
import { BoardContext, Slots } from './picture/Target.tsx';
import styles from './picture/Picture.module.css';

/** The nodes with a task's target, before any decision. */
export function TargetBoard(): React.JSX.Element {
  const { t } = useTranslation('scheduling');
  const { nodes = [], slots = [] } = use(BoardContext) ?? {};
  // In a test, the places never fill.
  const hidesHelp = useViewRules((rules) => rules.hidesHelp);
  return (
    <Canvas label={t('picture.allNodes')} className={styles['scene']}>
      {!hidesHelp && <b>{t('picture.target.says')}</b>}
      <Board nodes={nodes} overlay={(node) => <Slots slots={slots} node={node} />} />
      <Slots slots={slots} node="" />
    </Canvas>
  );
}
